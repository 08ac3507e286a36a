"""The files from which `ballot meeting` calls a meeting and adds a vote. They are read as that of an election is."""

from collections.abc import Sequence
from pathlib import Path
from typing import Any

import msgspec
from msgspec.structs import replace

from ..voting.drafts.calling import MeetingBody, VoteBody
from ..voting.drafts.documents import encode_draft
from .election_file import Invited, check_trustees, read_json, reading, with_photos


class MeetingFile(MeetingBody, frozen=True, forbid_unknown_fields=True, kw_only=True, omit_defaults=True):
    """The fields of POST /api/meetings (docs/reference/api-meetings.md), the agenda, and the trustees to invite."""

    votes: Sequence[VoteBody] = ()
    trustees: Sequence[Invited] = ()

    @property
    def settings(self) -> dict[str, Any]:
        fields: dict[str, Any] = msgspec.to_builtins(self)
        return {name: value for name, value in fields.items() if name not in ("votes", "trustees")}


def read_meeting(path: Path, encoding: str = "") -> MeetingFile:
    """Raises ElectionFileError, which names the wrong field or line."""
    with reading(path):
        meeting, votes = read_json(path, encoding, MeetingFile), []
        check_trustees(meeting.trustees)
        for number, vote in enumerate(meeting.votes, 1):
            try:
                votes.append(_checked(vote, path.parent))
            except ValueError as error:
                raise ValueError(f"vote {number}: {error}") from error
    return replace(meeting, votes=votes)


def read_vote(path: Path, encoding: str = "") -> VoteBody:
    """Raises ElectionFileError."""
    with reading(path):
        return _checked(read_json(path, encoding, VoteBody), path.parent)


def _checked(vote: VoteBody, folder: Path) -> VoteBody:
    """A refusal by a node would leave half a meeting behind."""
    vote = replace(vote, questions=[with_photos(question, folder) for question in vote.questions])
    encode_draft(vote.draft)
    return vote


EXAMPLE = """{
  "title": "General meeting 2027",
  "organised_by": "Housing co-operative Linden",
  "quorum": "1/4",
  "votes": [
    {"questions": [{"text": "Are the accounts approved?", "method": "motion", "options": ["Yes", "No", "Abstain"],
                    "max_choices": 1}]}
  ]
}"""
