"""A list of voters for a command: the options that say how it is read, and how that is told."""

import sys
from collections.abc import Callable, Iterator, Mapping
from contextlib import contextmanager
from pathlib import Path
from typing import Any

import click
from msgspec.structs import replace

from ..client.organiser import ROLL_PIECE, Organiser
from ..ledger.format.base64url import unb64
from ..lists.columns import ALL, NONE, Chosen, Column, UnclearColumns
from ..lists.doubts import mark_distinct
from ..lists.headings import means
from ..lists.members import RollMember
from ..lists.roll import MOST_WEIGHTS, read_roll
from ..lists.sheet import SheetError, WhichSheet
from ..lists.upload import Upload, Weights
from ..lists.weights import MARKS
from ..replay.terminal import say
from ..voting.weight import as_number
from .agenda import is_a_meeting
from .prompts import with_options

_HOW = {
    "email": "--email-column COLUMN, or --email-column all if each address is a voter",
    "weight": "--weight-column COLUMN, or --weight-column none for one vote each",
    "decimal": "--decimal point or --decimal comma",
    "keep": "--keep-lines all, none, or the lines that are members, like 5,9",
    "apart": "--keep-apart all, none, or the lines that are other persons, like 5,9",
    "distinct": "--distinct all, none, or the lines that are other persons, like 5,9",
    "ineligible": "--keep-ineligible all, none, or the lines that have a vote anyway, like 5,9",
    "eligible_values": "--eligible-values and those that give a vote, like paid,waived, or '*' for any entry",
    "per_group": "--per-group all, none, or the lines that get a ballot for each group, like 5,9",
}
_OPTIONAL = {
    "ineligible": ("Give them a vote anyway?", "Only those with a clear no are left out"),
    "per_group": ("Give them a ballot for each group?", "Each gets one ballot"),
}
"""Doubts that stop no script: the question at a terminal, and what happens without an answer."""
_ROLES = {
    "email": "the addresses",
    "weight": "the weights",
    "number": "the members' numbers",
    "name": "the names",
    "first_name": "the first names",
    "infix": "what stands between first and last name",
    "other_name": "the names of those who have no other",
    "group": "the groups, which are public",
    "eligible": "who may vote; it is not sent",
    "unit": "what a weight belongs to; it is not sent",
    "postal": "the postal address, for letters; it is not sent",
}
_COLUMNS = {
    "email": "The column with the addresses: its heading, its number from 1, or `none`. `all`: every address.",
    "weight": "The column with the weights, or `none`.",
    "number": "The column with the members' numbers, or `none`.",
    "name": "The column with the names or the last names, or `none`.",
    "first_name": "The column with the first names, or `none`.",
    "group": "The column with the groups, or `none`. The group is known of every ballot.",
    "eligible": "The column that says who may vote, or `none`.",
}

encoding_option = click.option(
    "--encoding",
    default="",
    help="FILE's encoding if it is not UTF-8: windows-1252 in Western Europe, windows-1250 in Central Europe.",
)
list_options = with_options(
    *(
        click.option(f"--{role.replace('_', '-')}-column", default="", metavar="COLUMN", help=words)
        for role, words in _COLUMNS.items()
    ),
    click.option(
        "--eligible-values",
        default="",
        metavar="VALUES",
        help="What gives a vote in that column, if it has no yes or no: like paid,waived, or `*` for any entry.",
    ),
    click.option("--decimal", type=click.Choice(list(MARKS)), help="The decimal mark in weights such as 1,250."),
    click.option("--sheet", default="", metavar="NAME", help="The sheet of a workbook."),
    click.option(
        "--keep-lines",
        default="",
        metavar="LINES",
        help="Members, although they look like totals or notes: `all`, `none`, or like 5,9.",
    ),
    click.option(
        "--keep-apart",
        default="",
        metavar="LINES",
        help="Other persons, although they look like an earlier line: `all`, `none`, or like 5,9.",
    ),
    click.option(
        "--distinct",
        default="",
        metavar="LINES",
        help="Other persons, although they look like a voter on the roll: `all`, `none`, or like 5,9.",
    ),
    click.option(
        "--keep-ineligible",
        default="",
        metavar="LINES",
        help="Voters, although the list does not mark them as eligible: `all`, `none`, or like 5,9.",
    ),
    click.option(
        "--per-group",
        default="",
        metavar="LINES",
        help="Members in several groups who get a ballot for each: `all`, `none`, or like 5,9.",
    ),
    encoding_option,
)


def chosen_by(options: dict[str, Any]) -> Chosen:
    """Takes the `list_options` out of a command's options."""
    columns = {role: options.pop(f"{role}_column") for role in _COLUMNS}
    lines = {"keep": options.pop("keep_lines"), "apart": options.pop("keep_apart"), "distinct": options.pop("distinct")}
    lines |= {"ineligible": options.pop("keep_ineligible"), "per_group": options.pop("per_group")}
    values = options.pop("eligible_values", "")
    decimal = options.pop("decimal") or ""
    return Chosen(**columns, **lines, eligible_values=values, decimal=decimal, sheet=options.pop("sheet"))


class NobodyAdded(Exception):
    def __init__(self, reason: str) -> None:
        super().__init__(f"nobody was added: {reason}")


