"""Puts a list of members into the code file, and their keys on the roll."""

from collections.abc import Callable, Sequence
from decimal import Decimal
from typing import Any

from ..client.code_file import CodeHolder, new_voter_id
from ..client.code_keeper import CodeKeeper, ComparedRoll
from ..client.voter import NotReady
from ..lists.likeness import is_recognised
from ..lists.members import Register, RollMember, differ
from ..replay.terminal import say
from .prompts import confirm, tell


async def enrol(
    keeper: CodeKeeper,
    election: bytes,
    listed: Sequence[RollMember],
    sent: Callable[[int], None],
    unanswered: list[RollMember],
    *,
    yes: bool,
    anew: bool = False,
) -> dict[str, Any]:
    """Nobody who is in the file or on the roll is added twice; the list gives them their postal address.

    `anew`: whoever has a code of an earlier file gets one of this. `unanswered` is as for `RollReplacement`.
    """
    compared = await keeper.compare(election)
    compared = compared.without_other_keys() if anew else compared
    shown, members = compared.election, keeper.file.members
    if shown["status"] not in ("draft", "scheduled", "open"):
        raise NotReady(f"the election is {shown['status']}: nobody gets a code any more")
    nameless = _take_in(compared, members)
    new, refused = _merged(compared, members, listed)
    if new and shown["status"] != "draft" and not shown["late_voters"]:
        raise NotReady(f"the election takes no late voters, and {new[0][1].label} is not on its roll")
    if new and nameless:
        tell(f"voters whom another copy of the code file added, and whose names this one lacks: {nameless}")
        confirm(yes, "If they are in your list too, they get a second vote. Go on?")
    distinct = {member.voter for line, member in new if line.distinct}
    answer = await keeper.enrol(compared, [member for _, member in new], sent, distinct)
    refused += [(new[one["line"] - 1][0], one["reason"]) for one in answer["refused"]]
    unanswered.extend(new[line["line"] - 1][0] for line in answer["refused"] if line["cause"] == "alike")
    for member, reason in refused:
        say(f"line {member.line}: {reason}: {member}", err=True)
    return {
        "accepted": answer["accepted"],
        "refused": len(refused),
        "roll": answer["roll_size"],
        "codes": answer["codes"],
    }


def _take_in(compared: ComparedRoll, members: list[CodeHolder]) -> int:
    """Takes those into the file whom the servers know by name. Returns how many others have a code of this file."""
    strangers = [one for one in compared.followed.differences if one.kind in ("added", "unknown")]
    if compared.election["way"] == "code":
        return sum(one.kind == "added" for one in strangers)
    members += [one.member for one in strangers]
    return 0


def _merged(
    compared: ComparedRoll, members: list[CodeHolder], listed: Sequence[RollMember]
) -> tuple[list[tuple[RollMember, CodeHolder]], list[tuple[RollMember, str]]]:
    """Writes the list into `members`. Returns who must go on the roll, and which lines are refused, and why."""
    register, new, refused = Register[CodeHolder](), [], []
    for known in members:
        register.add(known)
    on_roll = {member.voter for member in compared.followed.members.values()}
    are_named = compared.election["way"] != "code"
    for line in listed:
        member = _holder_of(line, register, on_roll)
        if compared.election["way"] == "both" and not (line.email or (member and member.email)):
            refused.append((line, "with the way both, every voter needs an address"))
            continue
        if member is None:
            members.append(member := CodeHolder(voter=new_voter_id()))
        who = line.number or member.number, line.name or member.name, line.email or member.email
        if member.voter not in on_roll:
            if are_named and who != (member.number, member.name, member.email):
                # The servers keep number, name and address with the id.
                member.voter, member.issues = new_voter_id(), {}
            on_roll.add(member.voter)
            member.weight, member.group = f"{Decimal(line.weight):f}", line.group
            new.append((line, member))
        elif (Decimal(member.weight), member.group) != (line.weight, line.group):
            refused.append((line, "on the roll with another weight or group: take the member off it first"))
            continue
        elif not is_recognised(member, line) or (are_named and differ(_details(member), line)):
            refused.append((line, "on the roll with another name or address: take the member off it first"))
            continue
        member.number, member.name, member.email = who
        member.postal = "\n".join(line.postal) or member.postal
    return new, refused


def _holder_of(line: RollMember, register: Register[CodeHolder], on_roll: set[str]) -> CodeHolder | None:
    """The file keeps those who have left, whose numbers may be somebody else's by now."""
    listed = register.find(line, lambda known: known.voter in on_roll)
    return listed or register.find(line, lambda known: is_recognised(known, line))


def _details(member: CodeHolder) -> RollMember:
    return RollMember(name=member.name, email=member.email)
