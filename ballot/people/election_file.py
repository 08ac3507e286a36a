"""The file from which `ballot organiser` drafts an election.

An election is JSON, because in YAML an option called No would be the value false. The page /manage/ can save one too.
"""

import json
from collections import Counter
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from pathlib import Path
from typing import Any

import msgspec
from msgspec.structs import replace

from ..lists import sheet
from ..lists.photo import small_photo
from ..mail.address import BadAddress, normal_address
from ..voting.definitions.definition import check_trustee_name
from ..voting.definitions.looks import check_apart, check_shown
from ..voting.definitions.question import DefinitionError, Question
from ..voting.drafts.requests import DraftBody
from ..voting.trustee import MOST_TRUSTEES

_SET_BY_COMMANDS = ("way", "organiser_key", "proxies", "audience")


class ElectionFileError(Exception):
    """The file is not an election. The message says where it is wrong."""


class Invited(msgspec.Struct, frozen=True, forbid_unknown_fields=True):
    """A trustee to invite. Everybody will see the name."""

    name: str
    email: str


class ElectionFile(DraftBody, frozen=True, forbid_unknown_fields=True, kw_only=True, omit_defaults=True):
    """The fields of POST /api/elections (docs/reference/api-elections.md), and the trustees to invite."""

    trustees: Sequence[Invited] = ()

    @property
    def draft(self) -> dict[str, Any]:
        """The fields for the API, without those that are left to the server."""
        fields: dict[str, Any] = msgspec.to_builtins(self)
        fields.pop("trustees", None)
        return fields

    @property
    def changes(self) -> dict[str, Any]:
        """The fields that make an existing draft like a new one from this file.

        What `codes make`, `proxies allow` and `publish` gave it stays.
        """
        defaults = msgspec.to_builtins(DraftBody(self.title, scheme=None))
        resets = {name: value for name, value in defaults.items() if name not in _SET_BY_COMMANDS}
        return {name: value for name, value in (resets | self.draft).items() if name != "call"}


def read_election(path: Path, encoding: str = "") -> ElectionFile:
    """Reads the file. Raises ElectionFileError, which names the wrong field or line."""
    with reading(path):
        election = read_json(path, encoding, ElectionFile)
        check_trustees(election.trustees)
        return replace(election, questions=[with_photos(question, path.parent) for question in election.questions])


@contextmanager
def reading(path: Path) -> Iterator[None]:
    """Makes an ElectionFileError of what is wrong with the file."""
    try:
        yield
    except RecursionError as error:
        raise ElectionFileError(f"{path}: its brackets are nested too deeply: is this the right file?") from error
    except (ValueError, msgspec.DecodeError) as error:
        reason = str(error).replace("Invalid RFC3339 encoded datetime", "write a time like 2027-06-18T18:00:00+02:00")
        raise ElectionFileError(f"{path}: {reason}") from error


def read_json[T](path: Path, encoding: str, shape: type[T]) -> T:
    text = sheet.decode(path.read_bytes(), encoding)
    json.loads(text, object_pairs_hook=_refuse_twins)
    return msgspec.json.decode(text, type=shape)


def with_photos(question: Question, folder: Path) -> Question:
    """A photo may be the name of a file, which is made small."""
    about = list(question.about)
    for number, one in enumerate(about):
        if not one.photo or one.photo.startswith("data:"):
            continue
        if "://" in one.photo:
            raise ValueError(f"the photo {one.photo!r} is a link: save the picture, and name its file")
        try:
            about[number] = replace(one, photo=small_photo((folder / one.photo).read_bytes()))
        except (OSError, DefinitionError) as error:
            raise ValueError(f"the photo {one.photo!r}: {getattr(error, 'strerror', error)}") from error
    return replace(question, about=about)


def _refuse_twins(fields: list[tuple[str, object]]) -> None:
    for name, count in Counter(name for name, _ in fields).items():
        if count > 1:
            raise ValueError(f"the field {name!r} is there twice: keep one")


def check_trustees(trustees: Sequence[Invited]) -> None:
    """They are invited after the draft is made. A refusal then would leave half an election behind."""
    if len(trustees) > MOST_TRUSTEES:
        raise ValueError(f"an election has at most {MOST_TRUSTEES} trustees, not {len(trustees)}")
    addresses = set()
    for trustee in trustees:
        check_trustee_name(trustee.name)
        check_shown(trustee.name, "a trustee's name")
        try:
            addresses.add(normal_address(trustee.email))
        except BadAddress as error:
            raise ValueError(f"the trustee {trustee.name!r}: {error}") from error
    check_apart("two trustees", [trustee.name for trustee in trustees])
    if len(addresses) < len(trustees):
        raise ValueError("two trustees have the same address")


EXAMPLE = """{
  "title": "Board of the rowing club 2027",
  "organised_by": "Rowing club Blue Heron",
  "contact": "sue@example.org",
  "closes_at": "2027-06-18T18:00:00+02:00",
  "questions": [
    {"text": "Who shall chair the club?", "method": "irv", "options": ["Ada", "Grace", "Katherine"], "max_choices": 3}
  ],
  "trustees": [{"name": "Tess Teller", "email": "tess@example.org"}]
}"""
