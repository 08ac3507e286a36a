"""What events declare of the life cycle is what really happens, and the book is complete."""

from ballot.voting import commands, events
from ballot.voting import tables as t
from ballot.voting.election.book import DECISIONS
from ballot.voting.life_cycle import Status
from tests.world.courses import everything, until_judged
from tests.world.life import OPENS_US, Ledger, Life
from tests.world.log import State
from tests.world.mixnet import interrupted
from tests.world.rounds import runoff_log


def steps(made):
    """(kind, state before, state after) of each entry about an election that exists."""
    state = State()
    for entry in made.entries:
        name = entry.fields.get("election", b"")
        before = state.get(t.Election, name)
        state.apply(entry)
        if before:
            yield entry.kind, before.status, state.get(t.Election, name).status


def test_events_lead_to_the_states_that_they_declare_and_to_no_others():
    judged = Ledger()
    until_judged(Life("attested", attested=True), judged)
    logs = Ledger(*everything()), judged, Life(opens_us=OPENS_US).until("open"), Life(opens_us=0).until("open")
    moves = {
        (kind, after)
        for made in (*logs, interrupted(), runoff_log())
        for kind, before, after in steps(made)
        if before is not after
    }
    assert moves == {
        (kind, status) for kind, event in events.KINDS.items() if event.when for status in event.when.leads_to
    }
    assert {status for _, status in moves} == set(Status)


def test_every_command_has_a_decision_and_every_command_and_event_is_in_its_index():
    assert set(commands.Command.__subclasses__()) == {*DECISIONS, commands.WithIdempotencyKey}
    assert all(getattr(commands, kind.__name__) is kind for kind in DECISIONS)
    assert all(getattr(events, kind.__name__) is kind for kind in events.KINDS.values())
