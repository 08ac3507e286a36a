"""The tables of the state, as the structs of their rows. Columns, keys and their types follow from the structs.

These are common to all ballot schemes. Each scheme has further ones in its own `tables.py`, and `TABLES` has them all.

`election` is the 16-byte id of a draft, and `eid` the hash of its definition. A column that ends in `_at` has the index
of an entry, one that ends in `_us` microseconds since 1970; both are 0 or None until it has happened. A new column
comes last, because the digest follows their order, and needs a file in `projections/migrations/`.
"""

from importlib import import_module

from .life_cycle import Status
from .scheme import DEFAULT_SCHEME, import_from_schemes
from .state import TABLES as TABLES
from .state import Scope, TableRow, table

IN_FORCE = "in force"
"""The key of the only row of `Members` and of `Pages`."""


@table("commands")
class Done(TableRow, frozen=True):
    """A command that was carried out, by its natural key."""

    is_read_by_rules = False

    command: bytes


@table("idempotency_keys", Scope.RULES)
class IdempotencyKey(TableRow, frozen=True):
    """See `election/idempotency.py`."""

    is_read_by_rules = False

    tag: bytes
    fingerprint: bytes = b""


# -- the cluster


@table("cluster_members", Scope.RULES)
class Members(TableRow, frozen=True):
    which: str
    listed: bytes = b""  # The payload of the newest entry with a list of members.
    offers: int = 0  # How many trustee's keys the nodes have offered so far.
    recovered_us: int = 0  # The newest recovery.
    recovered_at: int = 0


@table("forks")
class RecordedFork(TableRow, frozen=True):
    """See `election/forks.py`."""

    fork: bytes  # The hash of the first entry that was lost,
    lost_at: int = 0  # and its index.
    recorded_at: int = 0  # 0 if it was only acknowledged.
    recorded_us: int = 0
    acknowledged_at: int = 0

    @property
    def is_acknowledged(self) -> bool:
        return self.acknowledged_at > self.recorded_at


@table("labelling", Scope.RULES)
class Labelling(TableRow, frozen=True):
    """It is there once labels have begun."""

    which: str


@table("pages")
class Pages(TableRow, frozen=True):
    """The pages that the nodes serve."""

    which: str
    digest: bytes = b""  # The SHA-256 of their manifest.
    published_at: int = 0
    version: int = 0  # How many versions there were.


@table("branding", Scope.NODES)
class CurrentBranding(TableRow, frozen=True):
    """The organisation's name, colour and logo: see `election/branding.py`."""

    which: str
    name: str = ""
    colour: str = ""
    logo: bytes = b""


@table("known_keys", Scope.NODES)
class KnownKey(TableRow, frozen=True):
    """Every key that was ever used. It has one purpose and one owner, for ever."""

    key: bytes
    purpose: str = ""
    owner: bytes | None = None


# -- accounts


@table("users")
class User(TableRow, frozen=True):
    user_id: bytes
    identity_n: bytes = b""  # Only in earlier versions: the voter's own key,
    identity: bytes = b""  # and its hash.


@table("identity_keys")
class IdentityKey(TableRow, frozen=True):
    """Only in earlier versions: every key that a voter ever had."""

    user_id: bytes
    identity: bytes
    n: bytes = b""
    enrolled_at: int = 0


@table("accounts", Scope.NODES)
class Account(TableRow, frozen=True):
    tag: bytes  # The keyed hash of the address.
    user_id: bytes = b""
    address_at: int = 0  # The entry whose private part has the address,
    password_at: int = 0  # and the one with the hash of the password.
    second_step_at: int = 0  # The entry with the secret of the authenticator app,
    recovery_codes_at: int = 0  # and the one with the hashes of the recovery codes.
    used_recovery_codes: int = 0  # A bit for each of those.

    @property
    def private_parts(self) -> set[int]:
        """The entries that have its address and its present secrets."""
        return {self.address_at, self.password_at, self.second_step_at, self.recovery_codes_at} - {0}


@table("roles")
class Role(TableRow, frozen=True):
    user_id: bytes
    role: str
    withdrawn_at: int | None = None


