"""`ballot organiser paper`: who voted on paper, and their ballots."""

from collections import Counter, defaultdict
from collections.abc import Callable, Iterator, Mapping, Sequence
from decimal import Decimal
from pathlib import Path
from typing import Any

import click
import msgspec

from ..client.api import Refused
from ..client.voter import NotReady
from ..ledger.format.base64url import unb64
from ..replay.command_group import CommandGroup
from ..replay.count.ballot_file import BallotFileError
from ..replay.count.paper_file import BLANK, SPOILT, PaperLine, question_count, read_paper_file
from ..voting.anonymity import exposed_in_batch
from ..voting.counting import METHODS
from ..voting.counting.irv import OVERVOTED
from ..voting.counting.method import NO_NUMBER, Form
from ..voting.counting.traits import traits_of
from ..voting.definitions.question import Question
from ..voting.franchise import Franchise
from ..voting.merging import class_for
from ..voting.orders import MOST_ORDERED
from ..voting.paper import Answer, PaperBatch, encode_paper, paper_digest
from ..voting.scheme import is_named_vote
from .code_keeping import Keeping, keeping, signing_options
from .prompts import ElectionCommand, confirm, election_argument, run, tell, yes_option
from .proxies_cli import voter_finder

Fields = Mapping[str, Any]
Finder = Callable[[str], Fields]


@click.group(cls=CommandGroup, short_help="Record votes on paper or by hand.")
def paper() -> None:
    """Record votes on paper, in an election with "paper": true, or by hand in a meeting's vote.

    \b
      ballot organiser paper voted ELECTION 1042 7            these members handed in a ballot paper
      ballot organiser paper ballots ELECTION ballots.csv     after the close: what the papers say
      ballot organiser paper confirm ELECTION                 a second organiser, if there is one
      ballot organiser paper none ELECTION                    after the close, if no paper came in

    A member is named by number, name, address or id. With voting codes give --codes FILE.
    """


