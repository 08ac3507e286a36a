"""Candidates who are elected without a vote. The definition names them, so they are signed with the ballot."""

from typing import Annotated

import msgspec

from ..descriptions import doc


class Unopposed(msgspec.Struct, frozen=True, forbid_unknown_fields=True):
    """People who take a position because nobody stood against them."""

    position: Annotated[str, doc("The name of the office or body.")]
    names: list[str]


class Vacancy(msgspec.Struct, frozen=True, forbid_unknown_fields=True):
    """Seats for which nobody stood.

    The draft states it, and not the definition, so that earlier voters' programs can still read that.
    """

    position: Annotated[str, doc("The name of the office or body.")]
    seats: Annotated[int, msgspec.Meta(ge=1, le=200), doc("How many are vacant.")]
    unopposed: Annotated[
        int | msgspec.UnsetType, doc("How many other seats of the position were won without a vote.")
    ] = msgspec.UNSET
    seat_names: Annotated[
        list[str] | msgspec.UnsetType,
        doc("The names of the seats won without a vote, and then those of the vacant ones."),
    ] = msgspec.UNSET


class _Draft(msgspec.Struct):
    vacancies: list[Vacancy] = []


def vacancies_in(draft: bytes | None) -> list[Vacancy]:
    """Those that an opened draft states. No rule has checked them, so a malformed list states none."""
    try:
        return msgspec.json.decode(draft, type=_Draft).vacancies if draft and b'"vacancies":' in draft else []
    except msgspec.DecodeError, UnicodeDecodeError, RecursionError:
        return []
