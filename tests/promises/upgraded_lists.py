"""What must hold after an upgrade for the election of `stored_lists.py`."""

from tests.promises.stored_lists import cast_ballot
from tests.promises.upgraded_contests import winners


async def end_list_election(town, election, holder, late):
    """Adds two ballots and checks the seats. Without the stored ballot, each question would elect somebody else."""
    await cast_ballot(town, holder, election, [[1], [5], [0, 0]])
    await cast_ballot(town, late, election, [[4], [5], [0, 1]])
    await town.counted(election)
    council, senate, board = map(set, winners(await town.organiser.results(election)))
    assert council == {"C", "B", "E"}, "the lists have 8 and 3 votes, and personal votes say who sits"
    assert senate == {"H", "G", "J"}, "the lists have 6 and 5 votes, and their order says who sits"
    assert board == {"M", "K"}, "M has 10 votes, K has 9, and L has 3"
