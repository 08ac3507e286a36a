"""What an unpublished vote tells outsiders: enough to sign in and to check a receipt, and no text or figure."""

from datetime import datetime
from typing import Annotated

import msgspec

from ...projections.meetings.meetings import State
from ...voting.drafts.settings import CountWaits, SignInWay
from ...voting.election.count_gate import WaitReason
from ...voting.election.interruptions import AfterRestore
from ..plumbing.fields import CodeFileKey, DefinitionHash, EntryIndex, ProxyLimit, Replacement, WayFingerprint
from ..plumbing.parse import doc
from .election_status import OpenedScheme, StatusView
from .elections import StatusWord
from .meetings import MeetingStatus
from .nominations import CallView

_DATE_CHANGES = ("started_early", "deadline_moved", "back_to_draft")


class DateChange(msgspec.Struct, frozen=True):
    """A correction that changed when ballots are taken."""

    kind: Annotated[str, doc("`started_early`, `deadline_moved` or `back_to_draft`.")]
    index: EntryIndex


class ElectionSignIn(msgspec.Struct, frozen=True):
    """The fields of an election's status that contain no text."""

    status: StatusWord
    eid: DefinitionHash
    replaced_by: Replacement
    way: SignInWay
    organiser_key: CodeFileKey
    fingerprint: WayFingerprint
    proxies: ProxyLimit
    opens_at: datetime | None
    closes_at: datetime | None
    count_waits: CountWaits
    counts_at: Annotated[datetime | None, doc("A count that waits begins then; if null, when an organiser starts it.")]
    count_waits_for: WaitReason | None
    date_changes: Annotated[list[DateChange], doc("With these, a voter can check a receipt without a login.")]
    after_restore: AfterRestore | None = None
    scheme: OpenedScheme = None


class MeetingSignIn(msgspec.Struct, frozen=True):
    """How far a meeting is, and how its members sign in."""

    state: State
    way: SignInWay
    fingerprint: WayFingerprint
    opens_at: datetime | None
    adjourned_at: datetime | None


def election_sign_in(status: StatusView) -> ElectionSignIn:
    shared = {name: getattr(status, name) for name in ElectionSignIn.__struct_fields__ if name != "date_changes"}
    changes = [DateChange(change.kind, change.index) for change in status.corrections if change.kind in _DATE_CHANGES]
    return ElectionSignIn(**shared, date_changes=changes)


def meeting_sign_in(status: MeetingStatus) -> MeetingSignIn:
    return MeetingSignIn(status.state, status.way, status.fingerprint, status.opens_at, status.adjourned_at)


def call_for_outsiders(call: CallView) -> CallView:
    """The other fields are placeholders, which `version` 0 shows."""
    return CallView(
        status=call.status,
        period=call.period,
        way=call.way,
        fingerprint=call.fingerprint,
        replaced_by=call.replaced_by,
        concluded=call.concluded,
        title="",
        organised_by="",
        contact="",
        opens_at=None,
        closes_at=None,
        time_zone=None,
        positions=[],
        order=[],
        supporters=0,
        unopposed="elected",
        instructions="",
        version=0,
    )
