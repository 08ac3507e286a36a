"""What a tie will do is said before the vote, and a new election does not leave it to the lot unasked."""

import json

from ballot.voting.counting.words import conditions
from ballot.voting.definitions.question import Question
from tests.support.page_modules import run_in_page

EDITOR = """
    const { byMethod, newElection, newMotion, ofKind, savedContest, withSeats } =
      await import("./web/manage/contests/contest.mjs");
    const { ContestForm } = await import("./web/manage/contests/form.mjs");
    const { questionOf, tidyContest } = await import("./web/manage/contests/tidy.mjs");
    const edit = (contest) => {
      const form = new ContestForm({ draft: {} }, contest, 0, (apply) => apply());
      const shown = () => answer(questionOf(contest).rules.ties);
      shown();
      return {
        method: (name) => shown(form.change(byMethod(contest, name))),
        seats: (count) => shown(form.change(withSeats(contest, count))),
        kind: (kind) => shown(form.change(ofKind(contest, kind))),
        majority: (needs) => shown(form.set({ needs })),
        choose: (ties) => shown(form.set({ ties })),
      };
    };
"""


def rules_after(steps):
    """Returns the rule for ties that the editor shows at first, and after each step."""
    return run_in_page(EDITOR + steps, "contests")


def test_the_default_follows_the_method_and_the_majority():
    steps = """const { method, majority, seats } = edit(newElection());
        majority(">1/2"); majority(undefined); method("irv"); majority(">1/2"); majority(undefined);
        seats(3); method("meek"); method("approval"); method("schulze");"""
    assert rules_after(steps) == ["decide", "open", "decide", None, "open", None, None, None, "decide", "decide"]


def test_a_chosen_rule_stays_even_where_it_meets_the_default():
    steps = """const { choose, majority, method } = edit(newElection());
        choose("open"); majority(">1/2"); majority(undefined); method("irv");"""
    assert rules_after(steps) == ["decide", "open", "open", "open", "open"]


def test_a_copy_keeps_the_lot_and_a_saved_draft_still_follows_the_default():
    copy = """edit(savedContest({ method: "plurality" })).method("approval");"""
    saved = """edit(savedContest({ method: "plurality", default_ties: "decide" })).majority(">1/2");"""
    assert rules_after(copy + saved) == [None, None, "decide", "open"]


def test_the_editor_sends_only_a_rule_that_was_chosen():
    steps = """const contest = newElection();
        answer(tidyContest(contest).rules); edit(contest).choose("decide"); answer(tidyContest(contest).rules);"""
    assert rules_after(steps) == [{}, "decide", "decide", {"ties": "decide"}]


def test_a_motion_gets_no_rule_for_ties():
    steps = """const { kind } = edit(newMotion()); kind("people"); kind("motion");"""
    assert rules_after(steps) == [None, "decide", None]


def question(method, **rules):
    return {"method": method, "options": ["Yes", "No", "Abstain"], "max_choices": 1, "rules": rules}


def test_the_review_says_what_a_tie_does_under_every_question():
    cases = [
        (question("plurality"), "The computer draws lots among those who are level."),
        (question("irv"), "also for who drops out."),
        (question("plurality", ties="decide"), "You settle it after the count"),
        (question("plurality", ties="open"), "you hold another ballot."),
        (question("motion"), "The motion fails."),
        (question("motion", needs=">=1/2"), "The motion fails."),
        (question("motion", ties="decide"), "casting vote"),
        (question("motion", needs=">=2/3"), "Exactly 2/3 is enough."),
        (question("motion", needs=">2/3"), "Exactly 2/3 is not enough."),
        (question("motion", conditions=[{"needs": ">=1/2"}], half_suffices=True), "passes if it meets the rule"),
        (question("motion", needs=">=1/4", of="roll"), "passes if it meets the rule"),
    ]
    script = f"""const {{ announcedRules }} = await import("./web/manage/review/announced-rules.mjs");
        for (const [question] of {json.dumps(cases)}) answer(Object.fromEntries(announcedRules(question, false)));"""
    for (_, sentence), rules in zip(cases, run_in_page(script, "review", "contests", "election"), strict=True):
        assert sentence in rules["If tied"]


def test_a_ballot_states_the_rule_for_ties_on_the_page_and_at_the_terminal():
    cases = [
        (question("plurality"), "In a tie, the computer draws lots."),
        (question("stv", ties="lot"), "In a tie, the computer draws lots."),
        (question("irv", ties="open"), "In a tie, the seat stays open for another vote."),
        (question("plurality", ties="decide"), "for example by another vote or a casting vote."),
        (question("motion", ties="decide"), "for example by a casting vote."),
        (question("motion"), ""),
    ]
    script = f"""const {{ conditions }} = await import("./web/ui/rules.mjs");
        for (const [question] of {json.dumps(cases)}) answer(conditions(question));"""
    for (fields, sentence), on_page in zip(cases, run_in_page(script), strict=True):
        for text in (on_page, " ".join(conditions(Question("?", **fields)))):
            assert text.endswith(sentence) if sentence else "tie" not in text


def test_a_method_that_breaks_ties_itself_says_so_before_the_rule_for_ties():
    earlier = "earlier rounds of the count decide who drops out"
    scores = "the number of five-point scores decide"
    tie_breaks = {"irv": [earlier], "stv": [earlier], "star": [scores], "meek": [], "plurality": []}
    questions = [question(method, ties=ties) for method in tie_breaks for ties in ("lot", "open", "decide")]
    script = f"""const {{ announcedRules }} = await import("./web/manage/review/announced-rules.mjs");
        const {{ conditions }} = await import("./web/ui/rules.mjs");
        for (const question of {json.dumps(questions)})
          answer([Object.fromEntries(announcedRules(question, false))["If tied"], conditions(question)]);"""
    for fields, on_pages in zip(questions, run_in_page(script, "review", "contests", "election"), strict=True):
        for text in (*on_pages, " ".join(conditions(Question("?", **fields)))):
            assert [words for words in (earlier, scores) if words in text] == tie_breaks[fields["method"]]


def test_a_paper_ballot_states_the_tie_break_before_the_lot():
    tie_breaks = {"irv": "earlier rounds", "stv": "earlier rounds", "star": "five-point scores"}
    questions = [question(method) for method in tie_breaks]
    script = f"""const {{ ballotPaper, sheetWords }} = await import("./web/manage/paper/sheet.mjs");
        const say = await sheetWords("en");
        const classes = [{{ weight: 1, group: "" }}];
        for (const question of {json.dumps(questions)})
          answer(JSON.stringify(ballotPaper({{ title: "Board", questions: [question] }}, say, classes)));"""
    for tie_break, paper in zip(tie_breaks.values(), run_in_page(script), strict=True):
        assert paper.index(tie_break) < paper.index("draws lots")
