"""What the heading of a column means, in several languages.

>>> means("E-Mail-Adresse", "email"), means("No. of flats", "amount"), means("Member no.", "no amount")
(True, True, True)
"""

import re
import unicodedata
from functools import lru_cache

from .words import ASIDES, PART, WHOLE

LONGEST_HEADING = 60

_WHOLE = {meaning: re.compile(words) for meaning, words in WHOLE.items()}
_PART = {meaning: re.compile(words) for meaning, words in PART.items()}


@lru_cache(4096)
def means(heading: str, meaning: str, *, literally: bool = False) -> bool:
    """`meaning` is a key of `WHOLE` or `PART`. An aside such as "(read only)" is ignored, unless read `literally`."""
    text = unicodedata.normalize("NFKC", heading[:LONGEST_HEADING]).lower()
    words = re.findall(r"[^\W_]+", text if literally else re.sub(ASIDES["heading"], " ", text))
    if meaning in _WHOLE:
        return bool(_WHOLE[meaning].fullmatch("".join(words)))
    return bool(_PART[meaning].search(f" {' '.join(words)} "))
