"""What the JavaScript client makes of answers by name, of wrong arguments, and of a page without HTTPS."""

import json

import msgspec

from tests.support import node
from tests.support.named_answers import MARKS, ONLY_JAVASCRIPT, RANKED, REFUSALS, SINGLE


def readings(cases):
    """Returns the marks or the error for each question and its answer."""
    return node.evaluate(f"""
        import {{ marksOf }} from "./web/lib/client/answers.mjs";
        import {{ readQuestion }} from "./web/lib/definitions/definition.mjs";
        for (const [question, answer] of {json.dumps(msgspec.to_builtins(cases))}) {{
          try {{
            console.log(JSON.stringify(marksOf([readQuestion(question)], [answer])[0]));
          }} catch (error) {{
            console.log(JSON.stringify(String(error)));
          }}
        }}""")


def test_names_mean_what_they_do_in_python_and_marks_stay_as_they_are():
    cases = [*MARKS, *ONLY_JAVASCRIPT]
    assert readings(cases) == [marks for _, _, marks in cases]


def test_a_bad_answer_names_its_question_and_the_expected_form():
    for (question, answer, _), error in zip(REFUSALS, readings(REFUSALS), strict=True):
        assert str(error).startswith(f'RangeError: question 1, "{question.text}": give '), answer
    [number, text] = readings([(SINGLE, 1), (RANKED, ["1"])])
    assert number.endswith('a list with at most 1 of "2", "1", by name or by number')
    assert text.endswith('"1" is text: a number has no quotes')


WRONG_ARGUMENTS = [
    ("nodes", "new Ballot(null)"),
    ("nodes", "new Ballot([])"),
    ("casts", "new Ballot(server, { casts: 7 })"),
    ("genesis", "new Ballot(server, { genesis: '5d3c' })"),
    ("genesis", "new Ballot(server, { genesis: {} })"),
    ("email", "ballot.signIn(null, ask)"),
    ("askCode", "ballot.signIn('ada@example.org', '123456')"),
    ("password", "ballot.register('ada@example.org', undefined, ask)"),
    ("askSecondStep", "ballot.login('ada@example.org', 'secret', ask, '123456')"),
    ("link", "ballot.signInWithLink()"),
    ("code", "ballot.signInWithCode(1234)"),
    ("id", "ballot.election()"),
    ("id", "ballot.results({ title: 'Lunch' })"),
    ("id", "ballot.receipt(7)"),
    ("answers", "ballot.vote(id, 'Pear')"),
    ("voter", "ballot.vote(id, ['Pear'], { voter: { id } })"),
    ("from", "ballot.events({ from: 0 })"),
    ("kinds", "ballot.events({ kinds: 'ElectionOpened' })"),
    ("election", "ballot.events({ election: 7 })"),
]


def test_a_wrong_argument_is_named_before_any_request():
    calls = ", ".join(f"async () => {call}" for _, call in WRONG_ARGUMENTS)
    errors = node.evaluate(f"""
        import {{ Ballot }} from "./web/protocol/client.mjs";
        globalThis.fetch = () => process.exit(1);
        const server = "https://vote.example.org";
        const ballot = new Ballot(server);
        const id = "A".repeat(22);
        const ask = async () => "123456";
        for (const call of [{calls}]) await call().catch((error) => console.log(JSON.stringify(error.message)));""")
    assert [error.split()[0].rstrip(":") for error in errors] == [name for name, _ in WRONG_ARGUMENTS]


def test_a_condition_that_is_false_names_no_voter():
    refusals = node.evaluate("""
        import { Ballot } from "./web/protocol/client.mjs";
        const ballot = new Ballot("https://vote.example.org");
        for (const proxy of [false, ""])
          await ballot
            .vote("A".repeat(22), ["Pear"], proxy && { voter: proxy })
            .catch((error) => console.log(JSON.stringify(error.refusal ?? error.message)));""")
    assert refusals == ["NotAuthenticated", "NotAuthenticated"]


def test_empty_options_and_a_status_in_a_list_are_taken():
    answers = node.evaluate("""
        import { eventOptions } from "./web/lib/client/arguments.mjs";
        import { Ballot } from "./web/protocol/client.mjs";
        const ballot = new Ballot("https://vote.example.org", { casts: [], genesis: "" });
        console.log(JSON.stringify(ballot.casts));
        console.log(JSON.stringify(eventOptions({ kinds: "" }).kinds));
        globalThis.fetch = async (url) => Response.json({ elections: [new URL(url).searchParams.get("status")] });
        console.log(JSON.stringify(await ballot.elections({ status: ["open"] })));""")
    assert answers == [["https://vote.example.org"], [], ["open"]]


def test_a_page_without_https_is_told_so_before_any_request():
    [error] = node.evaluate("""
        import { Ballot } from "./web/protocol/client.mjs";
        globalThis.isSecureContext = false;
        globalThis.fetch = () => process.exit(1);
        await new Ballot("https://vote.example.org")
          .signIn("ada@example.org", async () => "123456")
          .catch((error) => console.log(JSON.stringify(error.message)));""")
    assert "HTTPS" in error
