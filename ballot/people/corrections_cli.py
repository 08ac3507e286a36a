"""The commands of `ballot organiser` that correct an election after its opening, and plan its reminders."""

from collections.abc import Iterator, Mapping
from datetime import UTC, datetime
from typing import Any

import click
import msgspec

from ..client.organiser import Organiser
from ..replay.corrections import correction_words, period, written
from ..voting.candidates import Candidate, UnknownCandidate, find_candidate
from ..voting.definitions.question import Question
from ..voting.scheme import scheme_named
from .code_keeping import require_addresses, signing, signing_options
from .organising import organising, reach_options
from .prompts import ElectionCommand, confirm, election_argument, run, tell, yes_option
from .times import placed, typed_time
from .weight_classes import secrecy_warnings

mail_option = click.option("--mail", is_flag=True, help="Tell every voter by mail.")
no_mail_option = click.option("--no-mail", is_flag=True, help="Do not tell the voters by mail.")


def _mailed(election: Mapping[str, Any], mail: bool) -> Mapping[str, Any]:
    """Says so if mail was wanted, and none can go out. Returns the election."""
    if mail and election["way"] == "code":
        tell("nobody is mailed, because no server has an address: tell the voters yourself")
    return election


def _state(election: Mapping[str, Any]) -> dict[str, Any]:
    return {name: election[name] for name in ("status", "opens_at", "closes_at")}


@click.command(cls=ElectionCommand)
@election_argument
@mail_option
@yes_option
@signing_options
def start(election: bytes, mail: bool, yes: bool, **options: Any) -> None:
    """Let voting begin now in the scheduled ELECTION."""

    async def work(at: Organiser) -> dict[str, Any]:
        tell((await at.election(election))["title"])
        confirm(yes, "Let voting begin now? It cannot go back to a draft afterwards")
        return _state(_mailed(await at.start(election, mail=mail), mail))

    run(signing, work, options)


@click.command("back-to-draft", cls=ElectionCommand)
@election_argument
@yes_option
@signing_options
def back_to_draft(election: bytes, yes: bool, **options: Any) -> None:
    """Make the scheduled ELECTION a draft again.

    Its voters, its trustees' keys and its link stay. Correct it with `draft FILE --change ELECTION`, and open it again.
    """

    async def work(at: Organiser) -> dict[str, Any]:
        tell((await at.election(election))["title"])
        confirm(yes, "Make it a draft? Voting will not begin until you open it again")
        return _state(await at.back_to_draft(election))

    run(signing, work, options)


@click.command(cls=ElectionCommand)
@election_argument
@click.argument("time", type=typed_time)
@mail_option
@yes_option
@signing_options
def deadline(election: bytes, time: datetime, mail: bool, yes: bool, **options: Any) -> None:
    """Move the deadline of ELECTION to the later TIME, in public. A draft takes any TIME.

    TIME is like 2027-06-19T18:00 in the election's time zone, or has an offset: 2027-06-19T18:00+02:00.
    """

    async def work(at: Organiser) -> dict[str, Any]:
        fields = await at.election(election)
        closes_at = placed(time, fields)
        tell(f"That is {written(closes_at)}, or {written(closes_at.astimezone(UTC))}.")
        if fields["status"] == "draft":
            return _state(await at.amend(election, {"closes_at": closes_at.isoformat()}))
        confirm(yes, f"Move the deadline to {written(closes_at)}? It cannot become earlier again")
        return _state(_mailed(await at.move_deadline(election, closes_at, mail=mail), mail))

    run(signing, work, options)


@click.command(cls=ElectionCommand, short_help="Show a notice on the ballot.")
@election_argument
@click.argument("text")
@mail_option
@yes_option
@signing_options
def notice(election: bytes, text: str, mail: bool, yes: bool, **options: Any) -> None:
    """Show TEXT on the ballot of ELECTION, in place of the notice before. "" takes it off."""

    async def work(at: Organiser) -> dict[str, Any]:
        confirm(yes or not text, "Show it? It stays in the public log for good")
        return {"notice": _mailed(await at.show_notice(election, text, mail=mail), mail)["notice"]}

    run(signing, work, options)


