"""The work of the commands `ballot voter ...`. Each returns what it did, for printing."""

import asyncio
import time
from collections.abc import Iterator, Sequence
from contextlib import suppress
from hashlib import sha256
from secrets import SystemRandom, token_hex
from typing import Any, NamedTuple

import click

from ..client.answers import AnswerError, Marks, read_answer, show_answer, show_question
from ..client.api import NoAnswer, Refused
from ..client.delivery import deliver
from ..client.scheme import voting_named
from ..client.trust import Untrusted, doubting
from ..client.vote import TrustedElection
from ..client.voter import NotReady
from ..client.wallet import Secrets
from ..client.wallet_folder import is_eid
from ..ledger.format.base64url import unb64
from ..voting.definitions.definition import decode_definition, election_id
from ..voting.definitions.question import Question
from ..voting.franchise import CROWD, Franchise
from .named_votes import NAMED
from .prompts import NotRecorded, confirm, tell
from .voter_session import VoterSession

SECONDS = 60
KEEP_TO_YOURSELF = "Keep this file to yourself: after the count, anybody who has it can see how you voted."
LOST = "lost in a restore"
WITH_LOGIN = (
    "This election went on after a restore, so the server gets your ballot together with your login. "
    "It could record whose ballot it is, and neither Tor nor --within prevents that."
)
SHOWS_NO_VOTE = "It proves that your ballot was recorded, and does not show how you voted."


async def elections(at: VoterSession) -> dict[str, Any]:
    await at.sign_in()
    at.recall()
    found: list[dict[str, Any]] = []
    cursor = ""
    while True:
        path = "/api/elections?role=voter" + (f"&cursor={cursor}" if cursor else "")
        page = (await at.voter.account.api.ask("GET", path)).json()
        found += [await _listed(at, fields) for fields in page["elections"]]
        cursor = page["next"] or ""
        if not cursor:
            return {"elections": found}


async def _listed(at: VoterSession, fields: dict[str, Any]) -> dict[str, Any]:
    with doubting("an election shown does not parse"):
        eid = unb64(fields["eid"]).hex() if fields["eid"] else ""
        shown = {name: fields[name] for name in ("id", "title", "status", "opens_at", "closes_at", "questions")}
    kept = at.wallet.secrets(eid) if is_eid(eid) else None
    is_void = shown["status"] == "cancelled" and kept is not None and kept.receipt
    if is_void:
        return shown | {"you": "cast, but not counted"}
    return shown | {"you": LOST if await _is_lost(at, kept) else _progress(kept)}


async def _is_lost(at: VoterSession, kept: Secrets | None) -> bool:
    return bool(kept and kept.receipt and await at.log.has_lost(kept.receipt))


def show_elections(done: dict[str, Any]) -> str:
    lines = [f"{one['id']}  {one['status']:9}  {one['title']}  ({one['you']})" for one in done["elections"]]
    return "\n".join(lines) or "you are on the roll of no election"


def _progress(kept: Secrets | None) -> str:
    if kept is None or not (kept.ballot_key or kept.body):
        return "nothing yet"
    if kept.receipt:
        return "recorded"
    if kept.claimed_at:
        return "claimed as unused"
    if kept.body:
        return "sealed, not known to be recorded"
    return "credential" if kept.credential else "credential asked for"


# -- voting


async def ask(at: VoterSession, election: bytes, within: float) -> dict[str, Any]:
    opened = await at.election(election, to_vote=True)
    if opened.casts_signed_in:
        raise NotReady("this election has no credentials: vote with `ballot voter cast`")
    await _get_credential(at, opened, within * SECONDS)
    return {"credential": opened.eid.hex()}


async def cast(at: VoterSession, election: bytes, votes: Sequence[str], within: float, yes: bool) -> dict[str, Any]:
    """Encrypts the ballot only after the last waiting time, so that the voter can still change it until then."""
    opened = await at.election(election)
    kept = at.voter.secrets(opened)
    if kept is not None and kept.receipt:
        await _require_lost(at, opened)
    again = kept is not None and bool(kept.body)
    answers: list[Marks] = []
    wait_s = within * SECONDS
    if opened.is_resumed and not opened.voting.casts_signed_in:
        tell(WITH_LOGIN)
    if again:
        tell("A ballot was sealed here before. It may have arrived, so it is sent as it is, whatever is chosen now.")
        confirm(yes, "Cast it again?")
    else:
        opened = await at.election(election, to_vote=True)
        _tell_of_proxies(at)
        answers = _choose(opened, votes)
        confirm(yes, "Seal and cast this ballot? It cannot be changed afterwards")
        wait_s = await _get_credential(at, opened, wait_s, casting=True)
    await _wait(opened, wait_s, "casting")
    at.voter.fill_in(opened, answers)
    record = at.wallet.votes_folder / f"{opened.eid.hex()}.json"
    if opened.casts_signed_in:
        await at.sign_in()
    try:
        index = await deliver(at.voter, opened, at.connections)
    except (Refused, NoAnswer, Untrusted) as error:
        raise NotRecorded(error) from error
    if index is None:
        return {"recorded": "on the board", "eid": opened.eid.hex(), "again": again}
    tell(f"{record} is your receipt. {KEEP_TO_YOURSELF if opened.voting.receipt_shows_vote else SHOWS_NO_VOTE}")
    return {"recorded": index, "eid": opened.eid.hex(), "again": again, "receipt": str(record)}


