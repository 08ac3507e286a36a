"""From when the leader writes labels (`voting/labels.py`): in a new log from its genesis, and else from `LabelsBegan`.

Pages of a release without labels cannot verify a labelled receipt. So after an upgrade the leader waits until no
election or meeting is under way (`projections/jobs/labelling.py`), unless an admin decides otherwise.
"""

from ...ledger.decision import Known
from ...ledger.format.entry import Entry
from .. import tables as t
from ..state import View, put
from .book import Changes, Decided, change, decision, happens
from .messages import Cause, Command, Event
from .nodes import MembersChanged
from .topic import Topic

TOPIC = Topic(findings={}, refusals={})


class BeginLabels(Command, frozen=True):
    since = 11


@TOPIC.event(Cause.NODE, None, correction=None, since=11)
class LabelsBegan(Event, frozen=True, kw_only=True):
    """Every later entry about an election or an account has labels."""


@decision(lambda cmd: [t.Labelling.place(t.IN_FORCE)])
def begin_labels(view: View, cmd: BeginLabels, now_us: int) -> Decided:
    labelling = view.get(t.Labelling, t.IN_FORCE)
    return Known(labelling.at) if labelling else happens(LabelsBegan())


@change
def labels_began(event: LabelsBegan | MembersChanged, entry: Entry) -> Changes:
    if isinstance(event, LabelsBegan) or (entry.kind == "Genesis" and entry.fields.get("labels") is True):
        yield put(t.Labelling, t.IN_FORCE)
