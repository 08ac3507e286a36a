"""The opening of an election with voting codes: compared with the code file, shown, and only then signed."""

from collections.abc import Iterator
from typing import Any

import msgspec

from ..client.code_keeper import CodeKeeper
from ..client.scheme import voting_named
from ..client.voter import NotReady
from ..ledger.format.base64url import b64, unb64
from ..replay.corrections import written
from ..voting.codes import fingerprint_in
from ..voting.definitions.definition import Definition, Question
from ..voting.definitions.moment import to_time
from ..voting.meetings.presence import all_members
from .code_keeping import told_apart
from .last_check import whole_ballot
from .prompts import confirm, tell

WAYS = {
    "mail": "by mail, or with a code if they have no address",
    "code": "with a code",
    "both": "by mail and with a code",
}
REMEDY = (
    "Take strangers off with `ballot organiser codes remove`. Members get a code with `codes make`, or a new one with"
    " `codes replace`"
)


async def open_signed(keeper: CodeKeeper, election: bytes, *, yes: bool, roll_differs: bool) -> dict[str, Any]:
    """What is shown comes from the definition that is signed. Returns the election.

    Of a vote in a meeting, the list of all members is compared.
    """
    shown = await keeper.organiser.election(election)
    meeting = shown["meeting"]
    compared = await keeper.compare(unb64(meeting) if meeting else election)
    questions = msgspec.convert(shown["questions"], list[Question])
    differences = [
        found
        for found in compared.differences
        if found.kind != "missing" or meeting or any(question.is_for(found.member.group) for question in questions)
    ]
    for line in told_apart(differences):
        tell(line)
    if any(one.kind in ("unknown", "foreign", "ended") for one in differences):
        raise NotReady(f"the roll is not that of the code file, so nothing was signed. {REMEDY}")
    if differences and not roll_differs:
        raise NotReady("the roll differs from this copy of the code file. If that is meant, give --roll-differs")
    opening = await keeper.prepare_opening(compared, election if meeting else b"")
    tell("\n".join(_shown(election, opening.definition)))
    if stated := opening.definition.meeting:
        for what, people in (("no member", stated.guests), ("may not vote on this", stated.excluded)):
            for name in (b64(bytes.fromhex(person.id)) for person in people or ()):
                member = compared.followed.members[name]
                tell(f"{what}: {member.name or member.number or member.email or name}")
    confirm(yes, "Sign this, and open it? Once voting has begun, the questions cannot change")
    return await keeper.organiser.open(election, opening.eid)


def _shown(election: bytes, definition: Definition) -> Iterator[str]:
    yield from whole_ballot({"organised_by": "", "description": ""} | msgspec.to_builtins(definition))
    yield from _counting(definition)
    opens, closes = (to_time(us) for us in (definition.opens_us, definition.closes_us))
    yield f"opens {written(opens) if opens else 'now'}, closes {written(closes) if closes else 'by hand'}"
    if definition.counts_us is not msgspec.UNSET:
        yield f"the count waits until {written(to_time(definition.counts_us)) or 'an organiser starts it'}"
    late = ", and perhaps late ones" if definition.late_voters else ""
    yield f"voters: {definition.roll.size}{late}. They sign in {WAYS[definition.way or 'mail']}"
    if definition.paper:
        yield "members may also vote on paper"
    if definition.proxies:
        yield f"proxies: one member may hold {definition.proxies}"
    if definition.meeting:
        yield f"present or represented, of {all_members(definition).heads} members: compare that with the room"
    yield f"contact: {definition.contact or 'none'}"
    yield f"the log's genesis: {definition.genesis}"
    yield f"your key's fingerprint: {fingerprint_in(definition).hex()}"
    yield from voting_named(definition.scheme).describe_keys(election, definition)


def _counting(definition: Definition) -> Iterator[str]:
    """What is signed too, though no ballot shows it."""
    for number, question in enumerate(definition.questions, 1):
        if rules := ", ".join(f"{name} {value}" for name, value in question.rules.items()):
            yield f"rules of question {number}: {rules}"
    if isinstance(definition.one_office, list):
        yield f"one office each for: {'; '.join(' = '.join(names) for names in definition.one_office)}"
    elif definition.one_office:
        yield "one office each, and equal names are one person"
    for seats in definition.unopposed or ():
        yield f"elected without a vote as {seats.position}: {', '.join(seats.names)}"
    if definition.needs_quorum:
        yield "if the meeting has a quorum and misses it, this decides nothing"
    if definition.first_round:
        yield f"a second round of the election {b64(bytes.fromhex(definition.first_round))}"
