"""What the leader lets a meeting's teller do, and paper slips."""

from msgspec.structs import replace

from ballot.ledger.decision import Known
from ballot.voting import commands as c
from ballot.voting.paper import encode_paper, paper_digest
from tests.world.life import Ledger, Life, refused
from tests.world.meeting import Vote
from tests.world.paper import PaperLife, batch

LIST = Life("meeting")
VOTE = Vote(LIST)
ANN, BOB, _ = LIST.voters
TELLER = VOTE.user("teller")
DOCUMENT = encode_paper([batch([VOTE.listed(ANN)], [[0]])])
ENTER = c.EnterPaperBallots(VOTE.command("enter"), VOTE.election, TELLER, VOTE.eid, DOCUMENT)


def with_teller() -> Ledger:
    return Ledger(*VOTE.gathering(), VOTE.open(), VOTE.register("teller"), VOTE.appoint_teller())


def test_a_teller_ticks_off_hands_and_slips_and_enters_them() -> None:
    made = with_teller()
    made.record_all([VOTE.tick(ANN, slips=True)])
    assert [entry.kind for entry in made.entries[-2:]] == ["PaperVotersTicked", "PaperSlipsIssued"]
    assert isinstance(made.submit(VOTE.tick(ANN, slips=True)), Known)
    refused(made, VOTE.tick(ANN), "AlreadyTicked")
    made.record_all([VOTE.tick(BOB), VOTE.tick(BOB, undo=True), VOTE.close(), ENTER])


def test_a_teller_can_do_nothing_else() -> None:
    made = with_teller()
    for ending in (VOTE.close(), VOTE.cancel()):
        refused(made, replace(ending, by=TELLER), "NotOrganiser")
    for command in (VOTE.appoint_teller(appointed=False), VOTE.end(), VOTE.adjourn()):
        refused(made, replace(command, organiser=TELLER), "NotOrganiser")
    refused(made, VOTE.mark(ANN, present=False, by=TELLER), "NotOrganiser")
    confirm = c.ConfirmPaperBallots(VOTE.command("confirm"), VOTE.election, TELLER, paper_digest(DOCUMENT))
    refused(made, confirm, "NotOrganiser")


def test_a_dismissed_teller_can_do_nothing() -> None:
    made = with_teller()
    made.record_all([VOTE.tick(ANN), VOTE.appoint_teller(appointed=False), VOTE.close()])
    refused(made, VOTE.tick(BOB), "NotOrganiser")
    refused(made, ENTER, "NotOrganiser")


def test_only_a_meeting_has_tellers_and_slips() -> None:
    life = PaperLife("paper")
    made = Ledger(life.register("organiser"), life.register("teller"), *life.drafting(), *life.opening())
    appoint = c.AppointTeller(life.command("teller"), life.election, life.organiser, life.user("teller"), True)
    refused(made, appoint, "UnknownMeeting")
    refused(made, replace(life.tick(life.voters[0]), slips=True), "NoPaper")
