"""Random rules for a first round, random changes to those of a further one, and whether its ballot kept its word."""

LABELS = ["2 years", "1 year"]
IGNORED_CHANGES = {
    *("round_kind", "round_seats", "round_terms", "round_about_terms", "round_limit"),
    *("round_adds_one_office", "round_drops_one_office", "round_order", "round_joins_people"),
}
"""The causes with which a round is refused because its decision would not follow its ballot."""


def board_rules(rng, ids):
    """For two seats."""
    rules = {"seats": 2}
    if rng.random() < 0.6:
        rules[rng.choice(["terms", "seat_names"])] = LABELS
    if rng.random() < 0.6:
        cap = {"name": "Acme", "candidates": rng.sample(ids, 2), "at_most": 1}
        reserved = {"name": "Students", "candidates": rng.sample(ids, 2), "at_least": 1}
        rules["limits"] = rng.choice([[cap], [reserved], [cap, reserved]])
    return rules


def changed_rules(rng, contest):
    """Some of these changes would take effect, and the others would be ignored."""
    rules = contest.get("rules", {})
    ids = [candidate["id"] for candidate in contest["candidates"]]
    seats = rules.get("seats", 1)
    unlabelled = {"terms": None, "seat_names": None}
    labels = {rule: LABELS[: 3 - seats] for rule in unlabelled if rule in rules}
    changes = [
        {"ties": rng.choice(["open", "decide"])},
        {"things": None if rules.get("things") else True},
        {"seats": 3 - seats} | labels,
        unlabelled | {rng.choice(list(unlabelled)): rng.choice([None, rng.sample(LABELS, seats)])},
    ]
    limits = rules.get("limits", [])
    if not any(limit["name"] == "Ajax" for limit in limits):
        changes.append({"limits": [*limits, {"name": "Ajax", "candidates": ids[:2], "at_most": 1}]})
    for at, limit in enumerate(limits):
        others = limits[:at] + limits[at + 1 :]
        members = rng.sample(ids, rng.randint(1, len(ids)))
        bound = {"at_most": 2} if "at_most" in limit else {"at_least": 0}
        changes += [
            {"limits": [*others, *own] or None} for own in ([], [limit | bound], [limit | {"candidates": members}])
        ]
    return {rule: value for rule, value in (rules | rng.choice(changes)).items() if value is not None}


def check_as_stated(question, before, after, ranking):
    """`before` is the decision at the opening. All voters put the `ranking` first, and marked nobody else."""
    rules = question["rules"]
    terms = {seat["name"]: seat["term"] for seat in after["seats"]}
    seated = [seat["name"] for seat in after["seats"] if seat["round"] == len(after["rounds"])]
    assert len(seated) <= rules.get("seats", 1), f"it elects more than it says: {after}"
    if not before["open_seats"] or seated[:1] == ranking[:1]:
        label = rules.get("terms", rules.get("seat_names", [None]))[0]
        assert terms[ranking[0]] == label, f"another term than {label}: {after}"
        assert not label or ("seat_names" in rules) == bool(after["seat_names"])
    limits = {limit["name"]: limit for limit in rules.get("limits", [])}
    for limit in limits.values():
        members = set(seated).intersection(limit["candidates"])
        assert len(members) <= limit.get("at_most", len(members)), f"{limit} is exceeded: {after}"
    for loser in after["passed_over"]:
        if loser["name"] in ranking and loser["reason"] == "limit":
            assert loser["name"] in limits[loser["detail"]]["candidates"], f"an unstated limit decides: {after}"
        elif loser["name"] in ranking and loser["reason"] == "reserved" and not after["open_seats"]:
            assert any(limit.get("at_least") for limit in limits.values()), f"an unstated limit decides: {after}"
