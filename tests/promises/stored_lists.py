"""More for `stored.py`: an open election with an open list, a closed list and cumulative votes. `early` has voted."""

from ballot.client.voter import Voter
from ballot.client.wallet import MemoryStore
from ballot.voting.definitions.question import Question
from tests.support.party_lists import list_question

WEIGHTS = {"early@example.org": 5, "holder@example.org": 3, "late@example.org": 3}
QUESTIONS = [
    list_question("open_list", "ABC DE", text="Council", seats=3),
    list_question("closed_list", "HGF JI", text="Senate", seats=3, formula="sainte_lague"),
    Question("Board", "cumulative", ["K", "L", "M"], 2, {"seats": 2}),
]


async def cast_ballot(town, account, election, answers):
    store = MemoryStore()
    voter = Voter(account, town.log(store=store), store)
    trusted = await voter.fetch_election(election)
    await voter.ask_credential(trusted)
    voter.fill_in(trusted, answers)
    await voter.accept(trusted, (await town.cast(voter, trusted)).json())


async def open_list_election(town, early):
    """Returns its id by its title. The ballot is for C, for the list of J and I, and twice for M."""
    election = await town.open_for(WEIGHTS, QUESTIONS, "lists")
    await cast_ballot(town, early, election, [[2], [6], [2, 2]])
    return {"lists": election}