@click.command(cls=ElectionCommand, short_help="Record that a candidate withdraws.")
@election_argument
@click.argument("name")
@click.option("--question", type=click.IntRange(1), help="Its number, from 1, if the name stands in several.")
@click.option("--undo", is_flag=True, help="Take the withdrawal back: the candidate stands again.")
@click.option("--hold", is_flag=True, help="Keep it private until it is safe, and at the latest until the close.")
@mail_option
@yes_option
@signing_options
def withdraw(
    election: bytes, name: str, question: int | None, undo: bool, hold: bool, mail: bool, yes: bool, **options: Any
) -> None:
    """Record that the candidate NAME withdraws from ELECTION, in public, until the close.

    Ballots show it, the candidate cannot be elected, and rankings pass over them. It is refused while so few have voted
    that their ballots could be recognised. Then use --hold, or correct the vote and send it again.
    """

    async def work(organiser: Organiser) -> dict[str, Any]:
        view = await organiser.election(election)
        questions = msgspec.convert(view["questions"], list[Question])
        try:
            candidate = find_candidate(questions, name, question and question - 1)
        except UnknownCandidate as error:
            raise click.BadParameter(str(error), param_hint="NAME") from error
        tell(f"{candidate.name}, in question {candidate.question + 1}: {questions[candidate.question].text}")
        is_held = any((row["question"], row["option"], row["name"]) == candidate for row in view["held_withdrawals"])
        if undo and (hold or is_held):
            confirm(yes, "Take the held withdrawal back? Nobody outside the committee learns whose it was")
            view = await organiser.drop_withdrawal(election, candidate.question, candidate.name)
        elif hold:
            confirm(yes, "Have this withdrawal held? It becomes public when that is safe, or with the close")
            view = await organiser.hold_withdrawal(election, candidate.question, candidate.name, mail=mail)
        else:
            await _confirm_in_public(organiser, election, candidate, undo=undo, yes=yes)
            view = await organiser.withdraw_candidate(
                election, candidate.question, candidate.name, undo=undo, mail=mail
            )
        numbers = zip(questions, _mailed(view, mail)["withdrawn"], strict=True)
        return {
            "withdrawn": [asked.candidates[option] for asked, withdrawn in numbers for option in withdrawn],
            "held": [row["name"] for row in view["held_withdrawals"]],
        }

    run(signing, work, options, _withdrawals_text)


async def _confirm_in_public(
    organiser: Organiser, election: bytes, candidate: Candidate, *, undo: bool, yes: bool
) -> None:
    """Asks before a withdrawal or a reinstatement. It does not ask about one that would be refused."""
    secrecy = await organiser.secrecy(election, after="withdraw", question=candidate.question, option=candidate.option)
    if secrecy["refused"]:
        remedy = "correct the vote and send it again" if undo else "add --hold, or correct the vote and send it again"
        raise click.ClickException(f"so few have voted that this would expose their ballots: {remedy}")
    for warning in secrecy_warnings(secrecy):
        tell(f"warning: {warning}")
    confirm(yes, f"{'Let this candidate stand again' if undo else 'Withdraw this candidate'}? It is recorded in public")


def _withdrawals_text(names: Mapping[str, Any]) -> str:
    text = f"withdrawn: {', '.join(names['withdrawn']) or 'nobody'}"
    return f"{text}\nheld: {', '.join(names['held'])}" if names["held"] else text


@click.command(cls=ElectionCommand, short_help="Cancel an election for good.")
@election_argument
@click.option("--reason", default="", help="Why. Voters read it in their mail.")
@no_mail_option
@yes_option
@signing_options
def cancel(election: bytes, reason: str, no_mail: bool, yes: bool, **options: Any) -> None:
    """Cancel ELECTION for good, before its close, and tell its voters. No vote is counted."""

    async def work(at: Organiser) -> dict[str, Any]:
        fields = await at.election(election)
        tell(f"{fields['title']}: {fields['cast'] + fields['on_paper']} of {fields['roll_size']} have voted")
        confirm(yes, "Cancel it? This cannot be taken back")
        return {"status": _mailed(await at.cancel(election, mail=not no_mail, reason=reason), not no_mail)["status"]}

    run(signing, work, options)


@click.command("give-up", cls=ElectionCommand)
@election_argument
@click.option("--reason", required=True, help="Why it cannot be counted. Everybody can read it, for good.")
@no_mail_option
@yes_option
@signing_options
def give_up(election: bytes, reason: str, no_mail: bool, yes: bool, **options: Any) -> None:
    """Give up the closed ELECTION, which cannot be counted. Its people can then be erased.

    Possible when trustees have said that too many keys are lost, or 14 days after the close. Never once enough keys
    are released.
    """

    async def work(at: Organiser) -> dict[str, Any]:
        fields = await at.election(election)
        tell(f"{fields['title']}: {fields['cast']} votes, {fields['keys_missing']} keys are missing")
        confirm(yes, "Give it up? It will not be counted, even if the keys are found")
        return {"status": _mailed(await at.give_up(election, reason, mail=not no_mail), not no_mail)["status"]}

    run(signing, work, options)