@table("api_keys")
class ApiKey(TableRow, frozen=True):
    key: bytes
    user_id: bytes = b""
    name: str = ""
    access: str = ""  # Its scope: "read", "limited" or "manage".
    expires_us: int = 0
    digest: bytes = b""  # The SHA-256 of its secret.
    created_at: int = 0
    created_us: int = 0
    revoked_at: int = 0


@table("waiting_erasures", Scope.NODES)
class WaitingErasure(TableRow, frozen=True):
    """Somebody who is erased as soon as no election keeps its records any more."""

    person: bytes
    due_us: int = 0  # When the leader looks again.


@table("redacted_copies", Scope.NODES)
class RedactedCopy(TableRow, frozen=True):
    """The entry `stored_at` has what is left of the private part of entry `source`: see `election/redaction.py`."""

    stored_at: int
    source: int = 0
    election: bytes = b""


@table("redacted_notes", Scope.NODES)
class RedactedNotes(TableRow, frozen=True):
    """The latest redaction of an election's agenda or remarks, by the `kind` of their entries."""

    election: bytes
    kind: str
    redacted_at: int = 0


@table("conclusions", Scope.NODES)
class Conclusion(TableRow, frozen=True):
    """When an election ended that needed no vote: see `election/concluding.py`."""

    election: bytes
    time_us: int = 0


@table("interruptions", Scope.RULES)
class Interruption(TableRow, frozen=True):
    """A restore has `cancelled` or `paused` the election, or else made it a draft: see `election/interruptions.py`."""

    election: bytes
    made_at: int
    cancelled: bool = False
    repeat: bytes = b""  # The id that its repeat has in a meeting.
    paused: bool = False


@table("erased_rolls", Scope.RULES)
class ErasedRoll(TableRow, frozen=True):
    """When the details of all the election's voters were erased."""

    election: bytes
    time_us: int = 0


@table("archive", Scope.NODES)
class ArchiveState(TableRow, frozen=True):
    election: bytes
    archived: bool = False


# -- an election


