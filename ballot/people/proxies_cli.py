"""`ballot organiser proxies`: who votes for whom."""

import secrets
from collections.abc import Callable, Mapping
from contextlib import suppress
from pathlib import Path
from typing import Any

import click

from ..client.api import Refused
from ..client.organiser import Organiser
from ..client.voter import NotReady
from ..errors import in_one_line
from ..ledger.format.base64url import b64, unb64
from ..lists.members import RollMember
from ..lists.mixing import mixed_parts
from ..lists.naming import Directory
from ..lists.proxies import ListedProxy, WhichHolder, read_proxies
from ..lists.sheet import WhichSheet
from ..replay.command_group import CommandGroup
from ..voting.proxy import MOST_PROXIES
from .code_keeping import Keeping, finder, keeping, signing_options
from .organising import organising, reach_options
from .prompts import ElectionCommand, election_argument, run
from .proxy_words import label, one_of, proxies_text


@click.group(cls=CommandGroup)
def proxies() -> None:
    """Let members vote for others, in an election or a meeting.

    \b
      ballot organiser proxies allow ELECTION 2         one member may hold two
      ballot organiser proxies add ELECTION 1042 7      member 7 votes for member 1042
      ballot organiser proxies add ELECTION --file proxies.csv
      ballot organiser proxies list ELECTION
      ballot organiser proxies remove ELECTION 1042

    A member is named by number, name, address or id. With voting codes give --codes FILE, which signs each proxy.
    """


@proxies.command(cls=ElectionCommand, short_help="Set how many proxies one member may hold.")
@election_argument
@click.argument("most", type=click.IntRange(0, MOST_PROXIES))
@reach_options
def allow(election: bytes, most: int, **options: Any) -> None:
    """Let one member hold MOST proxies in ELECTION, which is a draft or a meeting. With 0 there are none."""

    async def work(at: Organiser) -> dict[str, Any]:
        return {"proxies": (await at.amend(election, {"proxies": most}))["proxies"]}

    run(organising, work, options)


@proxies.command("list", cls=ElectionCommand)
@election_argument
@signing_options
def show(election: bytes, **options: Any) -> None:
    """Show who votes for whom in ELECTION, and which proxies were used."""
    run(keeping, lambda held: proxies_of(held, election), options, proxies_text)


@proxies.command(cls=ElectionCommand)
@election_argument
@click.argument("member", required=False)
@click.argument("holder", required=False)
@click.option(
    "--file",
    type=click.Path(exists=True, dir_okay=False, path_type=Path),
    help="A CSV file or a workbook, with a member and a holder in each row.",
)
@click.option("--encoding", default="", metavar="NAME", help="Of the file, if it is not UTF-8: windows-1252, say.")
@click.option("--holder-column", type=click.IntRange(1, 2), help="Which of the file's two columns has the holders.")
@click.option("--sheet", default="", metavar="NAME", help="The sheet of a workbook.")
@signing_options
def add(
    election: bytes, member: str | None, holder: str | None, file: Path | None, encoding: str, **options: Any
) -> None:
    """Record that HOLDER votes for MEMBER in ELECTION.

    Of a file, every row that can be is recorded, and the others are named. It may be sent again.
    """
    if (member, holder).count(None) != (2 if file else 0):
        raise click.UsageError("give MEMBER and HOLDER, or --file")
    chosen = encoding, options.pop("holder_column") or 0, options.pop("sheet")
    with in_one_line(OSError, words=_with_option):
        rows = read_proxies(file.read_bytes(), *chosen) if file else [ListedProxy(0, member or "", holder or "")]

    async def work(held: Keeping) -> dict[str, Any]:
        recorder, name = held.signer.proxies(election), await naming(held, election)
        refused = [{"line": row.line, "reason": row.fault} for row in rows if row.fault]
        for row in await _mixed(held, election, [row for row in rows if not row.fault]):
            try:
                await recorder.record(name(row.member), name(row.holder))
            except (Refused, NotReady) as error:
                if not file or getattr(error, "refusal", "") in ("NoProxies", "OrderMissing", "TooLate"):
                    raise
                refused.append({"line": row.line, "reason": getattr(error, "detail", str(error))})
        return {"recorded": len(rows) - len(refused), "refused": sorted(refused, key=lambda one: one["line"])}

    if run(keeping, work, options, _added_text)["refused"]:
        raise click.ClickException("not every row was recorded")


