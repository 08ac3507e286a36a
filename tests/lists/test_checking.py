"""The console's table gives every row of a list one outcome, and guesses nothing that it does not show."""

import json
from itertools import combinations

import pytest

from ballot.voting.identity import Identity, is_same
from tests.support import lists, node, pasted_lists, untidy_lists
from tests.support.checked_lists import check, check_all, kinds, labels
from tests.support.generated_lists import generated_list
from tests.support.lists import A, B
from tests.support.page_modules import run_in_page
from tests.support.untidy_lists import file

pytestmark = pytest.mark.slow

CASES = lists.CASES | untidy_lists.CASES | pasted_lists.CASES


def test_every_row_has_one_outcome_and_all_voters_differ_for_the_nodes() -> None:
    generated = [generated_list(seed) for seed in range(1000)]
    for seed, result in enumerate(check_all(*((item.text, item.choices) for item in generated))):
        assert result["isSettled"], seed
        assert [row["voter"] for row in result["rows"] if row["kind"] == "voter"] == [*range(len(result["voters"]))]
        assert all((row["voter"] >= 0) == (row["kind"] != "out") for row in result["rows"]), seed
        identities = [Identity.of(voter["number"], voter["name"], voter["email"]) for voter in result["voters"]]
        assert all(map(any, identities)) and not any(is_same(*pair) for pair in combinations(identities, 2)), seed
        invitations = [
            (voter["name"], voter["email"]) for voter in result["voters"] if voter["name"] and voter["email"]
        ]
        assert len(set(invitations)) == len(invitations), seed


def test_a_clean_list_is_one_that_the_readers_take_alike_without_a_question() -> None:
    results = check_all(*((case.data, {}) for case in CASES.values()))
    clean = {name: result for name, result in zip(CASES, results, strict=True) if result["isClean"]}
    assert len(clean) > 90
    for name, result in clean.items():
        case = CASES[name]
        assert not case.asks, name
        assert case.chosen or {voter["email"] for voter in result["voters"]} == case.voters.keys(), name


def test_names_under_an_unknown_heading_are_proposed_and_a_couple_keeps_both_votes() -> None:
    text = f"Plot\tTenant\tEmail\n1\tAda Ash\t{A}\n2\tVic Vane\t{B}\n3\tWendy Vane\t{B}"
    unused = {"columns": {1: "none", 2: "none"}}
    proposed, nameless, apart = check(text, unused, {**unused, "answers": {"unnamed": True}})
    assert (proposed["uses"], proposed["isClean"]) == (["number", "name", "email"], False)
    assert labels(proposed) == [f"1 Ada Ash {A}", f"2 Vic Vane {B}", f"3 Wendy Vane {B}"]
    assert kinds(nameless) == ["voter", "voter", "undecided"]
    assert labels(apart) == [A, f"(1) {B}", f"(2) {B}"]


def test_a_vacant_plot_a_partner_and_a_second_address_get_no_vote_unasked() -> None:
    text = f"Plot,Tenant,Email\n1,Ada Ash,{A}\n1,Al Ash,{A}\n2,VACANT,\n3,Bo Holt,{B}; c@example.org"
    unasked, each = check(text, {"answers": {"sameNumber": True, "twoAddresses": True}})
    assert kinds(unasked) == ["voter", "undecided", "out", "voter", "part"]
    assert [voter["number"] for voter in each["voters"]] == ["1 (1)", "1 (2)", "3 (1)", "3 (2)"]


def test_two_memberships_with_one_name_and_mailbox_are_asked_about() -> None:
    unasked, one, two = check(file("two-memberships.csv"), *({"answers": {"sameName": it}} for it in (False, True)))
    assert (kinds(unasked), unasked["isSettled"]) == (["voter", "undecided", "voter"], False)
    assert (len(one["voters"]), len(two["voters"])) == (2, 3)


def test_a_column_without_yes_or_no_gives_nobody_a_vote_until_its_values_are_ticked() -> None:
    fee, status = {"columns": {3: "eligible"}}, {"columns": {4: "eligible"}}
    _, by_fee, by_status, paid = check(file("fee-paid.csv"), fee, status, {**fee, "values": {"DATE": True, "": False}})
    assert by_fee["values"] == [["DATE", 2, None], ["", 2, None]]
    assert kinds(by_fee) == kinds(by_status) == ["undecided"] * 4
    assert [voter["name"] for voter in paid["voters"]] == ["Ines Pohl", "Jan Eck"]