@table("elections")
class Election(TableRow, frozen=True):
    election: bytes
    organiser: bytes = b""
    status: Status = Status.DRAFT
    draft: bytes | None = None  # None while it is secret, in the private part of entry `draft_at`.
    eid: bytes = b""  # Empty until the opening, like the next three.
    definition: bytes = b""
    opens_us: int = 0
    closes_us: int = 0  # 0 if it is closed by hand.
    trustee_count: int = 0  # Invited trustees who have enrolled a key.
    roll_size: int = 0  # Voters who have a weight.
    roll_root: bytes = b""
    roll_listed: int | None = None  # Leaves that were listed since the roll changed last.
    issued: int = 0  # Voters who have voted online, or begun to: see `Participation`.
    cast_count: int = 0
    unused: int = 0  # Credentials that were claimed as unused.
    closed_count: int = 0  # `cast_count` at the close.
    chunks: int = 0  # Entries with published ballots,
    published: int = 0  # and the ballots in them.
    seed_chunks: int = 0
    drafted_at: int = 0
    opened_at: int = 0
    closed_at: int = 0
    published_at: int | None = None  # The entry with the last ballots. It names the board.
    erased_at: int = 0  # From here on no private part of a cast is left, or in the mix-net the servers' key.
    tally_at: int = 0
    tally: bytes = b""  # The count document,
    tally_digest: bytes = b""  # and its SHA-256.
    disputed: bool = False  # Only in earlier versions: a node attested another count.
    started_at: int | None = None
    invited_count: int = 0
    enrolments: int = 0  # Withdrawn ones too.
    trustee_changes: int = 0  # By this and the next, an opening shows that it knows the newest state.
    draft_changes: int = 0
    draft_at: int = 0
    attested: bool = False  # A majority of the nodes must confirm the board and the count.
    organisers: bytes = b""  # The ids of further organisers, one after the other,
    observers: bytes = b""  # and those of observers.
    roll_peaks: bytes | None = None  # Of the leaves that were listed or frozen last, if the nodes checked them.
    meeting: bytes = b""  # Of a vote, its meeting. Of a meeting's list, the list itself.
    position: int = 0  # Of a vote: the agenda is sorted by it.
    census: bytes = b""  # Of a vote: what its roll call found.
    code_file_lost_us: int = 0  # Of a meeting's list, and of the vote that was open then.
    kept_until_us: int = 0  # No person in it is erased before.
    scheme: str = DEFAULT_SCHEME  # The ballot scheme, from the opening on.
    voted_offline: int = 0  # Voters who have voted offline. They are not among the `issued`.
    paper_changed_at: int = 0  # The newest entry that changed ticks or paper ballots.
    paper_final: bool = False  # The paper ballots are entered, and need no confirming any more.
    count_held: bool = False  # The count waits for an organiser,
    counts_us: int = 0  # or for this time.
    count_allowed_at: int = 0  # The entry that ended that wait.
    waited_until_us: int = 0  # The time of that entry, or of the last one with paper ballots if that is later.

    @property
    def awaits_paper(self) -> bool:
        """Whether the count waits for paper ballots. Taking the last tick back after the close does not start it."""
        return not self.paper_final and (self.voted_offline > 0 or 0 < self.closed_at < self.paper_changed_at)

    excluded: int = 0  # Of a vote: how many members may not take part.
    annulled_at: int = 0  # Of a vote.
    rulings: int = 0  # How many were made.
    ruled_at: int = 0  # The newest entry that made one, took one back, or declared the unopposed elected.
    replaces: bytes = b""  # The cancelled election that this one corrects,
    replaced_by: bytes = b""  # and the other way round.
    tellers: bytes = b""  # Of a meeting and its votes: their ids, one after the other.
    declared_us: int = 0  # Of a meeting's item that needs no vote: when its officers were declared elected.
    paused_at: int = 0  # The newest pause,
    pause: bytes = b""  # and the hash of its entry.
    resumed_at: int = 0  # The newest resumption.
    resumed_us: int = 0
    held_withdrawals: int = 0  # How many are held now.

    @property
    def is_paused(self) -> bool:
        """Whether a restore has paused it, and nobody has resumed it. That stays so if it is cancelled."""
        return self.paused_at > self.resumed_at

    def is_past_closing_time(self, now_us: int) -> bool:
        return 0 < self.closes_us <= now_us

    def is_organised_by(self, user: bytes) -> bool:
        return user == self.organiser or user in ids_in(self.organisers)


def ids_in(column: bytes) -> list[bytes]:
    return [column[at : at + 16] for at in range(0, len(column), 16)]


@table("mix_closing_times", Scope.RULES)
class ClosingTime(TableRow, frozen=True):
    """When the election closed. The stored name is that of the first scheme that read it."""

    election: bytes
    time_us: int = 0


@table("corrections")
class Correction(TableRow, frozen=True):
    """Something that was corrected after the opening."""

    election: bytes
    made_at: int
    kind: str = ""
    time_us: int = 0
    made_by: bytes = b""
    text: str | None = None  # A notice, a reason, or a trustee's name.
    before_us: int = 0  # The deadline before it was moved,
    closes_us: int = 0  # and after.
    question: int = 0  # Of a candidate who withdrew or was reinstated, like the next two.
    option: int = 0
    casts: int = 0


@table("withdrawals")
class Withdrawal(TableRow, frozen=True):
    """A candidate who has withdrawn, after `casts` ballots. It is not `in_force` once it was taken back."""

    election: bytes
    question: int
    option: int
    in_force: bool = False
    casts: int = 0


@table("held_withdrawals", Scope.RULES)
class HeldWithdrawal(TableRow, frozen=True):
    """See `election/held_withdrawals.py`. It is `in_force` until it is published or taken back."""

    election: bytes
    commitment: bytes
    in_force: bool = False
    held_at: int = 0  # The entry whose private part says whose withdrawal it is.
    signed: bytes = b""  # That entry's order, if it has one.


