"""All commands, and how one is read. As in `events.py`, a new one needs no line here."""

# ruff: noqa: F401
# mypy: implicit-reexport

from functools import reduce
from operator import or_

import msgspec

from . import events  # It loads every topic.
from .election.accounts import ChangePassword, GrantRole, RegisterUser, WithdrawRole
from .election.adjournment import AdjournMeeting
from .election.agenda import WriteAgenda
from .election.annulment import AbandonCount, AnnulVote
from .election.attachments import RemoveAttachment, StoreAttachment
from .election.branding import Branding, SetBranding
from .election.closing import CancelElection, CloseElection
from .election.committee import Appoint, HandOver
from .election.corrections import MoveDeadline, ShowNotice, StartEarly, TakeOpeningBack
from .election.count import AttestCount, PublishTally
from .election.count_gate import AllowCount
from .election.drafts import AmendElection, DeleteDraft, DraftElection
from .election.earlier import AttestTally
from .election.erasing import EraseUser, Kept, KeptRoll, Part
from .election.exclusions import ChangeExclusion
from .election.giving_up import GiveUp
from .election.guests import MarkGuest
from .election.instructions import DirectContests, DirectProxy, InstructHolder
from .election.lost_code_file import DeclareCodeFileLost
from .election.mail import ClaimMail, MailAgain, MailFailedAgain, MailOutcome, OrderMail, RecordBounce, ReportMail
from .election.meetings import AddVote, BeginMeeting, CallMeeting, EndMeeting, MarkAttendance, OrderAgenda
from .election.merging import MergeClasses
from .election.messages import Command, Number, Text, Weight, content_key, encode_command, natural_key
from .election.named_holder import AgreeToHold, NameHolder, ReleaseHolder
from .election.nodes import PublishPages
from .election.opening import OpenElection, StartElection
from .election.paper import ConfirmPaperBallots, EnterPaperBallots, TickPaperVoters
from .election.pausing import CancelPaused, PauseElection, ResumeElection
from .election.proxies import GiveProxy, ProxySettings, TakeProxyBack
from .election.reminders import PlanReminders, SendPlannedReminder
from .election.removal_reasons import ExplainRemoval
from .election.replacements import CopyCorrections
from .election.retention import AskErasure, KeepRecords
from .election.retraction import RetractAttendance
from .election.roll import AddVoters, ChangeVoter, ListRoll, NewVoter
from .election.roll_edits import EditRoll, VoterEdit
from .election.rulings import MakeRuling, RuleOnUnopposed, TakeRulingBack, TakeUnopposedRulingBack
from .election.second_step import DisableSecondStep, EnableSecondStep, RenewRecoveryCodes, UseRecoveryCode
from .election.show_of_hands import OpenByHand, TickBatch
from .election.sittings import CallSitting
from .election.tellers import AppointTeller
from .election.trustees import InviteTrustee, WithdrawTrustee
from .election.unopposed import DeclareUnopposed, DropUnopposed
from .election.vote_opening import CallRoll, OpenMeetingVote
from .election.voting_codes import GiveCodes
from .election.withdrawals import WithdrawCandidate

globals().update({kind.__name__: kind for kind in Command.__subclasses__()})

_decoder = msgspec.msgpack.Decoder(reduce(or_, Command.__subclasses__()))


class CommandError(ValueError):
    """The bytes are not a command."""


def decode_command(data: bytes) -> Command:
    """Reads a command. Raises CommandError."""
    try:
        command: Command = _decoder.decode(data)
        return command
    except (msgspec.MsgspecError, UnicodeDecodeError) as error:
        raise CommandError(f"not a command: {error}") from error