async def _require_lost(at: VoterSession, election: TrustedElection) -> None:
    """Refuses a voter who has a receipt, unless a restore has lost her ballot and she may cast it again."""
    if (await at.view(election.id))["status"] == "cancelled":
        raise NotReady("this election is cancelled, so your vote is not counted: vote again if it is repeated")
    if not await at.voter.set_lost_receipt_aside(election):
        raise NotReady(f"your vote is recorded already, in entry {at.voter.recheck(election)}; it cannot be changed")
    tell("The server was restored, and your ballot was LOST. Its receipt stays in the wallet as evidence.")


def _tell_of_proxies(at: VoterSession) -> None:
    if member := next((one for one, voter in at.held.items() if voter == at.voter.member), None):
        tell(f"As proxy for {member}.")
    elif at.held:
        tell(f"This is your own vote. With --voter you cast one as proxy for: {', '.join(map(str, at.held))}")


async def _get_credential(
    at: VoterSession, election: TrustedElection, wait_s: float, *, casting: bool = False
) -> float:
    """Gets a credential if there is none yet. Returns how many seconds are left to wait afterwards."""
    kept = at.voter.secrets(election)
    if election.voting.casts_signed_in or (kept is not None and kept.credential):
        return wait_s
    # Wait again before casting: the time between the two could connect them.
    share_s = wait_s / 2 if casting else wait_s
    await _wait(election, share_s, "asking for the credential")
    await at.sign_in()
    await at.voter.ask_credential(election)
    return wait_s - share_s


async def _wait(election: TrustedElection, most_s: float, what: str) -> None:
    """Waits for a random time up to the longest. Raises NotReady if the election may end before."""
    if not most_s:
        return
    closes_us = election.closes_us
    if closes_us and time.time() + most_s + SECONDS > closes_us / 1_000_000:
        raise NotReady("the election may close before so many minutes are over: choose fewer, or none")
    tell(f"{what} within {most_s / SECONDS:.4g} minutes: leave this running")
    await asyncio.sleep(SystemRandom().uniform(0, most_s))


def _choose(election: TrustedElection, votes: Sequence[str]) -> list[Marks]:
    """Asks for the answers and shows them as they will be sealed. Raises AnswerError."""
    definition = election.definition
    asked = [question for question in definition.questions if question.is_for(election.group)]
    count = len(asked)
    if votes and len(votes) != count:
        raise AnswerError(f"{len(votes)} answers, but {count} questions: give --vote once for each, - for blank")
    tell(f"election  {definition.title}\neid       {election.eid.hex()}")
    if election.is_named:
        tell(f"\n{NAMED}")
    if election.notice:
        tell(f"\nNotice from the organiser:\n{election.notice}")
    for line in _franchise(election):
        tell(line)
    answers: list[Marks] = []
    for number, question in enumerate(asked, 1):
        tell(f"\nQuestion {number} of {count}: " + "\n".join(show_question(question, whose=token_hex())))
        place = next(at for at, other in enumerate(definition.questions) if other is question)
        if names := sorted(name for at, name in election.withdrawn if at == place):
            tell(f"     withdrawn, and cannot be elected: {', '.join(names)}")
        answers.append(_given(number, question, votes[number - 1]) if votes else _asked(question))
    tell("\nThis will be sealed:")
    for question, answer in zip(asked, answers, strict=True):
        tell("\n".join([f"  {question.text}", *(f"    {line}" for line in show_answer(question, answer))]))
    given = iter(answers)
    return [next(given) if question.is_for(election.group) else [] for question in definition.questions]


def _franchise(election: TrustedElection) -> Iterator[str]:
    """What the vote weighs, and whether that gives it away."""
    if election.franchise != Franchise(1):
        yield f"you have  {election.franchise}"
    if election.is_named:
        return
    if election.alike == 1:
        yield "\nYour vote is not secret: nobody else casts a ballot like yours, so others can tell how you voted."
    elif election.alike and election.alike < CROWD:
        yield "\nYour vote is not secret: fewer than five people cast a ballot like yours, so others may tell it."


