"""Generates drafts, lists of voters and ballot files, by combining the ways in which people write each of their parts.

Many are wrong or unclear. That does no harm, because only the readings of two versions are compared.
"""

import csv
import io
from random import Random

PEOPLE = ["Ada Berg", "Mei Wu", "Ilka Moor", "Jan de Vries", "Zoë O'Neil", "Bo", "Can Yılmaz", "李明"]  # noqa: RUF001
ORDINALS = [
    "1 2 3",
    "1st 2nd 3rd",
    "1. 2. 3.",
    "First Second Third",
    "Erste Zweite Dritte",
    "Premier Deuxième Troisième",
]
RANK_WORDS = ["choice", "Rank", "preference", "Priority", "Wahl", "choix", "Opción", "Question", "Seat", ""]
COLUMNS = {
    "weight": (["Votes", "Shares", "Stimmen"], ["1", "2", "10", "1.5", "0,25", ""]),
    "group": (["Group", "Section"], ["Rowing", "rowing", "Sailing", ""]),
    "eligible": (
        ["Status", "Fee paid", "Eligible to vote", "Non-voting"],
        ["yes", "no", "x", "active", "Active", "lapsed", "paid", "2027-01-04", ""],
    ),
}
REQUIRED_NAME = "Name [Required]"
BALLOT_NUMBER = "Ballot no."


def spelling(random, name):
    words = name.split()
    return random.choice([name, name.upper(), name.replace("a", "á"), ", ".join(reversed(words)), f"Dr {words[-1]}"])


def office(random):
    """Returns a draft and a change of it, as from a file that somebody edits."""
    method = random.choice(["plurality", "approval", "irv", "stv", "schulze"])
    rule = random.choice(["at_least", "at_least", "at_most", "none_of_these", "default_option", None])
    names = random.sample(PEOPLE, random.randint(3, 5))
    ids = {name: f"k{number}" for number, name in enumerate(names, 1)}
    subject = random.choice(names)

    def version(names):
        has_ids = random.random() < 0.3
        place = names.index(subject) if subject in names and random.random() < 0.7 else random.randrange(len(names))
        key = ids[subject] if has_ids else f"k{place + 1}"
        rules = {"seats": 2} if method in ("approval", "stv") else {}
        if rule in ("at_least", "at_most"):
            rules["limits"] = [{"name": "Youth", "candidates": [key], rule: int(rule == "at_least")}]
        elif rule:
            rules[rule] = key
        candidates = [{"name": name} | ({"id": ids[name]} if has_ids and name in ids else {}) for name in names]
        return {"contests": [{"text": "Board", "method": method, "candidates": candidates, "rules": rules}]}

    edits = [
        names,
        random.sample(names, len(names)),
        sorted(names),
        [*names, "Pia Lund"],
        ["Pia Lund", *names[1:]],
        names[1:],
        [spelling(random, name) for name in names],
    ]
    return [version(names), version(random.choice(edits))]


def motion(random):
    """Returns a draft with a Yes/No question, which may elect somebody."""
    name = random.choice(PEOPLE)
    subject = random.choice([spelling(random, name), "our chair"])
    contest = {
        "text": f"Do you confirm {subject}?",
        "full_text": random.choice(["", "", f"The board proposes {name}."]),
        "method": "motion",
        "candidates": [{"name": answer} for answer in ["Yes", "No", "Abstain"][: random.randint(2, 3)]],
        "nominee": random.choice([name, name, ""]),
        "rules": random.choice([{}, {"needs": ">=2/3"}, {"needs": ">1/2"}, {"quorum": 1}]),
    }
    return [{"title": random.choice(["Vote", name]), "contests": [contest]}]


def table(random, rows):
    text = io.StringIO()
    csv.writer(text, delimiter=random.choice(",;\t"), lineterminator=random.choice(["\n", "\r\n"])).writerows(rows)
    return random.choice(["", "\ufeff"]) + text.getvalue()


def voter_list(random):
    names = random.sample(PEOPLE, random.randint(2, 5))
    addresses = [f"member{random.randrange(20)}@example.org" for _ in names]
    columns = [[random.choice(["Email", "E-Mail-Adresse", "Courriel"]), *addresses], ["Name", *names]]
    query = {}
    for role in random.sample(list(COLUMNS), random.randint(0, 3)):
        headings, values = COLUMNS[role]
        heading = random.choice(headings)
        columns.append([heading, *random.choices(random.sample(values, random.randint(1, 3)), k=len(names))])
        if random.random() < 0.6:
            query[role] = heading
    random.shuffle(columns)
    text = table(random, zip(*columns, strict=True))
    return {"text": text.replace("Name", REQUIRED_NAME) if random.random() < 0.05 else text, "query": query}


def ballot_file(random):
    names = random.sample(PEOPLE, 3)
    rankings = [random.sample(names, random.randint(1, 3)) for _ in range(5)]
    layout = random.choice(["ranks", "ranks", "ranks", "grid", "cell"])
    if layout == "ranks":
        pattern = random.choice(["{word} {number}", "{number} {word}", "Chair? [{number} {word}]"])
        word = random.choice(RANK_WORDS)
        headings = [pattern.format(word=word, number=number).strip() for number in random.choice(ORDINALS).split()]
        headings[0] += random.choice(["", "", "", " (required)"])
        rows = [[*ranking, "", ""][:3] for ranking in rankings]
    elif layout == "grid":
        mark = random.choice(["", "", "x", "yes", "✔"])
        headings = names
        rows = [[mark or ranking.index(name) + 1 if name in ranking else "" for name in names] for ranking in rankings]
    else:
        separator = random.choice([";", "; ", " > "])
        headings = ["Ranking"]
        rows = [[separator.join(ranking)] for ranking in rankings]
    # No two sets of lines have the same sum, so the lot seldom decides.
    lines = [["count", *headings], *([32 + 2**number, *row] for number, row in enumerate(rows))]
    return {"text": table(random, lines), "method": random.choice(["irv", "schulze", "approval", "plurality"])}


def numbered_grid(random):
    """Returns ballots with points, which may have a column of their numbers."""
    lines = [[BALLOT_NUMBER, *random.sample(PEOPLE, 3)]]
    lines += [[number, *random.choices(range(4), k=3)] for number in range(1, 6)]
    first_column = random.randrange(2)
    text = table(random, [line[first_column:] for line in lines])
    return {"text": text, "method": random.choice(["score", "star"])}


GENERATORS = {"office": office, "motion": motion, "list": voter_list, "ballots": ballot_file, "grid": numbered_grid}


def generate(seed, count):
    """Returns so many inputs of each kind. A higher count only adds to them."""
    return {
        kind: [generator(Random(f"{kind} {seed} {number}")) for number in range(count)]
        for kind, generator in GENERATORS.items()
    }
