"""The commands of `ballot organiser` about who runs an election, and how long it keeps its records."""

from datetime import datetime, time
from typing import Any

import click

from ..client.organiser import Organiser
from ..voting.definitions.moment import zone_of
from .organising import organising, reach_options
from .prompts import ElectionCommand, confirm, election_argument, run, tell, yes_option

ERASED = "(erased)"


@click.command(cls=ElectionCommand)
@election_argument
@click.option("--organiser", "organisers", metavar="EMAIL", multiple=True, help="May do all that you may.")
@click.option(
    "--observer", "observers", metavar="EMAIL", multiple=True, help="Sees roll, mail and turnout, and changes nothing."
)
@click.option("--dismiss", metavar="EMAIL", multiple=True, help="Loses the seat at once.")
@reach_options
def committee(
    election: bytes, organisers: tuple[str, ...], observers: tuple[str, ...], dismiss: tuple[str, ...], **options: Any
) -> None:
    """Show or change who runs ELECTION with you. Whoever gets a seat is mailed, and needs no role."""

    async def work(at: Organiser) -> dict[str, Any]:
        seats = at.committee(election)
        shown = await seats.show()
        for seat, addresses in (("organiser", organisers), ("observer", observers)):
            for address in addresses:
                shown = await seats.appoint(address, seat)
        for address in dismiss:
            shown = await seats.dismiss(address)
        return shown

    run(organising, work, options, _committee_text)


@click.command(cls=ElectionCommand)
@election_argument
@reach_options
def acts(election: bytes, **options: Any) -> None:
    """Show who did what to ELECTION, and when."""

    async def work(at: Organiser) -> dict[str, Any]:
        return await at.committee(election).acts()

    run(organising, work, options, _acts_text)


@click.command(cls=ElectionCommand, short_help="Keep the records until a certain day.")
@election_argument
@click.argument("day", type=click.DateTime(["%Y-%m-%d"]))
@yes_option
@reach_options
def keep(election: bytes, day: datetime, yes: bool, **options: Any) -> None:
    """Keep the records of ELECTION until the end of DAY, written as 2028-06-30.

    Until then, a request to erase one of its people waits. After the opening the day can only become later.
    """

    async def work(at: Organiser) -> dict[str, Any]:
        fields = await at.election(election)
        confirm(yes or fields["status"] == "draft", f"Keep them until {day:%Y-%m-%d}? It cannot become earlier again")
        until = datetime.combine(day, time(23, 59, 59), zone_of(fields["time_zone"] or "UTC"))
        return await at.committee(election).keep_records(until)

    run(organising, work, options, _committee_text)


@click.command("hand-over", cls=ElectionCommand, short_help="As an admin, give an election to somebody else.")
@election_argument
@click.argument("successor")
@yes_option
@reach_options
def hand_over(election: bytes, successor: str, yes: bool, **options: Any) -> None:
    """As an admin, give ELECTION to whoever has the address SUCCESSOR. Everybody can see that you did."""

    async def work(at: Organiser) -> dict[str, Any]:
        tell(f"{successor} becomes an organiser, and the present one has no part in this election any more.")
        confirm(yes, "Hand it over?")
        return await at.committee(election).hand_over(successor)

    run(organising, work, options, _committee_text)


def _committee_text(shown: dict[str, Any]) -> str:
    seats = {
        "organiser": [shown["organiser"]],
        "co-organiser": shown["organisers"],
        "observer": shown["observers"],
    }
    lines = [f"{seat}: {one['email'] or ERASED}" for seat, people in seats.items() for one in people]
    return "\n".join([*lines, *([f"records kept until: {shown['kept_until']}"] if shown["kept_until"] else [])])


def _acts_text(shown: dict[str, Any]) -> str:
    def line(act: dict[str, Any]) -> str:
        times = f" ({act['count']} entries)" if act["count"] > 1 else ""
        at = datetime.fromisoformat(act["at"])
        key = f"  (API key: {act['api_key']})" if act.get("api_key") else ""
        return f"{at:%Y-%m-%d %H:%M %Z}  {act['by']['email'] or ERASED}  {act['kind']}{times}{key}"

    return "\n".join(map(line, shown["acts"]))


COMMANDS = (committee, acts, keep, hand_over)
