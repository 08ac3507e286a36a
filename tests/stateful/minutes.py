"""The minutes say what the club did: items, numbers, wordings, attendance, proxies, actors, figures and verdicts."""

import re
from collections import Counter
from dataclasses import dataclass
from itertools import takewhile

import msgspec

from ballot.client.organiser import Organiser
from ballot.ledger.format.base64url import unb64
from ballot.reports.document import FactsBlock, HeadingBlock, MinutesDocument, TableBlock, TextBlock
from tests.stateful.club import Club, View
from tests.stateful.diary import VoteNotes


@dataclass
class Held:
    """A vote, with what the committee saw when it `first` came up, when it `opened`, and `last`."""

    first: View
    opened: View
    last: View
    notes: VoteNotes

    @property
    def question(self):
        return self.last.vote["questions"][0]

    @property
    def hands(self):
        return [row["id"] for row in self.last.entitled if row["on_paper"]]

    @property
    def votes(self):
        """By answer. Every hand and paper is for the first."""
        weights = {row["id"]: row["weight"] for row in self.opened.entitled + self.last.entitled}
        answers = self.notes.answers | dict.fromkeys(self.hands, 0)
        return Counter(self.question["options"][at] for voter, at in answers.items() for _ in range(weights[voter]))


def votes_held(club: Club) -> dict[str, Held]:
    """A vote is remembered up to its count: later its people may be erased."""
    first, held = {}, {}
    for view in club.views:
        name = view.vote["id"]
        first.setdefault(name, view)
        if view.vote["eid"]:
            vote = held.setdefault(name, Held(first[name], view, view, club.diary[unb64(name)]))
            vote.last = vote.last if vote.last.vote["status"] == "tallied" else view
    return held


class Printed:
    """What the minutes say of one vote, which is found by its reference in the technical annex."""

    def __init__(self, minutes: MinutesDocument, eid: str, is_meeting: bool):
        annex = minutes.annexes[-1]
        [at] = [
            at for at, block in enumerate(annex) if isinstance(block, FactsBlock) and ("Reference", eid) in block.facts
        ]
        self.facts, self.blocks, self.number = dict(annex[at].facts), minutes.body, "1"
        self.attendance = ""
        if is_meeting:
            label = annex[at - 1].text
            texts = (block.text for block in minutes.annexes[0] if isinstance(block, TextBlock))
            self.attendance = next((text for text in texts if text.startswith(f"{label}\n")), "")
            self.number = label.split()[0].rstrip(".")
            headings = (label, f"Vote on item {self.number}")
            start = max(at for at, it in enumerate(self.blocks) if isinstance(it, HeadingBlock) and it.text in headings)
            self.blocks = list(takewhile(lambda block: not isinstance(block, HeadingBlock), self.blocks[start + 1 :]))
        self.text = " ".join([*self.texts("plain", "detail"), self.attendance])

    def texts(self, *styles):
        return [block.text for block in self.blocks if isinstance(block, TextBlock) and block.style in styles]

    @property
    def figures(self):
        table = next(it for it in self.blocks if isinstance(it, TableBlock) and it.total)
        return {name: int(votes) for name, votes, *_ in table.rows}


async def the_minutes_say_what_happened(club: Club) -> int:
    """Returns how many counted votes were compared."""
    held = votes_held(club)
    if not held or (not club.is_meeting and club.tab(0).vote["first_round"]):
        return 0
    minutes = msgspec.convert(await Organiser(club.office.clerk.api).minutes(club.election), MinutesDocument)
    repeated = {vote.notes.repeats for vote in held.values()}
    standing = {name: vote for name, vote in held.items() if name not in repeated}
    printed = {name: Printed(minutes, vote.last.vote["eid"], club.is_meeting) for name, vote in standing.items()}
    numbers = [printed[name].number for name, vote in standing.items() if not vote.last.vote["first_round"]]
    assert len(set(numbers)) == len(numbers), "two votes have one number"
    decided = [row[0] for row in next(block for block in minutes.body if isinstance(block, TableBlock)).rows]
    assert all(
        decided.count(printed[name].number) == 1 for name, it in standing.items() if not it.last.vote["first_round"]
    )
    counted = {
        name: it
        for name, it in standing.items()
        if it.last.vote["status"] == "tallied" and unb64(name) not in club.annulled
    }
    continued = {vote.last.vote["first_round"] for vote in held.values()}
    for name, vote in counted.items():
        compare_figures_and_actors(vote, printed[name])
        if club.is_meeting:
            compare_attendance(vote, printed[name])
            compare_wording(vote, printed[name])
        if vote.notes.amends in printed:
            assert f"an amendment to item {printed[vote.notes.amends].number}." in printed[name].text
        if not (vote.notes.is_ruled or name in continued or vote.last.vote["first_round"]):
            compare_verdict(vote, printed[name], [it for it in held.values() if it.notes.amends == name])
    return len(counted)


def compare_figures_and_actors(vote: Held, printed: Printed):
    assert all(printed.figures[name] == vote.votes[name] for name in standing_in(vote)), (printed.figures, vote.votes)
    entered = printed.facts.get("On paper or by hand" if vote.last.vote["meeting"] else "On paper", "")
    ticked_by = {vote.notes.ticked_by[voter] for voter in vote.hands if vote.last.vote["meeting"]}
    assert bool(entered) == bool(vote.hands) and all(actor in entered for actor in (vote.notes.entered_by, *ticked_by))


def standing_in(vote: Held):
    [withdrawn, *_] = vote.last.vote["withdrawn"] or [[]]
    return [name for at, name in enumerate(vote.question["options"]) if at not in withdrawn]


def compare_attendance(vote: Held, printed: Printed):
    entitled = {row["id"] for row in vote.opened.entitled}
    away = entitled - {row["id"] for row in vote.opened.attendance["attendance"] if row["present"]}
    voted = {*vote.notes.answers, *vote.hands}
    assert f"Present: {len(entitled)}." in printed.text and f"Took part: {len(voted)} of" in printed.text
    assert (f"Of these, {len(away)} by proxy" in printed.text) == bool(away)
    if vote.opened.attendance == vote.last.attendance and away & voted:
        count = len(away & voted)
        assert f"{count} {'member' if count == 1 else 'members'} voted by proxy" in printed.text
    if vote.hands and not vote.notes.answers and "paper slip" not in printed.text:
        assert not re.search(r"ballots? (was|were) cast", printed.text), "a show of hands has no ballots"


def compare_wording(vote: Held, printed: Printed):
    before, after = vote.first.vote["questions"][0], vote.question
    assert not after.get("full_text") or after["full_text"] == printed.texts("quote")[-1]
    assert all(name in printed.text for name in after["options"] if name not in before["options"])
    if not vote.notes.repeats:
        assert ("The original wording" in printed.text) == (before.get("full_text") != after.get("full_text"))


def compare_verdict(vote: Held, printed: Printed, amendments: list[Held]):
    [verdict] = printed.texts("decision")
    most = max(vote.votes[name] for name in standing_in(vote))
    [winner, *tied] = [name for name in standing_in(vote) if vote.votes[name] == most]
    if tied or not most:
        assert not verdict.startswith("Carried")
    elif winner == "Yes":
        assert verdict in ("Carried.", "Carried as amended.")
        assert verdict == "Carried." or amendments or vote.notes.repeats
    else:
        assert verdict == ("Not carried." if winner == "No" else f"{winner} is elected.")