@paper.command(cls=ElectionCommand)
@election_argument
@click.argument("members", metavar="MEMBER...", nargs=-1, required=True)
@click.option("--undo", is_flag=True, help="They were ticked off by mistake, and have their vote again.")
@signing_options
def voted(election: bytes, members: tuple[str, ...], undo: bool, **options: Any) -> None:
    """Tick off each MEMBER who has voted on paper in ELECTION. They can then no longer vote online.

    Everybody who can be ticked off is, and the others are named. It also works after the close, until the count begins.
    """

    async def work(held: Keeping) -> dict[str, Any]:
        shown = await held.organiser.election(election)
        find = await voter_finder(held, shown)
        chosen = {find(member)["id"]: member for member in members}
        reasons: dict[str, str] = {}

        async def tick(voters: Sequence[str]) -> None:
            """A request ticks all or none, so a refused one is halved until the member is found."""
            try:
                await held.signer.tick_paper_voters(election, list(map(unb64, voters)), undo=undo)
            except Refused as error:
                if error.refusal not in ("VotedOnline", "AlreadyTicked", "NotTicked"):
                    raise
                if len(voters) == 1:
                    reasons[voters[0]] = error.detail
                else:
                    await tick(voters[: len(voters) // 2])
                    await tick(voters[len(voters) // 2 :])

        for start in range(0, len(chosen), MOST_ORDERED):
            await tick(sorted(chosen)[start : start + MOST_ORDERED])
        if refused := [f"{member}: {reasons[voter]}" for voter, member in chosen.items() if voter in reasons]:
            raise NotReady("; ".join(refused) + (". The others are recorded" if len(refused) < len(chosen) else ""))
        return {"on_paper": len((await held.organiser.paper(election))["voters"])}

    run(keeping, work, options)


@paper.command(cls=ElectionCommand, short_help="Enter the paper ballots from files.")
@election_argument
@click.argument("files", metavar="FILE...", nargs=-1, type=click.Path(exists=True, dir_okay=False, path_type=Path))
@click.option("--write-in", "written", multiple=True, metavar="NAME", help="A name that voters wrote in. Repeatable.")
@click.option("--encoding", default="", metavar="NAME", help="Of the files, if it is not UTF-8: windows-1252, say.")
@yes_option
@signing_options
def ballots(
    election: bytes, files: tuple[Path, ...], written: tuple[str, ...], encoding: str, yes: bool, **options: Any
) -> None:
    """Enter the paper ballots of the closed ELECTION: one FILE for each question, as `ballot replay count` reads it.

    Write blank or spoilt in place of an answer where a ballot is. If the members differ in weight or group, add the
    columns weight and group; in a named vote, the column member. If another organiser has entered the same ballots,
    this confirms them. The count begins once they are final.
    """

    async def work(held: Keeping) -> dict[str, Any]:
        shown, state = await held.organiser.election(election), await held.organiser.paper(election)
        questions, is_named = msgspec.convert(shown["questions"], list[Question]), is_named_vote(shown.get("scheme"))
        is_held = shown["count_waits_for"] == "organiser"
        if is_held and not state["voters"]:
            raise NotReady("nobody is ticked off: use `ballot organiser paper voted`, or `paper none` if none came in")
        if len(files) != len(questions) and (files or state["voters"]):
            raise NotReady(f"give one file for each question, in their order: {len(questions)}, not {len(files)}")
        piles = _Piles(state["voters"], questions, await voter_finder(held, shown), is_named=is_named)
        for number, (path, question) in enumerate(zip(files, questions, strict=False)):
            notes: list[str] = []
            try:
                lines = read_paper_file(path, question, written, encoding, piles.weights(question), notes.append)
                piles.add(number, question, lines)
            except (BallotFileError, OSError) as error:
                raise NotReady(f"{path}: {error}") from error
            for note in notes:
                tell(f"{path}: {note}")
        batches, entered = piles.batches(len(questions)), state["entered"]
        for line in _described(questions, batches, state["voters"], is_secret=not is_named and not shown["meeting"]):
            tell(line)
        if entered and entered["may_confirm"] and _totals(questions, _entered(state)) == _totals(questions, batches):
            confirm(yes, "Another organiser has entered the same. Confirm them? Then they are public and final")
            return _state(await held.signer.confirm_paper_ballots(election, _digest(state)))
        if entered:
            tell("These replace the paper ballots that were entered before.")
        if state["needs_confirming"]:
            confirm(yes, "Enter them? They stay private until another organiser confirms them")
        else:
            confirm(yes, "Enter them? Then everybody who reads the election can see them, and they cannot be changed")
        if is_held:
            await held.signer.start_count(election)
        return _state(await held.signer.enter_paper_ballots(election, batches, version=state["version"]))

    run(keeping, work, options, _state_text)


@paper.command("confirm", cls=ElectionCommand, short_help="Confirm what another organiser entered.")
@election_argument
@yes_option
@signing_options
def confirm_ballots(election: bytes, yes: bool, **options: Any) -> None:
    """Show the paper ballots that another organiser entered for ELECTION, and confirm them."""

    async def work(held: Keeping) -> dict[str, Any]:
        shown, state = await held.organiser.election(election), await held.organiser.paper(election)
        if not (state["entered"] and state["entered"]["current"]):
            raise NotReady("the paper ballots must be entered first: `ballot organiser paper ballots`")
        questions = msgspec.convert(shown["questions"], list[Question])
        for line in _described(questions, _entered(state), state["voters"], is_secret=False):
            tell(line)
        confirm(yes, "Is that what the papers say? Then it is public, and cannot be changed")
        return _state(await held.signer.confirm_paper_ballots(election, _digest(state)))

    run(keeping, work, options, _state_text)


@paper.command("none", cls=ElectionCommand, short_help="Say that no paper ballot came in.")
@election_argument
@yes_option
@signing_options
def none_came_in(election: bytes, yes: bool, **options: Any) -> None:
    """Start the count of the closed ELECTION without paper ballots."""

    async def work(session: Keeping) -> dict[str, Any]:
        election_view = await session.organiser.election(election)
        if ticked := election_view["on_paper"]:
            raise NotReady(f"members are ticked off ({ticked}): enter their ballots, or take the ticks back")
        if election_view["count_waits_for"] == "time":
            raise NotReady(f"the count waits until {election_view['counts_at']}")
        confirm(yes, "Count without paper ballots? None can be added afterwards")
        if election_view["count_waits_for"] != "paper":
            election_view = await session.signer.start_count(election)
        if election_view["awaits_paper"]:  # A tick was taken back after the close.
            return _state(await session.signer.enter_paper_ballots(election, []))
        return {"on_paper": 0, "final": True}

    run(keeping, work, options, _state_text)


def _entered(state: Fields) -> list[PaperBatch]:
    return msgspec.convert(state["entered"]["batches"], list[PaperBatch])


def _digest(state: Fields) -> bytes:
    """Computes what a confirmation signs from the ballots that were shown, so that no node can swap them."""
    salt = state["entered"]["salt"]
    return paper_digest(encode_paper(_entered(state)), unb64(salt) if salt else None)


def _state(state: Fields) -> dict[str, Any]:
    return {"on_paper": len(state["voters"]), "final": state["entered"]["final"]}


def _state_text(state: Fields) -> str:
    rest = "they count" if state["final"] else "another organiser has to confirm them: `ballot organiser paper confirm`"
    return f"paper ballots entered: {state['on_paper']}; {rest}"


def _class_of(voter: Fields) -> Franchise:
    return Franchise(Decimal(str(voter["weight"])), voter["group"])


class _Piles:
    """The lines of all files, sorted by weight and group, or in a named vote by member."""

    def __init__(
        self, ticked: Sequence[Fields], questions: Sequence[Question], find: Finder, *, is_named: bool
    ) -> None:
        self._questions = questions
        self._ticked, self._find, self._is_named = {voter["id"]: voter for voter in ticked}, find, is_named
        self._members: dict[object, list[Fields]] = defaultdict(list)
        for voter in ticked:
            self._members[self._pile_of(voter)].append(voter)
        self._lines: dict[tuple[object, int], list[PaperLine]] = defaultdict(list)

    def _pile_of(self, voter: Fields) -> object:
        return voter["id"] if self._is_named else _class_of(voter)

    def weights(self, question: Question) -> set[Decimal]:
        """Of the members who may answer it."""
        return {Decimal(str(voter["weight"])) for voter in self._ticked.values() if question.is_for(voter["group"])}

    def add(self, number: int, question: Question, lines: Sequence[PaperLine]) -> None:
        """Raises BallotFileError unless the lines have one ballot for each member who may answer the question."""
        piles = {pile: voters for pile, voters in self._members.items() if question.is_for(voters[0]["group"])}
        for line in lines:
            fitting = self._fitting(line, piles)
            if not fitting:
                raise BallotFileError(
                    line.line, "nobody who is ticked off, and may answer the question, fits this line"
                )
            if len(fitting) > 1:
                columns = "a column member" if self._is_named else "the columns weight and group"
                raise BallotFileError(line.line, f"whose ballot is this? Add {columns}")
            self._lines[fitting[0], number].append(line)
        for pile, voters in piles.items():
            if (found := sum(line.ballots for line in self._lines[pile, number])) != len(voters):
                whose = f" for {_name_of(voters[0]) if self._is_named else pile}" if len(piles) > 1 else ""
                raise BallotFileError(0, f"it has {found} ballots{whose}, but {len(voters)} members are ticked off")

    def _fitting(self, line: PaperLine, piles: Mapping[object, Sequence[Fields]]) -> list[object]:
        weight, group, member = line.owner
        if member:
            voter = self._ticked.get(self._find(member)["id"])
            return [self._pile_of(voter)] if voter and self._pile_of(voter) in piles else []
        classes = {pile: _class_of(voters[0]) for pile, voters in piles.items()}
        stated = {
            pile: Franchise(weight or own.weight, own.group if group is None else group)
            for pile, own in classes.items()
        }
        if (exact := [pile for pile, own in classes.items() if own == stated[pile]]) or self._is_named:
            return exact
        # The file has the weight and group of the list, and the opening has merged them.
        return [pile for pile, own in classes.items() if class_for(self._questions, [own], stated[pile]) == own]

    def batches(self, questions: int) -> list[PaperBatch]:
        return [
            PaperBatch(
                voters=[voter["id"] for voter in voters],
                weight=voters[0]["units"],
                group=voters[0]["group"],
                questions=[question_count(self._lines[pile, number]) for number in range(questions)],
            )
            for pile, voters in self._members.items()
        ]


def _name_of(voter: Fields) -> str:
    return str(voter["name"] or voter["number"] or voter["email"] or voter["id"])


def _totals(questions: Sequence[Question], batches: Sequence[PaperBatch]) -> dict[tuple[str, int], Counter[str]]:
    """For each batch, by its first voter, and each question: how often each answer was given."""
    totals: dict[tuple[str, int], Counter[str]] = {}
    for batch in batches:
        for number, (question, count) in enumerate(zip(questions, batch.questions, strict=True)):
            given = Counter({SPOILT: count.spoilt})
            for line in count.answers:
                for words in _in_words(question, line.answer):
                    given[words] += line.ballots
            totals[min(batch.voters), number] = +given
    return totals


def _in_words(question: Question, answer: Answer) -> list[str]:
    """Each mark by itself, but a ranking or grading as a whole."""
    if all(mark == NO_NUMBER for mark in answer):
        return [BLANK]
    if METHODS[question.method].form is not Form.LIST:
        given = [(name, int(mark)) for name, mark in zip(question.options, answer, strict=True) if mark != NO_NUMBER]
        return [", ".join(f"{name} {question.grades[mark] if question.grades else mark}" for name, mark in given)]
    names: dict[int | str, str] = {NO_NUMBER: "(skipped)", OVERVOTED: "(overvote)"}
    names.update(enumerate(question.candidates))
    marks = [names.get(mark, str(mark)) for mark in answer]
    return marks if traits_of(question.method).ticks else [" > ".join(marks)]


def _described(
    questions: Sequence[Question], batches: Sequence[PaperBatch], ticked: Sequence[Fields], *, is_secret: bool
) -> Iterator[str]:
    totals, voters = _totals(questions, batches), {voter["id"]: voter for voter in ticked}
    for batch in batches:
        first = voters[min(batch.voters)]
        whose = f"{len(batch.voters)} members"
        if len(batch.voters) == 1:  # A name never stands above the choices of a secret ballot.
            whose = "1 member" if is_secret else _name_of(first)
        yield f"{whose}, {_class_of(first)}:"
        for number, question in enumerate(questions):
            if given := totals[first["id"], number]:
                yield f"  {question.text}"
                yield from (f"    {count}  {answer}" for answer, count in sorted(given.items()))
        if is_secret and exposed_in_batch(len(batch.voters)):
            yield "  WARNING: these are so few that the public totals may show how each of them voted"