@proxies.command(cls=ElectionCommand)
@election_argument
@click.argument("member")
@signing_options
def remove(election: bytes, member: str, **options: Any) -> None:
    """Take back the proxy that MEMBER gave in ELECTION. That works until the holder has the member's credential."""

    async def work(held: Keeping) -> dict[str, Any]:
        shown = await proxies_of(held, election)
        giver = one_of([*shown["proxies"], *shown["offers"]], member)["member"]
        await held.signer.proxies(election).remove(giver["id"])
        return {"taken_back": label(giver)}

    run(keeping, work, options)


async def proxies_of(held: Keeping, election: bytes) -> dict[str, Any]:
    """As `Proxies.show`, with the names from the code file if there is one."""
    shown = await held.organiser.proxies(election).show()
    members = (await held.keeper.compare(unb64(shown["election"]))).followed.members if held.kept else {}
    for one in (proxy[side] for proxy in (*shown["proxies"], *shown["used"]) for side in ("member", "holder")):
        if known := members.get(one["id"]):
            one |= {field: getattr(known, field) or one[field] for field in ("number", "name", "email")}
    return shown


async def for_minutes(held: Keeping, election: dict[str, Any]) -> dict[str, Any]:
    """The field `proxies`, if the election has any. Only its committee learns the names."""
    is_listed = election["proxies"] and election["seat"]
    return {"proxies": await proxies_of(held, unb64(election["id"]))} if is_listed else {}


async def naming(held: Keeping, election: bytes) -> Callable[[str], str]:
    """Whom the code file signs for is found in that file, and not by a node."""
    if not held.kept:
        return str.strip
    compared = await held.keeper.compare(unb64((await held.organiser.proxies(election).show())["election"]))
    find = finder(compared)
    return lambda text: find(text).id


async def voter_finder(held: Keeping, election: Mapping[str, Any]) -> Callable[[str], Mapping[str, Any]]:
    """Finds a voter on the roll by what was typed. A signature needs the id, so no server is asked who is meant."""
    in_code_file = await naming(held, unb64(election["meeting"] or election["id"]))
    roll = {voter["id"]: voter async for voter in held.organiser.voters(unb64(election["id"]))}
    members = Directory(
        RollMember(
            id=unb64(voter["id"]), number=voter["number"] or "", name=voter["name"] or "", email=voter["email"] or ""
        )
        for voter in roll.values()
    )

    def find(text: str) -> Mapping[str, Any]:
        name = in_code_file(text)
        found = [name] if name in roll else [b64(member.id) for member in members.called(name)]
        if len(found) > 1:
            raise NotReady(f"several members share {text!r}: name one by number or id")
        if not found:
            raise NotReady(f"nobody on the roll has the number, name, address or id {text!r}")
        return dict(roll[found[0]])

    return find


async def _mixed(held: Keeping, election: bytes, rows: list[ListedProxy]) -> list[ListedProxy]:
    """Hides the file's order from the log. Rows that name the same member keep theirs, because the first one wins."""
    if len(rows) < 2:
        return rows
    roll = unb64((await held.organiser.proxies(election).show())["election"])
    find = await voter_finder(held, await held.organiser.election(roll))
    first_row: dict[str, int] = {}
    related = []
    for place, row in enumerate(rows):
        for name in (row.member, row.holder):
            with suppress(NotReady):  # The row is refused when its turn comes.
                related.append((first_row.setdefault(find(name)["id"], place), place))
    [places] = mixed_parts(len(rows), related, len(rows), secrets.token_bytes(32))
    return [rows[place] for place in places]


def _with_option(error: Exception) -> str:
    """Names the option that answers a question about the file."""
    if isinstance(error, WhichHolder):
        return f"{error}. Choose with --holder-column 1 or 2"
    return f"{error}. Choose with --sheet NAME" if isinstance(error, WhichSheet) else str(error)


def _added_text(done: dict[str, Any]) -> str:
    refused = (f"line {one['line']}: {one['reason']}" for one in done["refused"])
    return "\n".join([f"recorded: {done['recorded']}", *refused])


COMMANDS = (proxies,)
