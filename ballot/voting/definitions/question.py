"""A question of an election."""

from collections.abc import Iterator
from contextlib import contextmanager
from typing import Annotated, Any, Unpack

import msgspec

from ...ledger.causes import Grounds
from ..descriptions import doc

OTHER = "other names"

Rules = dict[str, int | bool | str | list[Any] | dict[str, Any]]


class DefinitionError(ValueError):
    """The definition or one of its questions is not acceptable. The message says why.

    The `field` in its grounds starts at whatever was checked, so that of a question's rule is `/rules/needs`.
    """

    def __init__(self, *args: object, **grounds: Unpack[Grounds]) -> None:
        super().__init__(*args)
        self.grounds = grounds

    def within(self, place: str, field: str) -> DefinitionError:
        """The same error as seen from the whole, in which the checked part is called `place` and is at `field`."""
        grounds = self.grounds | {"field": field + self.grounds.get("field", "")}
        return DefinitionError(f"{place}: {self}" if place else str(self), **grounds)


@contextmanager
def checking(field: str, place: str = "") -> Iterator[None]:
    """Locates every DefinitionError that is raised inside: see `DefinitionError.within`."""
    try:
        yield
    except DefinitionError as error:
        raise error.within(place, field) from error


def rule_error(rule: str, cause: str, detail: str, **values: int | str | list[str]) -> DefinitionError:
    """The error for one of a question's rules."""
    token = rule.replace("~", "~0").replace("/", "~1")
    return DefinitionError(detail, cause=cause, values={"rule": rule, **values}, field=f"/rules/{token}")


class InvalidChoice(ValueError):
    """The content of a ballot is not a valid choice. `reason` says why, and repeats nothing of the ballot."""

    def __init__(self, reason: str) -> None:
        super().__init__(reason)
        self.reason = reason


class About(msgspec.Struct, frozen=True, forbid_unknown_fields=True):
    """A text about an option, and a link to more. Either may be empty."""

    text: str = ""
    link: Annotated[str, doc("The address of a web page.")] = ""
    photo: Annotated[
        str | msgspec.UnsetType,
        doc("The data URL of a JPEG, PNG or WebP image, of at most 512 pixels a side and 32,000 characters."),
    ] = msgspec.UNSET


def _no_rules() -> Rules:
    return {}


# Newer fields are left out of the document while they are empty, so that old definitions keep their hash. `rules` was
# always written, so msgspec must not recognise its default.
class Question(msgspec.Struct, frozen=True, forbid_unknown_fields=True, omit_defaults=True):
    """One question of a ballot."""

    text: str
    method: Annotated[str, doc("How it is answered and counted.")]
    options: Annotated[
        list[str],
        doc(
            "An option's number is its position here, from 0. In a result, the numbers go on through the declared "
            "names, all other written names together, and the lists."
        ),
    ]
    max_choices: Annotated[
        int,
        doc(
            "The number of ranks or marks on a ballot, 1 for plurality, each voter's votes where they can be heaped, "
            "and the number of options if each gets a number."
        ),
    ]
    rules: Annotated[Rules, doc("Seats, majorities, ties and more: see docs/reference/counting.md.")] = msgspec.field(
        default_factory=_no_rules
    )
    grades: Annotated[list[str], doc("The scale of a method with grades, the best first.")] = msgspec.field(
        default_factory=list
    )
    write_ins: Annotated[int, doc("How many names a voter may write.")] = 0
    declared: Annotated[list[str], doc("Names that are not on the ballot, but count by name if they are written.")] = (
        msgspec.field(default_factory=list)
    )
    about: Annotated[list[About], doc("Empty, or one for each option.")] = msgspec.field(default_factory=list)
    full_text: Annotated[str, doc("The wording that is voted on, a paragraph a line.")] = ""
    shuffle: Annotated[bool, doc("Each voter sees the options in another order.")] = False
    groups: Annotated[list[str], doc("Only voters of these groups may answer. None means all.")] = msgspec.field(
        default_factory=list
    )

    def is_for(self, group: str) -> bool:
        """Whether a voter of this group may answer."""
        return not self.groups or group in self.groups

    def number(self, rule: str, default: int = 0) -> int:
        """The value of a rule that is a number."""
        value = self.rules.get(rule)
        return value if isinstance(value, int) else default

    @property
    def seats(self) -> int:
        return self.number("seats", 1)

    @property
    def list_names(self) -> list[str]:
        """The names in the rule `lists`. A draft that has not been checked yet may have anything there."""
        lists = self.rules.get("lists")
        entries = lists if isinstance(lists, list) else []
        return [str(entry.get("name", "")) for entry in entries if isinstance(entry, dict)]

    @property
    def candidates(self) -> list[str]:
        """All that votes can count for, by number: options, declared names, other names together, and lists."""
        return [*self.options, *self.declared, *([OTHER] if self.write_ins else []), *self.list_names]

    @property
    def other(self) -> int | None:
        """The number of all other names together. They are never elected."""
        return len(self.options) + len(self.declared) if self.write_ins else None

    @property
    def lines(self) -> int:
        """How many marks a ballot can have: its options, and the lines for names."""
        return len(self.options) + self.write_ins
