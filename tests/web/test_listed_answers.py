"""The review and the chair's desk list the answers that the ballot offers."""

from tests.support import node


def test_every_yes_no_question_lists_abstain_once():
    listed = node.evaluate("""
        import { readFileSync } from "node:fs";
        import { speak } from "./web/ui/i18n.mjs";
        import { answersTo } from "./web/ui/rules.mjs";
        globalThis.document = { getElementById: () => null, createTreeWalker: () => null, documentElement: {} };
        globalThis.fetch = async (url) => new Response(readFileSync(url));
        await speak("en", []);
        const questions = [
          { method: "motion", options: ["Yes", "No"] },
          { method: "motion", options: ["Yes", "No", "Abstain"] },
          { method: "plurality", options: ["Ada", "Bo"] },
        ];
        for (const question of questions) console.log(JSON.stringify(answersTo(question)));
    """)
    assert listed == [["Yes", "No", "Abstain"], ["Yes", "No", "Abstain"], ["Ada", "Bo"]]