def test_yes_and_no_are_preselected_and_other_values_are_not() -> None:
    [result] = check(f"Email;Eligible\n{A};Yes\n{B};no\nc@example.org;pending\nd@example.org;")
    assert kinds(result) == ["voter", "out", "undecided", "out"]


def test_a_repeated_recipient_has_a_row_of_its_own_and_leaves_the_list_clean() -> None:
    [result] = check(f"To: {A}, {B}, Ada <{A}>")
    assert [(row["line"], row["kind"]) for row in result["rows"]] == [(1, "voter"), (2, "voter"), (3, "part")]
    assert (labels(result), result["isClean"]) == ([f"Ada {A}", B], True)


def test_a_tick_makes_an_exception_and_a_further_flat_goes_to_the_namesake_who_lives_there() -> None:
    text = "Flat;Name;Street;Votes\n1;Bo;Ring 1;2\n2;Bo;Weg 2;3\n3;Bo;Weg 2;4"
    _, result = check(text, {"answers": {"namesake": False}, "ticks": {"namesake": {"3": True}}})
    assert [(voter["name"], voter["weight"]) for voter in result["voters"]] == [("Bo (1)", 2), ("Bo (2)", 7)]


def test_unticking_one_of_a_couple_does_not_give_the_other_her_votes() -> None:
    _, result = check(f"Name;Email;Votes\nVic;{A};2\nWendy;{A};3", {"ticks": {"sameAddress": {"3": False}}})
    assert [(voter["name"], voter["weight"]) for voter in result["voters"]] == [("Vic", 2)]


def test_a_member_who_gets_a_namesake_is_not_added_a_second_time() -> None:
    [newcomers] = node.evaluate("""
        import { checkList } from "./web/lists/checking/check.mjs";
        import { labelledAsOnRoll } from "./web/lists/checking/labels.mjs";
        import { compare } from "./web/lists/comparison.mjs";
        const setting = { groups: [], needsAddresses: false };
        const { voters } = checkList("Name\\nBo Holt\\nBo Holt", { answers: { namesake: true } }, setting);
        const roll = [{ id: "bo", number: null, name: "Bo Holt", email: null, weight: 1, former: [], status: "began" }];
        console.log(JSON.stringify(compare(roll, labelledAsOnRoll(voters, roll)).new.map(({ name }) => name)));
    """)
    assert newcomers == ["Bo Holt (2)"]


def test_a_column_about_payment_is_asked_about_and_one_about_a_newsletter_is_not() -> None:
    text = f"Name,Email,Rent paid?\nAda,{A},Yes\nBo,{B},No"
    asked, declined, chosen = check(text, {"columns": {3: "none"}}, {"columns": {3: "eligible"}})
    assert not asked["isSettled"]
    assert (declined["isSettled"], kinds(declined), kinds(chosen)) == (True, ["voter", "voter"], ["voter", "out"])
    assert check(text.replace("Rent paid?", "Newsletter"))[0]["isSettled"]


def test_a_recipient_who_is_typed_below_a_table_gets_a_vote() -> None:
    [result] = check(f"Name;Email\nAda;{A}\n;{B}\nRita Neu <rita@example.org>\nsam@example.org")
    assert labels(result) == [f"Ada {A}", B, "Rita Neu rita@example.org", "sam@example.org"] and result["isClean"]


def test_a_first_member_who_could_pass_for_the_headings_opens_the_table() -> None:
    texts = f"ada(at)gmail.com\n{A}\n{B}", f"Ada Berg,no email\nBo,{A}\nCy,{B}", f"Di Fo,none\nName,Email\nBo,{A}"
    assert not any(result["isClean"] for result in check_all(*((text, {}) for text in texts)))


