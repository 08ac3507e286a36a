"""The line under a question tells a voter how many she may choose."""

from tests.support.page_modules import run_in_page


def test_it_offers_no_more_ranks_than_candidates_are_left():
    script = """const { questionView } = await import("./web/vote/question.mjs");
        const { unmarked } = await import("./web/vote/answers.mjs");
        const question = { text: "Chair", method: "irv", options: ["Ada", "Bo", "Cy", "Di"], maxChoices: 4, rules: {} };
        for (const [withdrawn, writeIns] of [[[], 0], [["Bo"], 0], [["Bo"], 1]]) {
          const view = questionView({ question: { ...question, writeIns }, number: 0, marks: unmarked(), withdrawn });
          answer(JSON.stringify(view).match(/up to (\\d)/)[1]);
        }"""
    assert run_in_page(script, "vote") == ["4", "3", "4"]
