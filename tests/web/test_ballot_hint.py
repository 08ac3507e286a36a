"""The line under a question tells a voter how many she may choose."""

from tests.support.page_modules import run_in_page


def test_it_offers_no_more_ranks_than_candidates_are_left():
    script = """const { questionView } = await import("./web/vote/question.mjs");
        const { emptyMarks } = await import("./web/vote/answers.mjs");
        const question = { text: "Chair", method: "irv", options: ["Ada", "Bo", "Cy", "Di"], maxChoices: 4, rules: {} };
        for (const [withdrawn, writeIns] of [[[], 0], [["Bo"], 0], [["Bo"], 1]]) {
          const view = questionView({ question: { ...question, writeIns }, number: 0, marks: emptyMarks(), withdrawn });
          answer(JSON.stringify(view).match(/up to (\\d)/)[1]);
        }"""
    assert run_in_page(script, "vote") == ["4", "3", "4"]


def test_it_has_only_the_rules_that_choosing_needs_and_folds_the_others_away():
    script = """const { ballotRules, conditions } = await import("./web/ui/rules.mjs");
        const limits = [{ name: "Acme", candidates: ["Ada", "Bo"], at_most: 1 }];
        const rules = { seats: 2, needs: ">1/2", quorum: 10, limits };
        const question = { method: "approval", options: ["Ada", "Bo", "Cy"], maxChoices: 2, rules, oneOffice: true };
        answer({ ...ballotRules(question), all: conditions(question) });"""
    [rules] = run_in_page(script, "vote")
    assert all(words in rules["essential"] for words in ("more than half", "Acme"))
    assert all(words in rules["others"] for words in ("at least 10", "draws lots", "two offices"))
    assert sorted(f"{rules['essential']} {rules['others']}".split()) == sorted(rules["all"].split())
