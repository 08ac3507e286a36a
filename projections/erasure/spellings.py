"""Finds what the rolls said about one member at other times.

That a correction leads from one listing to another proves little. A list whose numbers have moved changes each member
into the next, and a free number is given to a newcomer. So a listing is the member's only if its details show it, and
if the two never stood on a roll together.
"""

from collections.abc import Iterable, Sequence
from itertools import product

from ...ledger.turns import take_turn
from ...lists.likeness import are_alike, first_name, name_key
from ...voting.contests.names import are_near, may_be_respelled
from ...voting.identity import are_different
from .listings import Listings, RollListing


async def with_spellings(listings: Listings, tags: Sequence[bytes]) -> list[RollListing]:
    """The listings with these tags, and the member's others. Each later tag was found by those before it."""
    own = await _step_by_step(listings, tags)
    while found := await _distant_spelling(listings, own):
        own = await _step_by_step(listings, [listing.tag for listing in (*own, found)])
    return own


async def _step_by_step(listings: Listings, tags: Sequence[bytes]) -> list[RollListing]:
    """Follows single corrections, and the same details to other numbers. Two namesakes who are one step apart have
    stood on the roll together, which those who are further apart may not have.
    """
    own = [listing for tag in dict.fromkeys(tags) for listing in await listings.with_tag(tag)]
    for listing in own:  # It grows meanwhile.
        await take_turn()
        for other in await listings.next_to(listing):
            if other not in own and await _is_own_correction(listings, own, other):
                own += await listings.with_tag(other.tag)
        for other in await listings.under_any_number(listing):
            if other not in own and await _is_own_entry(listings, own, listing, other):
                own += await listings.with_tag(other.tag)
    return own


async def _distant_spelling(listings: Listings, own: Sequence[RollListing]) -> RollListing | None:
    """One that no single step reaches, such as the earlier details that a copy has."""
    for listing in own:
        await take_turn()
        linked = await listings.linked_to(listing)
        for other in (*linked, *await listings.sharing_a_detail(listing)):
            if other in own:
                continue
            is_correction = other in linked and await _is_own_correction(listings, own, other)
            may_be_own = is_correction or await _is_own_entry(listings, own, listing, other)
            if may_be_own and not await are_two_people(listings, own, await _step_by_step(listings, [other.tag])):
                return other
    return None


async def _is_own_entry(
    listings: Listings, own: Sequence[RollListing], listing: RollListing, other: RollListing
) -> bool:
    """Whether `other` is the member's `listing`, entered again on the same roll."""
    if other.election != listing.election or not (_is_entered_again(listing, other) and _fits_the_names(own, other)):
        return False
    return not await are_two_people(listings, own, [other])


async def _is_own_correction(listings: Listings, own: Sequence[RollListing], other: RollListing) -> bool:
    """Corrections link `other` to the member's `own` listings.

    Details that may as well be a relative's or a stranger's count only if nothing else uses them.
    """
    is_bare_address = other.tag == other.mailbox
    if not is_bare_address and any(listing.name_and_mailbox == other.name_and_mailbox for listing in own):
        # Only the number was corrected.
        return not await _any_stood_together(listings, own, await listings.with_tag(other.tag))
    if not _fits_the_names(own, other) or await are_two_people(listings, own, [other]):
        return False
    if not is_bare_address and any(_is_recognised(listing, other) for listing in own):
        return True
    return any(_may_be_same(listing, other) for listing in own) and await _is_unused(listings, own, other)


async def _is_unused(listings: Listings, own: Sequence[RollListing], other: RollListing) -> bool:
    if not other.was_replaced or await listings.has_account(other.mailbox):
        return False
    return not any(listed.is_on_roll and listed not in own for listed in await listings.under_any_number(other))


def _is_recognised(one: RollListing, other: RollListing) -> bool:
    """Whether a correction between the two has kept the name, or the address and something of the name."""
    if not (one.name and other.name):
        return one.mailbox == other.mailbox or _addresses_are_alike(one, other)
    return _names_are_same(one, other) or (one.mailbox == other.mailbox and _may_be_same(one, other))