@table("rulings")
class Ruling(TableRow, frozen=True):
    """See `election/rulings.py`. `candidates` and `chosen` are lists of names in JSON."""

    election: bytes
    number: int
    question: int = 0
    kind: str = ""
    candidates: bytes = b""
    chosen: bytes = b""
    new_vote: bool = False
    reason: str = ""
    made_by: bytes = b""
    made_at: int = 0
    made_us: int = 0
    taken_back_by: bytes = b""
    taken_back_for: str = ""
    taken_back_us: int = 0


@table("rounds", Scope.RULES)
class Round(TableRow, frozen=True):
    """How an election is connected with others, and what `RulesFixed` recorded at its opening."""

    election: bytes
    first_round: bytes = b""  # As in its definition.
    next_round: bytes = b""  # The newest one that was opened and names this one.
    fixed_rules: bytes = b""  # `counting.rounds.FixedRules` in JSON.
    across_meeting: bool = False
    withdrawals_annulled: bool = False


@table("history", Scope.RULES)
class History(TableRow, frozen=True):
    """An entry that is a correction if it came after the opening: see `voting/history.py`."""

    election: bytes
    made_at: int
    kind: str = ""
    time_us: int = 0
    made_by: bytes = b""  # Empty for the election's own organiser.
    voters: int = 0  # So many were added, removed or changed.
    voter: bytes = b""  # The one who was removed, put back or changed.
    codes_added: int = 0
    codes_replaced: int = 0
    signer: bytes = b""  # The key that signed new codes on a meeting's list.


@table("drafts", Scope.RULES)
class SealedDraft(TableRow, frozen=True):
    election: bytes
    digest: bytes = b""  # Of the private part with the newest draft.


@table("attachment_parts")
class AttachmentPart(TableRow, frozen=True):
    """The entry `at` has this part of a file."""

    election: bytes
    file: bytes  # The SHA-256 of the whole file.
    part: int


@table("roll")
class Voter(TableRow, frozen=True):
    election: bytes
    voter: bytes  # An id for this election alone.
    weight: int | None = None  # None if the voter was taken off. The row stays, because an erasure needs it.
    added_at: int | None = None
    decimals: int = 0  # So many of the digits in `weight` stand after the point.
    group: str = ""
    key: bytes = b""  # The Ed25519 key of the voter's code.
    guest: bool = False  # On a meeting's list: no member, so that weight and group mean nothing.
    listed_weight: int | None = None  # These three are what the organiser's list has, if the class was merged.
    listed_decimals: int | None = None
    listed_group: str | None = None


@table("left_out", Scope.RULES)
class LeftOut(TableRow, frozen=True):
    """The listed class of a voter who had no question. It holds while the voter's row has the same `at`."""

    election: bytes
    voter: bytes
    weight: int = 0
    decimals: int = 0
    group: str = ""


@table("code_keys", Scope.RULES)
class CodeKey(TableRow, frozen=True):
    """The key of every voting code that a voter has, or had."""

    election: bytes
    key: bytes
    voter: bytes = b""
    login: bytes = b""  # Whoever signs in with the code has this id.


@table("orders")
class Orders(TableRow, frozen=True):
    """The newest order of the organiser's key, and how many codes came with all of them."""

    election: bytes
    number: int = 0
    digest: bytes = bytes(32)
    codes_added: int = 0
    codes_replaced: int = 0


@table("unasked_merges", Scope.NODES)
class UnaskedMerge(TableRow, frozen=True):
    """The client that opened this election knows nothing of its merged groups."""

    election: bytes


@table("roll_tags", Scope.NODES)
class VoterTag(TableRow, frozen=True):
    """Which voter has an address, a number or a name: see `Tags`. Of any other voter there is no row."""

    election: bytes
    tag: bytes
    voter: bytes = b""
    address_at: int = 0  # The entry whose private part has them now.
    mailbox: bytes | None = None  # The tag of the address, which several voters may share.
    number_tag: bytes | None = None
    name_tag: bytes | None = None  # Each node makes it: see `projections/roll/member_index.py`.
    unpadded_tag: bytes | None = None  # Likewise, if the number has leading zeros: of the number without them.
    likeness_tags: bytes | None = None


