"""A share of the votes in per cent, as every output shows it."""

from decimal import Decimal


def percent(votes: int | str, whole: int) -> float | None:
    """To one decimal, a half upward; but 0 only for nothing, and 100 only for all.

    >>> percent(1, 16), percent(9999, 10000), percent(1, 10000), percent(0, 0)
    (6.3, 99.9, 0.1, None)
    """
    if not whole:
        return None
    part, divisor = Decimal(votes).as_integer_ratio()
    whole *= divisor
    tenths = (2000 * part + whole) // (2 * whole)
    return (min(max(tenths, 1), 999) if 0 < part < whole else tenths) / 10
