"""The review states every setting that can change an outcome. A new setting fails here until it has a sentence."""

import json

from ballot.http.reference.rule_types import rule_types
from ballot.voting.definitions.question import Question
from ballot.voting.drafts.requests import DraftBody
from tests.support.page_modules import run_in_page

LIMIT = {"name": "Youth", "candidates": ["Ada"], "at_least": 1}
RULES = [
    ("approval", {}, {"seats": 2, "limits": [LIMIT], "replacement": "recount", "reserves": 2, "none_of_these": 2}),
    ("approval", {"seats": 2}, {"terms": ["1", "2"], "seat_names": ["Chair", "Deputy"], "things": True}),
    ("approval", {"limits": [LIMIT]}, {"limits": [LIMIT | {"unfilled": "release"}]}),
    ("irv", {}, {"max_skipped_ranks": 0, "overvote_skips": True, "repeat_exhausts": True}),
    ("irv", {}, {"batch_elimination": True, "drop_in_round_1": 0, "ties": "open"}),
    ("stv", {"none_of_these": 2}, {"none_of_these_eliminated": True, "quota_required": True}),
    ("schulze", {}, {"unranked": "no_opinion", "default_option": "Cy", "ratios": {"Bo": 3}, "option_quorum": 5}),
    ("score", {}, {"max_score": 5}),
    ("borda", {}, {"points": [5, 2, 1]}),
    ("open_list", {}, {"per_candidate": 2, "formula": "dhondt", "exhausted": "vacant", "threshold": ">=1/20"}),
    ("open_list", {}, {"larger_first": True, "list_votes": True}),
    ("plurality", {"needs": ">1/2"}, {"of": "roll", "further_rounds": [{"field": "all"}]}),
    ("motion", {}, {"needs": ">=2/3", "count_by": "heads", "min_yes": 5, "conditions": [{"needs": 7}]}),
    ("motion", {}, {"quorum": "1/4", "abstention_ceiling": ">1/2"}),
    ("motion", {"quorum": "1/4"}, {"quorum_by": "weight", "quorum_of": "members"}),
    ("motion", {"abstention_ceiling": ">1/2"}, {"abstentions_of": "roll"}),
]
"""A method, the rules to begin with, and changes of which each must alter the review."""
QUESTION_FIELDS = {
    "method": "irv",
    "max_choices": 2,
    "grades": ["Good", "Poor"],
    "write_ins": 1,
    "declared": ["Di"],
    "groups": ["North"],
}
ELECTION_FIELDS = {"paper": True, "proxies": 2}
OTHER_SETTINGS = {
    "shown as the ballot": "title description questions contests text full_text options about rules lists",
    "stated by other parts of the review": "one_office opens_at closes_at time_zone audience scheme k way late_voters "
    "exposed_voters",
    "only for a meeting, whose desk states it": "needs_quorum",
    "set by the server, to do what the stated majority says": "half_suffices",
    "without effect on a count": "language organised_by contact personal_links organiser_key claims_s epochs call "
    "count_waits counts_at shuffle",
}
GROUPS = [{"name": "North", "voters": 20, "weight": 62}, {"name": "South", "voters": 10, "weight": 10}]


def question(method, rules):
    return {"method": method, "options": ["Ada", "Bo", "Cy"], "max_choices": 3, "rules": rules}


def reviews(settings):
    """Returns the review's words for each item, which has the fields of a question and of its election."""
    script = f"""const {{ announcedRules }} = await import("./web/manage/review/announced-rules.mjs");
        const {{ electorateSentences }} = await import("./web/manage/review/electorate.mjs");
        const electorate = {{ groups: {json.dumps(GROUPS)} }};
        for (const fields of {json.dumps(settings)})
          answer([announcedRules(fields, false, electorate), electorateSentences(fields, electorate)].join());"""
    return run_in_page(script, "review", "contests", "election")


def test_every_setting_is_accounted_for():
    settings = {name for struct in (rule_types()["Question"], Question, DraftBody) for name in struct.__struct_fields__}
    rules = {rule for _, _, changes in RULES for rule in changes}
    assert settings == {*rules, *QUESTION_FIELDS, *ELECTION_FIELDS, *" ".join(OTHER_SETTINGS.values()).split()}


def test_each_setting_changes_the_words():
    plain = question("approval", {})
    pairs = [(plain, plain | {name: value}) for name, value in (QUESTION_FIELDS | ELECTION_FIELDS).items()]
    pairs.append((question("irv", {}), question("irv", {}) | {"max_choices": 2}))
    for method, rules, changes in RULES:
        pairs += [(question(method, rules), question(method, rules | {rule: changes[rule]})) for rule in changes]
    texts = reviews([settings for pair in pairs for settings in pair])
    assert [
        pair[1] for pair, before, after in zip(pairs, texts[::2], texts[1::2], strict=True) if before == after
    ] == []
    assert not any("review." in text or "undefined" in text for text in texts)


def test_weights_quorums_and_the_runoff_are_spelled_out():
    cases = {
        "That is 8 of 30.": question("motion", {"quorum": "1/4"}),
        "That is 6 of 10.": question("motion", {"quorum": ">1/2"}) | {"groups": ["South"]},
        "That is 18 of 72.": question("motion", {"quorum": "1/4", "quorum_by": "weight"}),
        "for each open seat. A": question("plurality", {"conditions": [{"needs": ">1/2"}]}),
        "72 in all": question("motion", {}),
        "If another round is needed: Only the best stand": question("plurality", {"needs": ">1/2"}),
    }
    for sentence, text in zip(cases, reviews(list(cases.values())), strict=True):
        assert sentence in text


def test_a_runoff_is_not_said_to_go_to_the_most_votes_while_conditions_still_hold():
    script = """const { seatSentences } = await import("./web/ui/rules.mjs");
        const { t } = await import("./web/ui/i18n.mjs");
        for (const majority of [{ needs: ">1/2" }, { conditions: [{ needs: ">1/2" }, { needs: 7 }] }]) {
          const rules = { ...majority, further_rounds: [{ field: "all" }] };
          answer(seatSentences({ method: "plurality", rules }).includes(t("rule.round.most")));
        }"""
    assert run_in_page(script, "review") == [True, False]
