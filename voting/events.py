"""The index of all events. Each stands in its topic, in `election/` or in the folder of its ballot scheme.

>>> MailOrdered(election=bytes(16), kind="reminder", round=2).encode().endswith(b"round\\x02")
True
"""

# ruff: noqa: F401
# mypy: implicit-reexport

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
from .election.instructions import HolderInstructed
from .election.lost_code_file import CodeFileLost
from .election.mail import MailBounced, MailClaimed, MailOrdered, MailReported
from .election.meetings import AgendaOrdered, AttendanceChanged, MeetingBegan, MeetingCalled, MeetingEnded, VoteAdded
from .election.messages import KINDS, Event, EventError, PrivatePart, UnknownKind, read_event, read_private
from .election.retraction import AttendanceRetracted

from .election.messages import Count, Epoch, Hash, Id, Name, Node, P, Prime, Rsa2048, Rsa3072, Weight  # isort: skip
from .election.nodes import ClockSetBack, MembersAnnounced, MembersChanged, PagesPublished, TermOpened
from .election.opening import ElectionOpened, ElectionStarted, RollFrozen
from .election.paper import PaperBallotsConfirmed, PaperBallotsEntered, PaperVotersTicked, PaperVotersUnticked
from .election.proxies import ProxyGiven, ProxyTakenBack
from .election.reminders import RemindersPlanned
from .election.retention import ErasureAsked, RecordsKept
from .election.roll import RollListed, VoterChanged, VotersAdded
from .election.roll_call import RollCalled
from .election.trustees import TrusteeInvited, TrusteeWithdrawn
from .election.voting_codes import CodesGiven
from .election.withdrawals import CandidateReinstated, CandidateWithdrawn
from .scheme import schemes

# These modules have no events of their own, and add to the book for those above.
from .election import acts, branding, history, listing, ordering  # isort: skip

schemes()  # Their events are here at run time too. Typed code imports one from its topic.
globals().update({kind.__name__: kind for kind in KINDS.values()})