class ListedMembers:
    """Reads `file`, and tells how. It takes the `list_options` out of `options`. Raises NobodyAdded, OSError."""

    def __init__(self, file: Path | None, options: dict[str, Any]) -> None:
        self._chosen, self._encoding = chosen_by(options), options.pop("encoding")
        self._data, self.upload = b"", Upload()
        self.unanswered: list[RollMember] = []  # They may be on the roll, and were left out without asking anybody.
        if file is None:
            return
        with click.open_file(str(file), "rb") as opened:
            self._data = opened.read()
        self._read()
        say(*reading(self.upload), *refusals(self.upload), err=True)
        if not self.upload.members:
            raise NobodyAdded("no line of the file names a voter")

    def _read(self) -> None:
        self.upload = read_list(self._data, self._encoding, self._chosen)
        while self.upload.unanswered and _is_attended():
            role, doubt = next(iter(self.upload.unanswered.items()))
            say(doubt, err=True)
            answer = ALL if click.confirm(_OPTIONAL[role][0], err=True) else NONE
            self._chosen = replace(self._chosen, **{role: answer})
            self.upload = read_list(self._data, self._encoding, self._chosen)

    @property
    def refused(self) -> int:
        return len(self.upload.refused)

    @property
    def are_all_distinct(self) -> bool:
        return self._chosen.distinct == ALL

    def require_answers(self) -> None:
        """Fails the command, so that no script overlooks a member who has no vote. --distinct answers for all lines."""
        if self.unanswered and not self._chosen.distinct:
            lines = ", ".join(map(str, sorted(member.line for member in self.unanswered)))
            reason = f"these lines were left out, because they may be on the roll already: {lines}"
            raise click.ClickException(f"{reason}. The rest is done. Run it again with {_HOW['distinct']}")

    async def for_election(self, at: Organiser, election: Mapping[str, Any]) -> list[RollMember]:
        """The members. Where questions name groups, these show which column has them."""
        votes = (await at.chair(unb64(election["id"])).show())["votes"] if is_a_meeting(election) else [election]
        groups = frozenset(name for vote in votes for one in vote["questions"] for name in one.get("groups") or ())
        if self._data and election["eid"] and not self._chosen.group:  # A late voter needs one of the roll's groups.
            groups |= set(filter(None, await at.roll_groups(unb64(election["id"]))))
        if self._data and groups and not self._chosen.group:
            told = {*reading(self.upload), *refusals(self.upload)}
            self._chosen = replace(self._chosen, groups=groups)
            self._read()
            say(*(line for line in (*reading(self.upload), *refusals(self.upload)) if line not in told), err=True)
        return self.upload.members


def _is_attended() -> bool:
    """Whether somebody at a terminal can answer a question."""
    given = click.get_current_context().params
    return sys.stdin.isatty() and not any(given.get(option) for option in ("yes", "check", "as_json"))


@contextmanager
def progress(voters: int) -> Iterator[Callable[[int], None]]:
    """Shows how many were sent, if that takes a while and somebody looks."""
    is_hidden = voters <= ROLL_PIECE or not sys.stderr.isatty()
    with click.progressbar(length=voters, label="sending", show_pos=True, file=sys.stderr, hidden=is_hidden) as bar:
        yield lambda sent: bar.update(sent - bar.pos)


def read_list(data: bytes, encoding: str, chosen: Chosen) -> Upload:
    """Raises NobodyAdded, which names the option that answers a question."""
    try:
        upload = read_roll(data, encoding, chosen)
        mark_distinct(upload.members, chosen.distinct)
    except UnclearColumns as error:
        how = _HOW.get(error.role, f"--{error.role.replace('_', '-')}-column COLUMN, or none")
        raise NobodyAdded(f"{error}. Choose with {how}") from error
    except WhichSheet as error:
        raise NobodyAdded(f"{error}. Choose with --sheet NAME") from error
    except SheetError as error:
        raise NobodyAdded(str(error)) from error
    if (count := len(upload.franchises)) > MOST_WEIGHTS:
        reason = f"an election has at most {MOST_WEIGHTS} different weights, those of each group apart, not {count}"
        raise NobodyAdded(f"{reason}. If these are no weights, choose with {_HOW['weight']}")
    return upload


def reading(upload: Upload) -> Iterator[str]:
    """Which column became what, whose lines were added up, and what the members come to."""
    members = upload.members
    for column in upload.columns:
        yield f"column {column.number} ({column.heading or column.example}): {_role(column)}"
    for one in members:
        if one.also:
            lines = ", ".join(map(str, (one.line, *one.also)))
            yield f"lines {lines}: one member, whose weights add up to {as_number(one.weight)}: {one}"
    yield from (f"lines {first}, {one.line}: kept apart, the second as {one}" for first, one in upload.namesakes)
    for role, doubt in upload.unanswered.items():
        yield f"note: {doubt}. {_OPTIONAL[role][1]}, unless you choose with {_HOW[role]}"
    yield from (f"warning: {warning}" for warning in upload.warnings)
    if upload.per_group:
        count = len(upload.per_group)
        yield f"ballots of members in several groups, who answer a question for everybody on each of them: {count}"
    weights = Weights.of([one.weight for one in members])
    votes = f"weights from {weights.least} to {weights.most}, {weights.sum} in all"
    is_weighted = any(one.weight != 1 for one in members)
    yield f"voters in the file: {len(members)}, with {votes if is_weighted else 'one vote each'}"
    if upload.sharing:
        yield f"members who share an address, each with a vote: {upload.sharing}"
    if without := sum(not one.email for one in members):
        yield f"members without an address, who get no mail and vote with a code or on paper: {without}"


def _role(column: Column) -> str:
    if column.role:
        return _ROLES[column.role]
    if column.hidden:
        return "hidden in the sheet, and ignored"
    return "ignored, unless --group-column or a question names it" if means(column.heading, "group") else "ignored"


def refusals(upload: Upload) -> Iterator[str]:
    for refused in sorted(upload.refused, key=lambda refused: refused.line):
        yield f"line {refused.line}: {refused.reason}: {refused.value}"
