"""All events. Importing this loads every topic in `election/` and every ballot scheme, which declare them.

The names that are imported here are only shortcuts for typed code. A new event needs no line.

>>> MailOrdered(election=bytes(16), kind="reminder", round=2).encode().endswith(b"round\\x02")
True
"""

# ruff: noqa: F401
# mypy: implicit-reexport

from importlib import import_module
from pkgutil import iter_modules

from . import election, history
from .election.accounts import PasswordChanged, RoleGranted, RoleWithdrawn, UserRegistered
from .election.addresses import ListedAddress, PrivateAddress, PrivateAddresses
from .election.agenda import AgendaWritten
from .election.annulment import VoteAnnulled
from .election.attachments import AttachmentStored
from .election.closing import ElectionCancelled, ElectionClosed
from .election.committee import CommitteeChanged, ElectionHandedOver
from .election.corrections import DeadlineMoved, ElectionStartedEarly, NoticeShown, OpeningTakenBack
from .election.count import CountAttested, TallyPublished
from .election.count_gate import CountAllowed
from .election.drafts import ElectionAmended, ElectionDrafted
from .election.earlier import IdentityKeyEnrolled, TallyAttested, VotersKept
from .election.erasing import AddressesKept, PrivateErased, person_erased
from .election.exclusions import ExclusionChanged
from .election.giving_up import ElectionGivenUp
from .election.guests import GuestMarked
from .election.instructions import ContestsDirected, HolderInstructed, ProxyDirected
from .election.lost_code_file import CodeFileLost
from .election.mail import MailBounced, MailClaimed, MailOrdered, MailReported
from .election.meetings import AgendaOrdered, AttendanceChanged, MeetingBegan, MeetingCalled, MeetingEnded, VoteAdded
from .election.messages import KINDS, Cause, Event, EventError, PrivatePart, UnknownKind, read_event, read_private
from .election.retraction import AttendanceRetracted
from .election.second_step import RecoveryCodesRenewed, RecoveryCodeUsed, SecondStepDisabled, SecondStepEnabled

from .election.messages import Count, Epoch, Hash, Id, Name, Node, Prime, Rsa2048, Rsa3072, Weight  # isort: skip
from .election.nodes import ClockSetBack, MembersAnnounced, MembersChanged, PagesPublished, TermOpened
from .election.opening import ElectionOpened, ElectionStarted, RollFrozen
from .election.paper import PaperBallotsConfirmed, PaperBallotsEntered, PaperVotersTicked, PaperVotersUnticked
from .election.pausing import ElectionPaused, ElectionResumed
from .election.proxies import ProxyGiven, ProxyTakenBack
from .election.reminders import RemindersPlanned
from .election.removal_reasons import RemovalExplained
from .election.retention import ErasureAsked, RecordsKept
from .election.roll import RollListed, VoterChanged, VotersAdded
from .election.roll_call import RollCalled
from .election.topic import FINDINGS, REFUSALS
from .election.trustees import TrusteeInvited, TrusteeWithdrawn
from .election.voting_codes import CodesGiven
from .election.withdrawals import CandidateReinstated, CandidateWithdrawn
from .scheme import schemes

for _topic in iter_modules(election.__path__):
    import_module(f"{election.__name__}.{_topic.name}")
schemes()
globals().update({kind.__name__: kind for kind in KINDS.values()})

CORRECTIONS = {event.correction.kind: event.correction.words for event in KINDS.values() if event.correction}
"""Every kind of correction, in words."""
CORRECTIONS |= history.KINDS

if _undeclared := {event.when.finding for event in KINDS.values() if event.when} - {"", *FINDINGS}:
    raise ImportError(f"no topic declares the findings {sorted(_undeclared)}")
