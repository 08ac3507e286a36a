"""Builds drafts with contests and nominees, without a server."""

from ballot.voting import commands as c
from ballot.voting import nomination_tables as n
from ballot.voting.candidacies.sources import BallotSources, StoredDraft
from ballot.voting.contests.model import DraftContest, Nominations, NominationTerms, Nominee
from ballot.voting.drafts.documents import decode_draft, encode_ballot, encode_draft
from ballot.voting.drafts.draft import ElectionDraft, with_contests
from ballot.voting.drafts.editing import amended
from ballot.voting.drafts.requests import DraftChange
from ballot.voting.election.book import Denied
from ballot.voting.leader import checks
from ballot.voting.nominations import CallText, ContestLink
from ballot.voting.seating.decision import decide_election
from tests.support import decisions

EMPTY, ID = ElectionDraft("AGM", [], 0, 0), bytes(16)


def board(seats, *details, **fields):
    return DraftContest(
        "Board", id="n0", rules={"seats": seats}, nominations=NominationTerms(details=list(details)), **fields
    )


def nominee(name, **details):
    return Nominee(f"id of {name}", name, f"member {name}", details=details)


def called(*nominees, unopposed="elected"):
    return Nominations({"n0": nominees}, unopposed)


def saved(draft, nominations, **changes):
    """Amended, stored, and read again."""
    stored = decode_draft(encode_draft(amended(draft, DraftChange(**changes), nominations)))
    return with_contests(stored, stored.contests, nominations)


def drafted(contest, nominations):
    draft = saved(EMPTY, nominations, contests=[contest])
    encode_ballot(draft, 1)
    return draft


def decided(draft, **votes):
    [question] = draft.questions
    ballots = [((question.options.index(name),), count) for name, count in votes.items()]
    [decision] = decide_election([decisions.contest(question, ballots)])
    return sorted(seat.name for seat in decision.seats), decision


def sources_of(draft, *nominees, unopposed="elected", position=None):
    """With a `position`, the call is one of version 0.4."""
    text = CallText([position], unopposed) if position else CallText([], unopposed, contests=[ContestLink(ID, "n0")])
    rows = [(n.Nomination(ID, 0, own.id.encode()), own) for own in nominees]
    call = n.NominationCall(ID, closes_us=1, changes=1, is_on_ballot=True)
    return BallotSources(ID, call, text, {ID: StoredDraft(draft, source=1)}, rows, 2)


def refusal(command, sources):
    try:
        checks.check_command(command, sources)
    except Denied as denied:
        return denied.refusal.name
    return ""


def opening(document):
    return c.OpenElection(ID, ID, document, b"", [], b"", [])
