"""A named vote's part in common requests."""

from ....http.actions.scheme import SchemeActions
from .opening import prepare_named_vote


class OpenActions(SchemeActions):
    prepare_keys = staticmethod(prepare_named_vote)


SCHEME = OpenActions()
