"""What is left of a private text once some people are taken out of it. Ids, numbers and the order never change."""

from collections.abc import Iterator, Set
from dataclasses import dataclass
from typing import Any

import msgspec
from msgspec.structs import replace

from .definitions import document
from .drafts.draft import BALLOT_FIELDS
from .meetings.agenda import Agenda, AgendaItem
from .mentions import Mentions
from .remarks import MAX_LINE, MAX_REMARKS, Remarks, Signatory

_NO_TEXT = frozenset(("id", "person", "photo", "method", "language", "time_zone", "scheme", "audience", "attachments"))
_PROFILE = ("statement", "photo", "link", "details")


def _without(fields: dict[str, Any], *keys: str) -> dict[str, Any]:
    return {key: value for key, value in fields.items() if key not in keys}


def texts_in(value: Any) -> Iterator[str]:
    """Everything that people typed in a decoded document."""
    match value:
        case str():
            yield value
        case dict():
            yield from texts_in([item for key, item in value.items() if key not in _NO_TEXT])
        case list() | tuple():
            for item in value:
                yield from texts_in(item)


def outline(agenda: Agenda) -> Agenda:
    """What the minutes derive from an earlier version: the items, their order, and the one under debate."""
    items = tuple(replace(item, notes="") for item in agenda.items)
    return Agenda(items=items, debated=agenda.debated, last_vote=agenda.last_vote, printed_at=agenda.printed_at)


def without_ballot(draft: bytes) -> bytes:
    fields = _without(document.decode(draft), *BALLOT_FIELDS, "contests")
    return document.encode(fields | {"questions": []})


@dataclass(frozen=True)
class Redactor:
    """`ids` are the people's ids in the log. Drafts know them, and their nominations, by `candidate_ids`.

    `named_ids` are those whose names are known.
    `is_published`: the ballot is public, so a candidate keeps the name that it shows.
    """

    mentions: Mentions
    ids: Set[bytes] = frozenset()
    candidate_ids: Set[str] = frozenset()
    named_ids: Set[bytes] = frozenset()
    is_published: bool = False

    def agenda(self, agenda: Agenda) -> Agenda:
        redact = self.mentions.redact
        return replace(
            agenda,
            place=redact(agenda.place),
            places=tuple((sitting, redact(place)) for sitting, place in agenda.places),
            chair=redact(agenda.chair),
            minute_taker=redact(agenda.minute_taker),
            items=tuple(map(self._item, agenda.items)),
            tellers=tuple(
                (teller, self.mentions.mark if teller in self.ids else redact(name)) for teller, name in agenda.tellers
            ),
        )

    def _item(self, item: AgendaItem) -> AgendaItem:
        redact = self.mentions.redact
        return replace(item, title=redact(item.title), text=redact(item.text), notes=redact(item.notes))

    def remarks(self, remarks: Remarks) -> Remarks:
        return replace(
            remarks,
            text=self._within(remarks.text, MAX_REMARKS),
            signatories=[
                Signatory(self._within(signatory.name, MAX_LINE), self._within(signatory.role, MAX_LINE))
                for signatory in remarks.signatories
            ],
            after={vote: self._within(text, MAX_REMARKS) for vote, text in remarks.after.items()},
        )

    def _within(self, text: str, limit: int) -> str:
        """The mark may be longer than a name, and remarks beyond their limit could not be read."""
        redacted = self.mentions.redact(text)
        return redacted if len(redacted) <= limit else redacted.replace(self.mentions.mark, "…")

    def mail_reason(self, recipient: bytes, reason: str) -> str:
        return "" if recipient in self.ids else self.mentions.redact(reason)

    def exclusion_reason(self, excluded: bytes | None, reason: str) -> str:
        """The reason is part of the record. It goes only if the member's name is unknown, and cannot be found in it."""
        if excluded in self.ids and excluded not in self.named_ids:
            return self.mentions.mark
        return self.mentions.redact(reason, is_about_them=excluded in self.ids)

    def draft(self, draft: bytes) -> bytes:
        fields = document.decode(draft)
        redacted = self._value(fields)
        return draft if redacted == fields else document.encode(redacted)

    def fields(self, packed: bytes) -> bytes:
        """For the parts that hold little but text, such as a call, or a nominee's profile."""
        fields = msgspec.msgpack.decode(packed)
        redacted = self._value(fields)
        return packed if redacted == fields else msgspec.msgpack.encode(redacted)

    def _value(self, value: Any) -> Any:
        match value:
            case str():
                return self.mentions.redact(value)
            case list():
                return list(map(self._value, value))
            case dict():
                fields = self._without_profiles(value)
                return {key: item if key in _NO_TEXT else self._value(item) for key, item in fields.items()}
        return value

    def _without_profiles(self, fields: dict[str, Any]) -> dict[str, Any]:
        """A candidate's statement and photo go with her name."""
        match fields:
            case {"name": str(name)} if self.mentions.occur_in(name):
                return _without(fields, *_PROFILE)
            case {"name": str(name)} if self._is_candidate(fields):
                return _without(fields, *_PROFILE) | {"name": name if self.is_published else self.mentions.mark}
            case {"options": list(options), "about": list(profiles)}:
                pairs = zip(options, profiles, strict=False)
                return fields | {"about": [{} if self.mentions.occur_in(name) else about for name, about in pairs]}
            case {"edits": dict(edits)} if not self.is_published:
                return fields | {"edits": {key: edit for key, edit in edits.items() if key not in self.candidate_ids}}
        return fields

    def _is_candidate(self, fields: dict[str, Any]) -> bool:
        return bool(fields["name"]) and not self.candidate_ids.isdisjoint([fields.get("id"), fields.get("person")])
