"""A ballot with three candidates for each method of electing, and an answer to it."""

from typing import Any

ANSWERS = {
    "plurality": [1],
    "approval": [0, 2],
    "irv": [2, 0],
    "stv": [2, 0],
    "meek": [2, 0],
    "borda": [2, 0],
    "schulze": [2, -1, 1],
    "majority_judgement": [0, -1, 1],
    "score": [0, -1, 5],
    "star": [0, -1, 5],
    "cumulative": [0, 0, 2],
    "closed_list": [4],
    "open_list": [0, 0, 2],
}
LISTS = [{"name": "Harbour", "candidates": ["Ida", "Jo"]}, {"name": "Town", "candidates": ["Kim"]}]


def ballot(method: str) -> dict[str, Any]:
    question = {
        "text": "Who is to join the board?",
        "method": method,
        "options": ["Ida", "Jo", "Kim"],
        "max_choices": 1 if method in ("plurality", "closed_list") else 3,
        "rules": {"lists": LISTS, "formula": "dhondt", "exhausted": "vacant"} if method.endswith("list") else {},
    }
    return question | ({"grades": ["Good", "Poor"]} if method == "majority_judgement" else {})