def _may_be_same(one: RollListing, other: RollListing) -> bool:
    """Whether `other` has no name, a name that is alike, or only another last name and an address that is alike."""
    has_other_last_name = _first_names_are_same(one, other) and _addresses_are_alike(one, other)
    return not other.name or _names_are_alike(one, other) or has_other_last_name


def _is_entered_again(one: RollListing, other: RollListing) -> bool:
    """Whether they are one member although no correction links them: she was removed and added again, which is also
    how version 0.2.0 recorded a correction, or a list has moved her to another number.
    """
    if (one.is_on_roll and other.is_on_roll) or other.tag == other.mailbox:
        return False
    has_same_number = bool(one.number_tag) and one.number_tag == other.number_tag
    was_moved = any(listing.was_replaced or listing.is_correction for listing in (one, other))
    if one.mailbox != other.mailbox:
        is_near = has_same_number or (was_moved and _addresses_are_alike(one, other))
        return is_near and _names_are_same(one, other)
    has_free_number = bool(one.mailbox) and not are_different(one.number, other.number)
    if not (one.name and other.name):
        return bool(one.mailbox) and (has_same_number or (was_moved and one.name == other.name))
    return (has_same_number or has_free_number or was_moved) and _is_recognised(one, other)


def _fits_the_names(own: Sequence[RollListing], other: RollListing) -> bool:
    """A listing without a name must not lead from one name to any other."""
    named = [listing for listing in own if listing.name]
    if not (named and other.name):
        return True
    return any(_names_are_alike(listing, other) or _first_names_are_same(listing, other) for listing in named)


def _names_are_same(one: RollListing, other: RollListing) -> bool:
    return bool(one.name and other.name) and (
        name_key(one.name) == name_key(other.name) or are_near(one.name, other.name)
    )


def _names_are_alike(one: RollListing, other: RollListing) -> bool:
    return bool(one.name and other.name) and (may_be_respelled(one.name, other.name) or are_alike(one.name, other.name))


def _first_names_are_same(one: RollListing, other: RollListing) -> bool:
    return first_name(one.name) == first_name(other.name) != ""


def _addresses_are_alike(one: RollListing, other: RollListing) -> bool:
    return bool(one.address and other.address) and may_be_respelled(one.address, other.address)


async def are_two_people(listings: Listings, own: Sequence[RollListing], others: Sequence[RollListing]) -> bool:
    """Whether some roll has had one of each at the same time, under whichever numbers."""
    these = {same for listing in own for same in await listings.under_any_number(listing)}
    those = {same for listing in others for same in await listings.under_any_number(listing)}
    return await _any_stood_together(listings, these, those)


async def _any_stood_together(listings: Listings, these: Iterable[RollListing], those: Iterable[RollListing]) -> bool:
    for one, other in product(these, those):
        first, second = (one, other) if one.added_at <= other.added_at else (other, one)
        if one.election == other.election and one.tag != other.tag and await _stood_together(listings, first, second):
            return True
    return False


async def _stood_together(listings: Listings, first: RollListing, second: RollListing) -> bool:
    """Whether both are on their roll now, or the `first` was when the `second` was added."""
    if first.is_on_roll and second.is_on_roll:
        return True
    if first.has_older_successor or second.has_older_successor:
        return False  # A copy has the earlier details on its roll for a moment.
    changes = await listings.changes_of(first)
    before = [change for change in changes if change.at < second.added_at]
    if before and before[-1].is_removal:
        return False
    removal = next((change for change in changes[len(before) :] if change.is_removal), None)
    if not (second.is_correction and removal and removal.correction):
        return True
    # While a list is being applied, a member may get her new number before she loses her old one. A long list takes
    # several commands, so the same details are never told apart in this way.
    has_same_details = first.name_and_mailbox == second.name_and_mailbox
    return not has_same_details and removal.correction != await listings.correction_that_added(second)