@click.command(cls=ElectionCommand, short_help="Let an election go on that a restore paused.")
@election_argument
@yes_option
@signing_options
def resume(election: bytes, yes: bool, **options: Any) -> None:
    """Let ELECTION go on, after a restore has paused it. Every voter is mailed whether her vote was kept.

    First redo the corrections, late voters and paper ticks that came after the backup. The deadline must be at least 24
    hours away. With --yes you state in public that nobody closed, cancelled or replaced the election after the backup.
    """

    async def work(at: Organiser) -> dict[str, Any]:
        fields = await at.election(election)
        if fields.get("after_restore") == "paused":
            tell("\n".join(_costs_of_resuming(fields)))
            confirm(yes, "Do you state that nobody closed, cancelled or replaced it after the backup?")
        return _state(_mailed(await at.resume(election), mail=True))

    run(signing, work, options)


def _costs_of_resuming(election: Mapping[str, Any]) -> Iterator[str]:
    until = written(datetime.fromisoformat(election["backup_until"]))
    yield f"{election['title']}: {election['cast']} online votes were kept, up to {until}"
    if election["pause"]["needs_lost_key"]:
        yield "the count will need the key of a lost host"
    if scheme_named(election["scheme"]).reserving_kinds:
        yield "from now on the server gets each ballot together with its voter's login"
        yield "nobody can claim an unused credential"
        unfinished = election["issued"] - election["cast"]
        yield f"voters who had begun but not finished at the time of the backup cannot vote: {unfinished}"


@click.command("vote-again", cls=ElectionCommand, short_help="Repeat an election that a restore paused.")
@election_argument
@yes_option
@reach_options
def vote_again(election: bytes, yes: bool, **options: Any) -> None:
    """Cancel ELECTION, which a restore has paused, and draft its repeat. It needs no code file."""

    async def work(at: Organiser) -> dict[str, Any]:
        fields = await at.election(election)
        if fields.get("after_restore") == "paused":
            confirm(yes, f"Cancel {fields['title']}, and discard its {fields['cast']} online votes?")
        cancelled = _mailed(await at.vote_again(election), mail=True)
        return {"status": cancelled["status"], "repeat": cancelled["replaced_by"]}

    run(organising, work, options)


@click.command(cls=ElectionCommand)
@election_argument
@reach_options
def corrections(election: bytes, **options: Any) -> None:
    """Show what was corrected in ELECTION after its opening."""

    async def work(at: Organiser) -> dict[str, Any]:
        return {"corrections": (await at.election(election))["corrections"]}

    run(organising, work, options, _corrections_text)


def _corrections_text(shown: dict[str, Any]) -> str:
    def line(one: dict[str, Any]) -> str:
        names = "at", "last_at", "from", "to"
        at, last, before, after = (datetime.fromisoformat(one[name]) if one.get(name) else None for name in names)
        details = one["text"] or "", before, after, one.get("count") or 0
        words = correction_words(one["kind"], *details, after_restore=one.get("after_restore", False))
        return f"{period(written(at), written(last))}  {words}"

    return "\n".join(map(line, shown["corrections"])) or "nothing was corrected"


@click.command(cls=ElectionCommand)
@election_argument
@click.option(
    "--at", "times", type=typed_time, metavar="TIME", multiple=True, help="Like 2027-06-17T09:00. Repeatable."
)
@click.option("--none", is_flag=True, help="Send no reminder by itself.")
@reach_options
def reminders(election: bytes, times: tuple[datetime, ...], none: bool, **options: Any) -> None:
    """Show or plan when the voters of ELECTION are reminded. A plan replaces the one before."""
    if times and none:
        raise click.UsageError("give --at or --none, not both")

    async def work(at: Organiser) -> dict[str, Any]:
        if not times and not none:
            return await at.reminders(election)
        fields = await at.election(election)
        if times:
            require_addresses(fields)
        return await at.plan_reminders(election, [placed(time, fields) for time in times])

    run(organising, work, options, _reminders_text)


def _reminders_text(shown: dict[str, Any]) -> str:
    return "\n".join(written(datetime.fromisoformat(time)) for time in shown["times"]) or "no reminder is planned"


COMMANDS = (
    start,
    back_to_draft,
    deadline,
    notice,
    withdraw,
    cancel,
    give_up,
    resume,
    vote_again,
    corrections,
    reminders,
)
