"""The fold: every kind of event, from the entry alone, and the public tables from its public part alone."""

import pytest

from ballot.ledger.decision import NewEvent
from ballot.ledger.format.entry import Entry, encode_map, parse
from ballot.ledger.format.members import CONF_KINDS
from ballot.voting import events
from ballot.voting.election.book import CHANGES, happens
from ballot.voting.fold import fold
from ballot.voting.state import Put, Scope
from ballot.voting.tables import TABLES
from tests.world.courses import everything, identity_enrolled
from tests.world.life import Ledger, Life, stuff
from tests.world.log import chain, genesis
from tests.world.mixnet import interrupted
from tests.world.paused import resumed_log
from tests.world.rounds import Rounds, motion, office, runoff_log

LIFE, OTHER = Life(), Life("other")
COUNTED = (*(name for name, table in TABLES.items() if table.scope is Scope.RULES), "known_keys")
"""Not in the digest, and yet made of public parts."""


def whole() -> list[Entry]:
    """Every kind of event, also of earlier versions."""
    made = Ledger(*everything())
    made.record_all([LIFE.erase_user("voter 0", made.state)])
    made.record(identity_enrolled(LIFE.organiser, stuff(384)))
    stays, goes = LIFE.listed("voter 1"), LIFE.listed("voter 0")
    kept = events.VotersKept(election=LIFE.election, source=1, voters=[stays], without=goes)
    made.record(happens(kept, events.PrivateAddresses([(stays, LIFE.tag("voter 1"), "kept@example.org", b"")])))
    ruled = Rounds()
    ruled.rule(ruled.hold([motion("Ada?")], ["Yes"], nominees=["Ada"]), "declined", "Ada")
    tied = Rounds()
    board = office("Who?", "Ada Bo", seats=2, ties="open", terms=["2 years", "1 year"])
    tied.rule(tied.hold([board], ["Ada", "Bo"]), "conceded", "Ada")
    rulings = [ruled.entries[-1], tied.entries[-1]]
    return [
        *made.entries[1:],
        *rulings,
        interrupted().entries[-1],
        *runoff_log().entries[-2:],
        *resumed_log().entries[-9:],
    ]


WHOLE = whole()
KINDS = {entry.kind for entry in WHOLE}


def test_every_event_that_changes_the_tables_is_tried_here() -> None:
    folded = {kind for kind, said in events.KINDS.items() if said in CHANGES}
    assert folded - set(CONF_KINDS) == KINDS - {"ApiKeyUsed", "NominationTextStored"}


@pytest.mark.parametrize("kind", sorted(KINDS))
def test_the_public_part_alone_gives_the_same_public_tables_and_each_row_changes_once(kind: str) -> None:
    for entry in (entry for entry in WHOLE if entry.kind == kind):
        changes = fold(entry)
        followed = [change for change in changes if TABLES[change.table].public or change.table in COUNTED]
        assert fold(parse(entry.header, entry.public)) == (changes if entry.private is None else followed)
        places = [(change.table, change.key) for change in changes if isinstance(change, Put)]
        assert len(set(places)) == len(places)


def test_kinds_that_concern_the_ledger_alone_or_are_not_known_change_nothing() -> None:
    kinds = NewEvent("TermOpened", encode_map({"node": 1})), NewEvent("FromTheFuture", encode_map({}))
    assert [fold(entry) for entry in chain(kinds, after=genesis())] == [[], []]


def test_erasing_one_elections_casts_leaves_anothers() -> None:
    made = LIFE.until("published", *OTHER.people(), *OTHER.drafting(), *OTHER.opening(), *OTHER.voting(), LIFE.erase())
    assert {key[0] for key in made.state.tables["casts"]} == {OTHER.eid}


def test_bytes_on_the_board_that_are_no_ballot_are_folded_all_the_same() -> None:
    public = {"election": LIFE.election, "eid": LIFE.eid, "chunk": 0, "last": False, "ballots": [b"", b"junk"]}
    [entry] = chain([NewEvent("BallotsPublished", encode_map(public))], after=genesis())
    assert [change.table for change in fold(entry)] == ["board", "board", "elections"]