@table("replacements", Scope.RULES)
class Replacement(TableRow, frozen=True):
    """A correction gave the member with the id `voter` the id `successor`."""

    election: bytes
    voter: bytes
    successor: bytes


@table("removals", Scope.NODES)
class Removal(TableRow, frozen=True):
    """`at` is the entry that last took this voter off the roll. It ended the personal links that were sent before."""

    election: bytes
    voter: bytes


@table("removal_reasons", Scope.RULES)
class RemovalReason(TableRow, frozen=True):
    """`at` is the entry that last said why this voter was taken off the roll."""

    election: bytes
    voter: bytes


@table("roll_versions", Scope.RULES)
class RollVersion(TableRow, frozen=True):
    """`at` is the version of the roll."""

    election: bytes


# -- meetings


@table("meetings")
class Meeting(TableRow, frozen=True):
    election: bytes  # Its list of members.
    quorum: str = ""
    quorum_by: str = ""
    title: str = ""  # Empty until it begins.
    votes: int = 0  # Dropped ones too.
    began_us: int = 0
    ended_us: int = 0
    written_at: int = 0  # The entry whose private part has its `Agenda`.
    adjourned_us: int = 0  # 0 again once it is resumed.


@table("meeting_progress", Scope.RULES)
class MeetingProgress(TableRow, frozen=True):
    election: bytes
    began_at: int = 0
    vote_opened_at: int = 0  # The newest one.


@table("sittings", Scope.RULES)
class Sitting(TableRow, frozen=True):
    """A later sitting of a meeting. `at` and `called_us` are those of the entry that called or last corrected it."""

    election: bytes
    number: int
    quorum: str = ""
    opens_us: int = 0
    called_us: int = 0


@table("open_votes", Scope.RULES)
class OpenVote(TableRow, frozen=True):
    """There is a row only while a vote of this meeting is open."""

    election: bytes
    vote: bytes = b""


@table("attendance")
class Attendance(TableRow, frozen=True):
    """A member who came to a meeting, unless `since_us` is 0: then that was retracted."""

    election: bytes
    voter: bytes
    present: bool = False
    since_us: int = 0


@table("vote_guests", Scope.RULES)
class VoteGuest(TableRow, frozen=True):
    """A guest who may use proxies in this vote, with the key that its definition names."""

    election: bytes
    voter: bytes
    key: bytes = b""


@table("exclusions")
class Exclusion(TableRow, frozen=True):
    """Somebody who may not take part in this vote, unless that was lifted. The entry `at` has the reason."""

    election: bytes
    voter: bytes
    excluded: bool = False


# -- proxies


@table("proxies")
class Proxy(TableRow, frozen=True):
    """A voter who gave a proxy, or holds some. A meeting's list has what is given, and each vote what is used."""

    election: bytes
    voter: bytes
    holder: bytes = b""  # Of this voter's proxy. Empty like the next three while none is in force.
    signer: bytes = b""
    given_by: bytes = b""  # An organiser, unless the member gave it.
    given_us: int = 0
    turn: int = 0  # So often it was given or taken back.
    held: int = 0  # Proxies of others.
    used_by: bytes = b""  # The holder who voted for this voter.
    used: int = 0  # For so many others this voter has voted.
    instructed_at: int = 0  # The entry whose private part has this voter's instructions for the holder.
    directed: bool = False  # That entry has answers to motions.
    agreed_at: int = 0  # The entry in which this voter agreed to hold everybody's proxies, and to be known by her id.
    contests_at: int = 0  # The entry whose private part has this voter's answers to contested elections.
    paused_at: int = 0  # The newest pause that ended a proxy which this voter had given or held.


@table("named_holders")
class NamedHolder(TableRow, frozen=True):
    """The member who is asked to hold the proxies of those who cannot come to a meeting."""

    election: bytes
    commitment: bytes = b""  # Empty like the others while nobody is named.
    named_at: int = 0  # The entry whose private part opens the commitment.
    holder: bytes = b""  # Once she has agreed.


@table("proxy_counts")
class ProxyCount(TableRow, frozen=True):
    election: bytes
    given: int = 0  # And in force.
    used: int = 0


