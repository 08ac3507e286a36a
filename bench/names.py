"""Names for made-up members."""

import random

FIRST_NAMES = ("Ada", "Björn", "Chidi", "Dolores", "Émile", "Fatima", "Grace", "Hiro", "Ingrid", "José", "Kwame")
SYLLABLES = [consonant + vowel for consonant in "bdfghklmnprstvz" for vowel in "aeiouü"]


def name_of(number: int) -> tuple[str, str]:
    """A first name and a last name. They all differ, because the product caches what it derives from a name."""
    base = len(SYLLABLES)
    scattered = number * 7_368_787 % base**4
    last = "".join(SYLLABLES[scattered // base**place % base] for place in range(4))
    return FIRST_NAMES[number % len(FIRST_NAMES)], last.title()


def common_name_of(number: int) -> str:
    """As in Vietnam: one of 14 surnames, of which 38 % have the first, 12 middle names and 36 given names."""
    chance = random.Random(number)
    surname = 0 if chance.random() < 0.38 else chance.randrange(1, 14)
    return " ".join(name_of(word)[1] for word in (surname, chance.randrange(100, 112), chance.randrange(200, 236)))
