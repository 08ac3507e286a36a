"""Lets a draft's ballot scheme follow its trustees, unless the organiser has stated one."""

from msgspec import UNSET
from msgspec.structs import replace

from ..scheme import TRUSTEE_SCHEME, named_scheme
from .draft import ElectionDraft


def with_first_trustee(draft: ElectionDraft, *, is_meeting: bool) -> ElectionDraft:
    """Switches to the mix-net. A meeting of named votes gets it for its secret ones."""
    if draft.is_named and not is_meeting:
        return draft
    if draft.secret_scheme or (draft.own_scheme and not draft.is_named):
        return draft
    return replace(draft, scheme=TRUSTEE_SCHEME, named_votes=draft.is_named or UNSET, own_scheme=UNSET)


def without_trustees(draft: ElectionDraft) -> ElectionDraft:
    """Takes the mix-net away again, because it cannot do without trustees."""
    if draft.scheme != TRUSTEE_SCHEME or draft.own_scheme:
        return draft
    return replace(draft, scheme=named_scheme() if draft.named_votes else UNSET, named_votes=UNSET)
