"""`ballot organiser voters`: who is on the roll, and who took part."""

import re
from collections.abc import Mapping, Sequence
from typing import Any

import click

from ..client.code_file import CodeHolder
from ..lists.members import searchable
from ..voting.harmless import csv_file, label
from .agenda import is_a_meeting
from .code_keeping import Keeping, keeping, signing_options
from .key_advice import advise_on_code_file
from .prompts import ElectionCommand, election_argument, run, tell

Line = Mapping[str, Any]
COLUMNS = "number", "name", "email", "group", "weight", "took_part"
_PRIVATE = "number", "name", "email"
_LONGEST_NUMBER = 64


@click.command(cls=ElectionCommand, short_help="List the voters, and say who took part.")
@election_argument
@click.option("--csv", "as_csv", is_flag=True, help="For a spreadsheet.")
@click.option("--took-part", type=click.Choice(["yes", "no"]), help="Only those who did, or did not.")
@click.option("--group", metavar="NAME", help="Only this group.")
@click.option("--find", metavar="WORDS", help="Only those whose number, name and address have these words.")
@signing_options
def voters(election: bytes, as_csv: bool, **options: Any) -> None:
    """List the voters of ELECTION by number and name, and say who took part.

    Whoever was given a ballot took part. The list shows no times, and nobody knows how anybody voted. With the
    way `code`, the names come from the code file.
    """
    wanted = {name: value for name in ("took_part", "group", "find") if (value := options.pop(name)) is not None}

    async def work(held: Keeping) -> dict[str, Any]:
        shown = await held.organiser.election(election)
        # With the way `code`, a server must not even hear a name that is looked for.
        words = wanted.pop("find", "") if shown["way"] == "code" else ""
        found = [one async for one in held.organiser.voters(election, **wanted)]
        if held.kept or words:
            members = (await held.keeper.compare(election)).followed.members
            found = [one for one in (with_names(one, members.get(one["id"])) for one in found) if _has(one, words)]
        elif shown["way"] == "code":
            tell("No server has these voters' names. Give the code file with --codes FILE.")
        if is_a_meeting(shown):
            tell("Members take part in a meeting's votes: name one, or see `ballot meeting attendance`.")
        if held.kept and shown["status"] == "tallied":
            await advise_on_code_file(held.organiser, election)
        return {"voters": sorted((one | {"took_part": one["status"] == "began"} for one in found), key=in_order)}

    run(keeping, work, options, lambda done: (voter_sheet if as_csv else voter_text)(done["voters"]))


def with_names(voter: dict[str, Any], member: CodeHolder | None) -> dict[str, Any]:
    return voter | {field: voter[field] or getattr(member, field, "") or None for field in _PRIVATE}


def _has(voter: Line, words: str) -> bool:
    known = searchable(" ".join(voter[field] or "" for field in _PRIVATE))
    return all(word in known for word in searchable(words).split())


def in_order(voter: Line) -> tuple[str, ...]:
    """By number, with 9 before 10, and then by name."""
    number = re.sub("[0-9]+", lambda digits: digits[0].zfill(_LONGEST_NUMBER), voter["number"] or "")
    return number, (voter["name"] or "").casefold(), voter["email"] or "", voter["id"]


def voter_sheet(voters: Sequence[Line]) -> bytes:
    return csv_file([COLUMNS, *map(_cells, voters)])


def _cells(voter: Line) -> tuple[object, ...]:
    number, name, group = (label(voter[field]) for field in ("number", "name", "group"))
    return number, name, voter["email"], group, voter["weight"], _took_part(voter)


def voter_text(voters: Sequence[Line]) -> str:
    def who(voter: Line) -> str:
        return "  ".join(filter(None, (voter[name] for name in ("number", "name", "email", "group")))) or voter["id"]

    lines = [f"{_took_part(one):3}  {who(one)}" for one in voters]
    return "\n".join([*lines, f"took part: {sum(one['took_part'] for one in voters)} of {len(voters)}"])


def _took_part(voter: Line) -> str:
    return "yes" if voter["took_part"] else "no"


COMMANDS = (voters,)
