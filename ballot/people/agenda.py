"""A meeting in the terminal: how it is printed, and how the chair names its votes and members."""

from collections.abc import Iterator, Mapping, Sequence
from typing import Any

from ..client.links import linked_id
from ..client.voter import NotReady
from .open_business import open_business_lines

Fields = Mapping[str, Any]
NAMED = 30
WORDS = {"draft": "to come", "frozen": "opening", "closed": "counting", "published": "counting", "tallied": "counted"}


def is_a_meeting(election: Fields) -> bool:
    """Whether what a node shows as an election is a meeting's list of members."""
    return bool(election["meeting"] == election["id"])


def status_of(vote: Fields) -> str:
    """A vote that was never opened is `unopposed` if there was nothing to ask, and otherwise perhaps `dropped`."""
    if not vote["eid"] and not vote["questions"] and (vote.get("unopposed") or vote.get("vacancies")):
        return "unopposed"
    return "dropped" if vote["status"] == "cancelled" and not vote["eid"] else str(vote["status"])


def meeting_text(meeting: Fields) -> str:
    lines = [f"{meeting['title']} ({meeting['state']})", *_sitting_lines(meeting), presence_text(meeting["presence"])]
    for number, vote in enumerate(meeting["votes"], 1):
        status = status_of(vote)
        waiting = [one["name"] for one in vote["trustees"] if one["status"] == "invited" and status == "draft"]
        if any(correction["kind"] == "annulled" for correction in vote.get("corrections", ())):
            status = "annulled"
        note = f" ({vote['cast'] + vote.get('on_paper', 0)} of {vote['roll_size']} voted)" if vote["eid"] else ""
        note += f" (no key yet from {', '.join(waiting)})" if waiting else ""
        lines.append(f"{number:3}  {vote['id']}  {WORDS.get(status, status):9}  {vote['title']}{note}")
    if business := meeting.get("open_business"):
        lines += open_business_lines(meeting, business)
    return "\n".join(lines)


def _sitting_lines(meeting: Fields) -> Iterator[str]:
    for sitting in meeting.get("sittings", ()):
        quorum = "those present" if sitting["quorum"] is None else f"{sitting['quorum']} by {meeting['quorum_by']}"
        details = ", ".join(filter(None, [sitting["opens_at"], sitting["place"], f"quorum: {quorum}"]))
        yield f"sitting {sitting['number']}: {details}"


def presence_text(presence: Fields) -> str:
    text = f"{presence['present']} of {presence['members']} members are present"
    if presence["represented"]:
        text += f", {presence['represented']} of them by proxy"
    if presence["members_weight"] != presence["members"]:
        text += f", with {presence['present_weight']} of {presence['members_weight']} votes"
    if presence["needed"] is None:
        return text
    return f"{text}: {'a quorum' if presence['has_quorum'] else 'NO QUORUM'}, for which it takes {presence['needed']}"


def attendance_text(done: Fields) -> str:
    lines = [f"{'present' if one['present'] else 'gone':8} {_who(one)}" for one in done["attendance"]]
    return "\n".join([*lines, presence_text(done["presence"])])


def names_text(members: Sequence[Fields]) -> str:
    more = f", … ({len(members)} in all)" if len(members) > NAMED else ""
    return ", ".join(map(_who, members[:NAMED])) + more


def _who(member: Fields) -> str:
    return " ".join(member[name] for name in ("number", "name", "email") if member[name]) or str(member["id"])


def vote_named(meeting: Fields, text: str) -> dict[str, Any]:
    """Raises NotReady."""
    votes: list[dict[str, Any]] = meeting["votes"]
    for number, vote in enumerate(votes, 1):
        if (linked_id(text) or text.strip()) in (str(number), vote["id"]):
            return vote
    raise NotReady(f"the meeting has no vote {text.strip()}: `ballot meeting show` lists them")


def member_named(members: Sequence[Fields], text: str) -> Fields:
    """The one member with this number, name, address or id. Raises NotReady."""
    wanted = text.strip().casefold()
    fields = ("number", "name", "email", "id")
    found = [one for one in members if wanted in (one[name].casefold() for name in fields if one[name])]
    if len(found) != 1:
        choice = f"may be {' or '.join(map(_who, found))}" if found else "is no number, name or address on the list"
        raise NotReady(f"{text.strip()!r} {choice}")
    return found[0]