def test_a_yes_under_unpaid_gives_no_vote_and_a_status_such_as_resigned_is_asked_about() -> None:
    _, chosen = check(f"Name,Email,Unpaid\nAda,{A},yes\nBo,{B},no", {"columns": {3: "eligible"}})
    assert kinds(chosen) == ["out", "voter"]
    assert not check(f"Name,Email,Status\nAda,{A},resigned\nBo,{B},active")[0]["isSettled"]


def test_a_couple_with_one_vote_between_them_has_both_their_equal_shares() -> None:
    _, shared = check(f"Name,Email,Votes\nAda,{A},5\nBo,{A},5", {"answers": {"sameAddress": False}})
    assert [voter["weight"] for voter in shared["voters"]] == [10]


def test_an_edit_of_the_text_keeps_a_tick_with_its_row_or_leads_back_to_the_table() -> None:
    script = """const { UnsentList } = await import("./web/manage/roll/unsent-list.mjs");
        const list = new UnsentList({ election: { id: "x" }, page: { update() {} } });
        const text = "Ada Berg <ada@x.org>\\nBo Lind <bo@x.org>\\nCy Roy <cy@x.org>";
        const fill = (edited) => {
          list.fill(edited);
          answer([list.voters.map(({ email }) => email[0]).join(""), list.needsLook]);
        };
        fill(text);
        list.tick(list.result.outcomes[1], false);
        list.confirm();
        const longer = `Di Fox <di@x.org>\\n${text}`;
        for (const edited of [longer, longer.replace("Berg", "Borg"), longer.replace("Lind", "Lund")]) fill(edited);"""
    assert run_in_page(script) == [["abc", False], ["dac", True], ["dac", True], ["dabc", True]]


def test_a_tenant_with_a_vote_for_each_plot_is_named_with_the_plot() -> None:
    text = f"Plot,Name,Email\n12,Lorna Lowe,{A}\n13,Lorna Lowe,{A}\n14,Al Lowe,{A}\n15,Lorna Lowe,{B}"
    each = {"answers": {"sameName": True}}
    results = check_all((text, each), (text.replace("13,", "12,"), {"answers": {"repeated": True}}))
    assert [[voter["name"] for voter in result["voters"]] for result in results] == [
        ["Lorna Lowe (Plot 12)", "Lorna Lowe (Plot 13)", "Al Lowe", "Lorna Lowe"],
        ["Lorna Lowe (1)", "Lorna Lowe (2)", "Al Lowe", "Lorna Lowe"],
    ]


def test_a_tenant_who_takes_or_gives_up_a_plot_is_recognised_on_the_roll() -> None:
    changes = node.evaluate("""
        import { checkList } from "./web/lists/checking/check.mjs";
        import { labelledAsOnRoll } from "./web/lists/checking/labels.mjs";
        import { compare } from "./web/lists/comparison.mjs";
        const votersOf = (plots) => {
          const text = ["Plot,Name,Email", ...plots.map((plot) => `${plot},Lorna Lowe,l@example.org`)].join("\\n");
          return checkList(text, { answers: { sameName: true } }, { groups: [], needsAddresses: true }).voters;
        };
        for (const [before, after] of [[[12], [12, 13]], [[12, 13], [12]]]) {
          const roll = votersOf(before).map((voter) => ({ ...voter, id: voter.number, former: [], status: "began" }));
          const found = compare(roll, labelledAsOnRoll(votersOf(after), roll));
          console.log(JSON.stringify([found.unchanged, [...found.new, ...found.gone].map(({ name }) => name)]));
        }
    """)
    assert changes == [[1, ["Lorna Lowe (Plot 13)"]]] * 2


@pytest.mark.parametrize(
    ("cause", "text"),
    [
        ("sameName", f"Name,Email,Votes\nAda,{A},5\nAda,{A},5"),
        ("sameName", f"Member no.,Name,Email,Votes\n7,Ada,{A},5\n7,Ada,{A},5"),
        ("sameName", f"Name,Email,Votes\nAda,{A} / {B},5\nAda,{A} / {B},5"),
        ("sameName", f"Name,Email,Votes\nAda,{A} / {A},5\nAda,{A} / {A},5"),
        ("namesake", "Name,Votes\nAda,5\nAda,5"),
        ("namesakes", f"Name,Email,Votes\nAda,{A},5\nAda,{B},5"),
        ("repeated", f"Email,Votes\n{A},5\n{A},5"),
    ],
)
def test_equal_weights_are_added_up_or_counted_once_as_the_organiser_chose(cause: str, text: str) -> None:
    unasked, added, once = check(text, {"answers": {cause: False}}, {"answers": {cause: "once"}})
    assert [[voter["weight"] for voter in result["voters"]] for result in (added, once)] == [[10], [5]]
    assert unasked["voters"][0]["weight"] == 5


