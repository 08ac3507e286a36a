"""Answers by name: the marks that both clients must make of them, what both refuse, and where they differ."""

from ballot.voting.definitions.question import Question

RANKED = Question("Mayor?", "irv", ["Ada", "Bo, of Oslo", "+1"], 3, write_ins=1)
WRITE_IN = Question("Chair?", "approval", ["Ada", "Bo"], 2, write_ins=2, declared=["Kai Moser"])
SINGLE = Question("How many?", "plurality", ["2", "1"], 1)
SCORE = Question("Day?", "score", ["Mon", "Tue"], 2, {"max_score": 5})
GRADED = Question("Name?", "majority_judgement", ["Union", "League"], 2, grades=["Good", "Poor"])
HEAPED = Question("Board?", "cumulative", ["Ada", "Bo"], 3)
PARTIES = [{"name": "Harbour", "candidates": ["Ada"]}, {"name": "Hill", "candidates": ["Bo"]}]
LISTS = Question(
    "Council?", "closed_list", ["Ada", "Bo"], 1, {"lists": PARTIES, "formula": "dhondt", "exhausted": "vacant"}
)
YOUTH = Question("Speaker?", "plurality", ["Ada", "Bo"], 1, groups=["Youth"])

MARKS = [
    (SINGLE, "1", [1]),
    (RANKED, ["Bo, of Oslo", "+Jane  DOE", "+1"], [1, "jane doe", 2]),
    (SCORE, {"Tue": 0}, [-1, 0]),
    (SCORE, [], []),
    (GRADED, {"League": "Good", "Union": "Poor"}, [1, 0]),
    (HEAPED, {"Bo": 2, "Ada": 1}, [0, 1, 1]),
    (HEAPED, ["Bo", "Ada", "Bo"], [0, 1, 1]),
    (LISTS, "Hill", [3]),
    (YOUTH, [], []),
    (SINGLE, ["1"], [1]),
    (RANKED, "+ADA", [0]),
    (RANKED, "+Jane Doe", ["jane doe"]),
    (WRITE_IN, ["Ada", "+Kai Moser"], [0, "kai moser"]),
    (WRITE_IN, ["+1"], ["1"]),
]

# Each has a part of Python's reason.
REFUSALS = [
    *((RANKED, answer, "a list of names") for answer in (0, None, {"Ada": 1})),
    *((RANKED, answer, "is none of 'Ada'") for answer in ("ada", "Adda", "1", "", ["1"], ["Ada", " 2"], ["00"])),
    *((SCORE, {"Mon": points}, "whole number") for points in (-1, True, 1.5, "1")),
    *((SCORE, answer, "such as {'Mon': 1}") for answer in ("Mon", ["Mon", "Tue"])),
    *((SINGLE, answer, "a list of names") for answer in (1, [7], [0.5], {"1": 1})),
    (RANKED, ["Ada", "Ada"], "twice"),
    (RANKED, ["Ada", "+ada"], "twice"),
    (RANKED, "+", "name"),
    (WRITE_IN, ["Ada", "Ada"], "twice"),
    (WRITE_IN, ["+Jo", "+JO"], "twice"),
    (SINGLE, ["1", "2"], "at most 1"),
    (SINGLE, ["Pear"], "is none of '2'"),
    (SINGLE, "+1", "cannot add a name"),
    (SCORE, {"Mon": 6}, "not allowed"),
    (SCORE, {"Wed": 1}, "none of 'Mon'"),
    (GRADED, {"Union": 0}, "none of 'Good'"),
    (GRADED, {"Union": "Fair"}, "none of 'Good'"),
    (HEAPED, {"Ada": 10**12}, "at most 3"),
    (LISTS, "Ada", "none of 'Harbour'"),
]

# Python refuses these. JavaScript also takes numbers, and unknown text within a list.
ONLY_JAVASCRIPT = [
    *((question, marks, marks) for question, _, marks in MARKS if any(isinstance(mark, int) for mark in marks)),
    (RANKED, [0, -1, 0], [0, -1, 0]),
    (RANKED, ["Ada", "Jane Doe"], [0, "Jane Doe"]),
    (RANKED, ["1984"], ["1984"]),
    (WRITE_IN, ["ADA", "Kai  Moser"], [0, "kai moser"]),
]