def _given(number: int, question: Question, text: str) -> Marks:
    try:
        return read_answer(question, text)
    except AnswerError as error:
        raise AnswerError(f"question {number}: {error}") from error


def _asked(question: Question) -> Marks:
    while True:
        try:
            return read_answer(question, str(click.prompt("Your answer", err=True)))
        except AnswerError as error:
            tell(str(error))


# -- afterwards


async def status(at: VoterSession, offline: bool) -> dict[str, Any]:
    at.recall()
    kept = {eid: secrets for eid in at.wallet.eids if (secrets := at.wallet.secrets(eid)) is not None}
    boards = {} if offline else await _boards(at, kept)
    states = {eid: _state(at, eid, secrets, boards.get(eid, _Board())) for eid, secrets in kept.items()}
    for eid in () if offline else await _lost_ballots(at, kept):
        states[eid] |= {"state": LOST, "entry": 0, "alarm": not states[eid]["cancelled"]}
    return {"elections": list(states.values())}


async def _lost_ballots(at: VoterSession, kept: dict[str, Secrets]) -> list[str]:
    try:
        return [eid for eid, secrets in kept.items() if await _is_lost(at, secrets)]
    except (NoAnswer, Refused) as error:
        tell(f"the receipts were not compared with the present log: {error}")
        return []


class _Board(NamedTuple):
    """What the servers show about a ballot. `has_ballot` is None as long as it may still be published."""

    has_ballot: bool | None = None
    is_cancelled: bool = False


async def _boards(at: VoterSession, kept: dict[str, Secrets]) -> dict[str, _Board]:
    """Looks for each ballot in the wallet on its election's board."""
    found: dict[str, _Board] = {}
    names = at.wallet.session.elections
    try:
        for eid, secrets in kept.items():
            if secrets.body and eid in names:
                await at.sign_in()
                election = unb64(names[eid][0])
                shown = await at.voter.view(election)
                definition = unb64(shown["definition"] or "")
                if election_id(definition).hex() != eid:
                    tell(f"the board of {eid} was not looked at: a node shows another election")
                    continue
                voting = voting_named(decode_definition(definition).scheme)
                published = await voting.published_names(at.voter.account.api, at.log, election)
                has_ballot = sha256(secrets.body).digest() in published
                is_known = has_ballot or shown["published_at"] is not None
                found[eid] = _Board(has_ballot if is_known else None, shown["status"] == "cancelled")
    except (NotReady, NoAnswer, Refused) as error:
        tell(f"boards were not looked at: {error}")
    return found


def _state(at: VoterSession, eid: str, kept: Secrets, board: _Board) -> dict[str, Any]:
    election, title = at.wallet.session.elections.get(eid, ("", ""))
    entry, receipt = 0, None
    if kept.receipt:
        receipt = False
        with suppress(Untrusted):
            entry, receipt = at.log.trust.receipt(kept.receipt, kept.body)[0], True
    return {
        "election": election,
        "eid": eid,
        "title": title,
        "state": _progress(kept),
        "entry": entry or kept.claimed_at,
        "receipt_verifies": receipt,
        "on_board": board.has_ballot,
        "cancelled": board.is_cancelled,
        "alarm": receipt is False or (bool(kept.receipt) and board.has_ballot is False),
    }


def show_status(done: dict[str, Any]) -> str:
    return "\n".join(line for one in done["elections"] for line in _shown(one)) or "there is nothing in this wallet yet"


def _shown(one: dict[str, Any]) -> list[str]:
    lines = [f"{one['election'] or one['eid']}  {one['title']}"]
    lines.append(f"  {one['state']}" + (f": entry {one['entry']}" if one["entry"] else ""))
    if one["receipt_verifies"] is not None:
        lines.append(f"  the receipt {'verifies' if one['receipt_verifies'] else 'DOES NOT VERIFY'}")
    if one["on_board"] is not None:
        lines.append(f"  your ballot is {'' if one['on_board'] else 'NOT '}on the board")
    if one["state"] == LOST and not one["cancelled"]:
        lines.append("  if the election goes on, `ballot voter cast` sends the same ballot again")
    if one["cancelled"]:
        lines.append("  the election was cancelled, so no vote counts")
    return lines


async def claim(at: VoterSession, named: str, within: float) -> dict[str, Any]:
    at.recall()
    eid = at.wallet.find(named)
    secrets = at.wallet.secrets(eid) if eid else None
    if eid is None or secrets is None:
        raise NotReady(f"{at.wallet.folder} has no secrets of an election {named}")
    await asyncio.sleep(SystemRandom().uniform(0, within * SECONDS))
    return {"claimed": await at.voter.claim_unused(secrets), "eid": eid}