def test_a_flat_that_is_listed_twice_counts_once() -> None:
    text = f"Flat,Name,Email,Votes\n1,Ada,{A},5\n2,Ada,{A},5\n2,Ada,{A},5"
    _, result = check(text, {"answers": {"sameName": False}})
    assert [voter["weight"] for voter in result["voters"]] == [10]


def test_a_long_list_has_no_voters_while_it_is_checked_and_loses_no_choice_made_meanwhile() -> None:
    script = """const { UnsentList } = await import("./web/manage/roll/unsent-list.mjs");
        const desk = { election: { id: "new" }, page: { update() {} } };
        const list = new UnsentList(desk);
        const show = ({ isChecking, needsLook, voters }) => answer([isChecking, needsLook, voters.length]);
        const row = (_, place) => `m${place}@example.org,${["gold", "silver", "none"][place % 3]},${"x".repeat(400)}`;
        const text = ["Email,Card,Note", ...Array.from({ length: 600 }, row)].join("\\n");
        list.fill(text);
        show(list);
        await list.checked();
        show(list);
        list.chooseUses([[3, "eligible"]]);
        list.chooseUses([[2, "eligible"]]);
        show(list);
        await list.checked();
        list.chooseValues({ gold: true });
        list.chooseValues({ silver: true });
        show(new UnsentList(desk));
        await list.checked();
        show(list);
        answer(new UnsentList(desk).result === list.result);
        list.fill(`${text}\\n`);
        const overtaken = list.checked();
        list.fill("");
        await overtaken;
        show(list);"""
    checking = [True, True, 0]
    chosen = [False, True, 400]
    assert run_in_page(script) == [checking, [False, True, 600], checking, chosen, chosen, True, [False, False, 0]]


@pytest.mark.parametrize(("cell", "values"), [("2027/01/{}", 2), ("Jan {}, 2027", 2), ("receipt {}", 21)])
def test_a_column_of_fees_is_asked_about_however_they_are_noted_and_wherever_one_is_missing(
    cell: str, values: int
) -> None:
    rows = [f"m{place}@example.org;{cell.format(1 + place % 20)}" for place in range(1000)]
    unasked, chosen = check("\n".join(["Email;Fee paid", *rows, f"{A};"]), {"columns": {2: "eligible"}})
    assert (unasked["isSettled"], len(chosen["values"])) == (False, values)


def test_an_earlier_result_changes_nothing_but_the_time() -> None:
    generated = [vars(generated_list(seed)) for seed in range(20)]
    assert node.evaluate(f"""
        import {{ deepStrictEqual }} from "node:assert";
        import {{ checkList }} from "./web/lists/checking/check.mjs";
        const setting = {{ groups: [], needsAddresses: true }};
        let result;
        for (const {{ text, choices }} of {json.dumps(generated)}) {{
          for (const columns of [choices.columns, {{ 1: "name", 2: "number", 3: "email" }}, {{}}]) {{
            result = checkList(text, {{ ...choices, columns }}, setting, result?.stages);
            deepStrictEqual(result.outcomes, checkList(text, {{ ...choices, columns }}, setting).outcomes);
          }}
        }}
        console.log(true);
    """) == [True]


@pytest.mark.parametrize(
    ("second", "cause"), [("Mia Lee", "sameAddress"), ("Lee Max", "sameName"), ("Max Lee", "repeated")]
)
def test_an_unticked_row_stays_out_when_the_row_that_it_repeated_is_unticked_too(second, cause):
    text = f"Name,Email\nMax Lee,{A}\n{second},{A}\nBo Holt,{B}"
    _, result = check(text, {"ticks": {cause: {"3": False}, "plain": {"2": False}}})
    assert kinds(result) == ["out", "out", "voter"]