# -- trustees


@table("invited_trustees")
class Invitation(TableRow, frozen=True):
    election: bytes
    user_id: bytes
    name: str = ""
    n: bytes | None = None  # The enrolled key. This and all that follow are None again after a withdrawal.
    number: int | None = None
    invited_at: int | None = None
    enrolled_at: int | None = None


@table("trustee_tags", Scope.NODES)
class TrusteeTag(TableRow, frozen=True):
    """Which invited trustee has an address."""

    election: bytes
    tag: bytes
    user_id: bytes = b""


@table("trustee_keys")
class TrusteeKey(TableRow, frozen=True):
    """Every key that an invited trustee ever enrolled."""

    key: bytes
    election: bytes = b""
    user_id: bytes = b""


@table("trustees")
class Trustee(TableRow, frozen=True):
    """A trustee in a definition."""

    election: bytes
    number: int  # From 1.
    name: str = ""
    n: bytes = b""


# -- who has voted


@table("credentials")
class Participation(TableRow, frozen=True):
    """A voter who has voted or begun to, in any ballot scheme or offline. SQL reads it as the view `participation`.

    The stored names are those of the first scheme, and stay because the digest covers them.
    """

    eid: bytes
    voter: bytes
    blinded: bytes = b""  # The SHA-256 of the voter's request, by which a repeated one is recognised.
    issued_at: int = 0  # 0 again after an offline vote was taken back.
    offline: bool = False  # The committee recorded it, as for a ballot paper.


@table("paper_ballots")
class PaperBallots(TableRow, frozen=True):
    """The paper ballots that were entered last. They count if the election's `paper_final` is set.

    If they were sealed, they have a `commitment`, and no `document` until they are confirmed.
    """

    election: bytes
    document: bytes = b""
    entered_by: bytes = b""
    entered_at: int = 0
    entered_us: int = 0
    confirmed_by: bytes = b""
    commitment: bytes = b""


@table("paper_slips", Scope.RULES)
class PaperSlip(TableRow, frozen=True):
    """A member of a meeting voted on a slip. It holds only while it is newer than the member's tick."""

    eid: bytes
    voter: bytes
    issued_at: int = 0


# -- the count


@table("attestations")
class CountAttestation(TableRow, frozen=True):
    election: bytes
    node: int
    digest: bytes = b""


@table("counts")
class CountVerdict(TableRow, frozen=True):
    """How many nodes found one count."""

    election: bytes
    digest: bytes
    nodes: int = 0


# -- mail


@table("mail_orders")
class MailOrder(TableRow, frozen=True):
    election: bytes
    kind: str
    round: int = 0  # The newest one that was ordered,
    ordered_us: int = 0
    claimed_round: int = 0  # and the newest one of which all voters are claimed.
    claimed: int = 0  # First attempts so far.


@table("reminder_plans")
class ReminderPlan(TableRow, frozen=True):
    election: bytes
    times_us: str = ""  # In decimal, with spaces between them.


@table("audiences")
class FamilyAudience(TableRow, frozen=True):
    election: bytes  # The family's root.
    audience: str = "signed-in"


@table("projector_links")
class ProjectorLink(TableRow, frozen=True):
    election: bytes  # The meeting.
    generation: int = 0  # The entry that revoked the link before it.


@table("remarks")
class WrittenRemarks(TableRow, frozen=True):
    election: bytes
    written_at: int = 0  # The entry whose private part has them.


@table("mail_claims")
class MailClaim(TableRow, frozen=True):
    claim: bytes
    election: bytes = b""
    kind: str = ""
    claimed_us: int = 0
    settled: bool = False


@table("mail", Scope.NODES)
class Mail(TableRow, frozen=True):
    """The newest mail of one kind to one voter."""

    election: bytes
    kind: str
    voter: bytes
    claim: bytes = b""
    round: int = 0
    attempt: int = 0
    retry_us: int = 0
    state: str = ""  # claimed, sent, bounced, deferred (certainly not sent) or unknown (perhaps sent)
    reason: str = ""


import_module(f"{__package__}.nomination_tables")
import_from_schemes("tables")
