"""The Raft core (Ongaro 2014), with PreVote and CheckQuorum. No input or output, no clock; writes are asynchronous.

Call an input (`tick`, `step`, `propose`, ...), then `ready()`, and do what that says. Only one Write is under way.

    Follower --timeout--> PreCandidate --majority--> Candidate --majority--> Leader
        ^____________ a higher term, or a leader of this term ______________|
"""

from collections.abc import Callable, Sequence
from itertools import pairwise

from .belief import Belief, Lie
from .branches import Branches
from .config import Config, Random
from .log import Durable, RaftLog
from .messages import (
    ABSTENTION,
    Append,
    AppendReply,
    AskRead,
    Committed,
    Halt,
    HardState,
    Heartbeat,
    HeartbeatReply,
    Message,
    NotLeader,
    PreVote,
    PreVoteReply,
    ReadId,
    ReadReply,
    Ready,
    Record,
    Soft,
    Ticket,
    TimeoutNow,
    Vote,
    VoteReply,
    Write,
)
from .progress import UNLIMITED
from .quorum import has_majority, is_lost
from .replication import Leadership
from .survey import Admission

FOLLOWER, PRECANDIDATE, CANDIDATE, LEADER = "follower", "precandidate", "candidate", "leader"


class RaftCore:
    def __init__(
        self,
        config: Config,
        durable: Durable,
        *,
        seal: Callable[[Record, int, object], Record],
        check: Callable[[Record, Record], None],
        rng: Random,
    ) -> None:
        """`seal(last, term, payload)` makes the next entry (payload None: the empty entry that opens a term).

        `check(before, entry)` raises if `entry` may not follow `before`. Then nothing of the append is kept.
        """
        self.config = config
        self.node = config.node
        self.seal = seal
        self.check = check
        self._rng = rng

        self.log = RaftLog(durable)
        self.term = durable.hard.term  # The latest term that this node has seen. It never decreases.
        self.vote = durable.hard.vote  # Whom it voted for in that term, or 0.
        self.commit = durable.hard.commit  # The highest index known to be committed. Invariant: commit <= last_index.
        if self.commit > self.log.last_index:
            raise Halt(f"commit {self.commit} is beyond the last entry {self.log.last_index}")
        self.applied = 0  # The highest index that the caller has applied.
        self._applied_out = 0  # The highest index that the caller was told to apply.

        self.is_surveying = False  # The caller sets this if the disk is empty. The node is then idle until `join`.
        self.role = FOLLOWER
        self.leader = 0  # The leader of this term, or 0 if none is known.
        self.leadership: Leadership | None = None  # The state of replication, while this node leads.
        self.belief = Belief()  # Decides which messages of other nodes are credible.
        self.branches = Branches()  # What signed checkpoints say about this log and those of the peers.
        self._verified_leader = (0, 0)  # The last leader whose entries were seen to continue this log, and its term.
        self._votes: dict[int, bool] = {}  # Each node's answer in the current campaign.
        self._elapsed = 0  # Ticks since the election timer was reset.
        self._timeout = 0  # The randomised number of ticks after which this node campaigns.
        self._reads = 0  # The number of the latest linearizable read.

        self.out = Ready()  # What the next call of `ready()` hands to the caller.
        self._soft = Soft(self.role, self.leader, self.term)  # What the caller was last told of role and leader.
        # Messages that vouch for this node's stored state, such as votes and acknowledgements. None may be sent before
        # everything that preceded it is written (rule R2), so they wait here for the next write.
        self._after: list[Message] = []
        # The one write in progress, and the messages from `_after` that are sent when it is done.
        self._flight: tuple[Write, list[Message]] | None = None
        self._saved = durable.hard  # The term, vote and commit index of the last finished write.
        self.writes = 0  # The number of writes begun, which is also the token of the latest.
        self.write_ticks = 0  # How long the write in progress has taken. It reveals a stalled disk.
        self._unwritten_ticks = 0  # Ticks since the last write began. A new commit index alone is written lazily.
        self._reset_timer()

    @property
    def abstains(self) -> bool:
        """Whether this node may still lack entries that it acknowledged before it lost its disk (rule R10)."""
        return self.vote == ABSTENTION and self.log.term(self.log.durable) < self.term

    def shares_log_with(self, leader: int) -> bool:
        """Checks whether this leader's hashes have shown, in this term, that it has all that is committed here."""
        return self._verified_leader == (leader, self.term)

    # -- inputs

    def join(self, admission: Admission) -> None:
        """Ends the survey of a node that started with an empty disk."""
        self.is_surveying = False
        self._become_follower(admission.term, 0)
        if admission.abstains:
            self.vote = ABSTENTION

    def tick(self) -> None:
        self._unwritten_ticks += 1
        # On a slow disk, a candidate would else ask for the next term before its own vote for this one is written.
        self._elapsed += self.role != CANDIDATE or self._flight is None
        self.write_ticks += self._flight is not None
        if self.leadership is not None:
            self.leadership.tick()
        elif self._elapsed >= self._timeout:
            self.leader = 0
            self.belief.forget_rival()
            if self._may_campaign():
                self._precampaign()

    def step(self, message: Message) -> None:
        """Takes a message from another member, or from itself when a write is done. Raises Halt, Lie."""
        if self.is_surveying:
            return
        if message.sender != self.node and not self._admits(message):
            if self.leader == message.sender:
                self.leader = 0
            return
        if message.term > self.term and not self._adopt_term(message):
            return
        if message.term < self.term:
            self._answer_stale(message)
            return
        match message:
            case Append():
                self._on_append(message)
            case AppendReply() if self.leadership:
                self.leadership.on_append_reply(message)
            case Heartbeat() | Committed():
                self._on_heartbeat(message)
            case HeartbeatReply() if self.leadership:
                self.leadership.on_heartbeat_reply(message)
            case PreVote():
                self._on_prevote(message)
            case Vote():
                self._on_vote(message)
            case PreVoteReply() | VoteReply():
                self._on_vote_reply(message)
            case AskRead() if self.leadership:
                self.leadership.read(message.read, message.sender)
            case ReadReply():
                self.out.reads.append((message.read, message.index))
            case TimeoutNow() if not self.leadership and self._may_campaign():
                self._campaign(transfer=True)

    def _admits(self, message: Message) -> bool:
        return message.sender not in self.branches.diverged and self.belief.admits(message, self.term, self.leader)

    def hear_checkpoint(self, peer: int, size: int, term: int) -> None:
        """Takes a peer's newest checkpoint. If this log lacks entries of it, the node stops leading or campaigning.

        A log that is still a prefix of the peer's then loses nothing, because only the longer one can be elected.
        """
        self.branches.hear(peer, size, term)
        if not self.branches.is_too_short(self.log.last_index, self.log.last_term):
            self.branches.has_led_short = False
        elif self.role != FOLLOWER:
            # A checkpoint of a later term only shows that this leader has a successor.
            self.branches.has_led_short |= self.role == LEADER and size > self.log.last_index and term == self.term
            self.step_down()

    def propose(self, payloads: Sequence[object]) -> list[Ticket]:
        """Appends one entry for each payload. Raises NotLeader, Overloaded, ConfRefused."""
        if self.leadership is None:
            raise NotLeader(self.leader)
        return self.leadership.propose(payloads)

    def read_index(self) -> ReadId:
        """Asks from which index on reads are linearizable. `Ready.reads` has the answer."""
        self._reads += 1
        read = ReadId(self.node, self.config.incarnation, self._reads)
        if self.leadership is not None:
            self.leadership.read(read, self.node)
        elif self.leader:
            self.out.send.append(AskRead(self.node, self.leader, self.term, read))
        else:
            raise NotLeader(0)
        return read

    def appended(self, token: int) -> None:
        """The write `token` is on the disk: sends the answers that waited for it."""
        if self._flight is None or self._flight[0].token != token:
            return
        (write, after), self._flight = self._flight, None
        self._saved, self.write_ticks = write.hard, 0
        if write.entries:
            self.log.wrote(write.entries[-1].index)
        self._release(after)
        if self.leadership is not None:
            self.leadership.advance_commit()

    def apply_done(self, index: int) -> None:
        """Everything up to `index` is applied. Older entries may leave the memory."""
        self.applied = max(self.applied, index)
        self.commit_to(min(index, self.log.last_index))  # After a crash, the stored commit index may be lower.
        self.log.trim(min(self.applied, self.commit), self.config.tail_bytes)

    def fetched(self, peer: int, term: int, entries: Sequence[Record]) -> None:
        """Takes the entries of a Fetch. Ignored if the term is another one now."""
        if self.leadership is not None and term == self.term:
            self.leadership.fetched(peer, entries)

    def unreachable(self, peer: int) -> None:
        """The connection to `peer` broke. If it leads, the others soon ask for pre-votes, one after another: if two
        asked at once, each would vote for itself.
        """
        if self.shares_log_with(peer):
            self._verified_leader = (0, 0)  # It may return with an older disk.
        if self.leadership is not None:
            self.leadership.unreachable(peer)
        elif peer == self.leader:
            before = sum(voter < self.node for voter in self.log.conf.voters if voter != peer)
            self._elapsed = max(self._elapsed, self.config.election_ticks)
            self._timeout = self._elapsed + 1 + before * self.config.heartbeat_ticks

    @property
    def room(self) -> int:
        """How many entries a leader may propose now. 0 while it waits for a slow follower."""
        return self.leadership.pace.room if self.leadership is not None else UNLIMITED

    def transfer(self, to: int) -> None:
        """Hands leadership to `to`. Raises NotLeader, ConfRefused."""
        if self.leadership is None:
            raise NotLeader(self.leader)
        self.leadership.transfer(to)

    def ready(self) -> Ready:
        """What to do now. Everything is handed out once."""
        if self.leadership is not None:
            self.leadership.flush()
        if self._flight is None:
            self._start_write()
        ready, self.out = self.out, Ready()
        soft = Soft(self.role, self.leader, self.term)
        if soft != self._soft:
            ready.soft = self._soft = soft
        safe = min(self.commit, self.log.durable)
        if safe > self._applied_out:
            ready.apply = self._applied_out = safe
        return ready

    def _start_write(self) -> None:
        truncate_from, entries = self.log.take_unwritten(self.config.max_write_bytes, self.config.max_write_entries)
        hard = HardState(self.term, self.vote, min(self.commit, self.log.written))
        voted = (hard.term, hard.vote) != (self._saved.term, self._saved.vote)
        # Under load the commit index is written with the next entries. Alone it is written only after a while.
        flush = self._unwritten_ticks >= self.config.heartbeat_ticks and hard.commit != self._saved.commit
        if entries or truncate_from or voted or flush:
            self.writes += 1
            sync = bool(entries or truncate_from or voted)
            self.out.write = Write(self.writes, hard, truncate_from, entries, sync)
            # A waiting answer may depend on any entry in memory. A write that takes only some of them releases none.
            whole = self.log.written == self.log.last_index
            after, self._after = (self._after, []) if whole else ([], self._after)
            self._flight = (self.out.write, after)
            self._unwritten_ticks = 0
        else:
            after, self._after = self._after, []
            self._release(after)

    def _release(self, after: list[Message]) -> None:
        """Sends what waited for the disk. Messages of an older term are dropped, because they are no longer true."""
        for message in after:
            if message.term < self.term:
                continue
            if message.to == self.node:
                self.step(message)
            else:
                self.out.send.append(message)

    # -- terms and roles

    def _adopt_term(self, message: Message) -> bool:
        """Handles a higher term. False: ignore the message."""
        match message:
            case PreVote() | PreVoteReply(granted=True):
                return True
            case Vote(transfer=False) if self._hears_leader():
                return False
            case Append() | Heartbeat() | Committed():
                self._become_follower(message.term, message.sender)
            case _:
                self._become_follower(message.term, 0)
        return True

    def _answer_stale(self, message: Message) -> None:
        """Tells an old leader or candidate the present term."""
        match message:
            case PreVote():
                self._after.append(PreVoteReply(self.node, message.sender, self.term, False))
            case Append() | Heartbeat() | Committed():
                self._after.append(AppendReply(self.node, message.sender, self.term, 0, refused=-1))
            case _:
                pass

    def _hears_leader(self) -> bool:
        return self.leader != 0 and (self.leadership is not None or self._elapsed < self.config.election_ticks)

    def _reset_timer(self) -> None:
        self._elapsed = 0
        self._timeout = self._rng.randrange(self.config.election_ticks, 2 * self.config.election_ticks)

    def _become_follower(self, term: int, leader: int) -> None:
        """Keeps the vote of this term: otherwise the node could vote twice (trap 2)."""
        if term > self.term:
            self.vote = ABSTENTION if self.abstains else 0
            self.term = term
        self.role, self.leader = FOLLOWER, leader
        self.leadership = None
        self._reset_timer()

    def step_down(self) -> None:
        """Stops leading in the same term, for example because no majority has answered for a while (CheckQuorum)."""
        self._become_follower(self.term, 0)

    # -- elections

    def _may_campaign(self) -> bool:
        if self.branches.is_too_short(self.log.last_index, self.log.last_term):
            return False
        return not self.is_surveying and not self.abstains and self.log.may_lead(self.node, self.commit)

    def _precampaign(self) -> None:
        """Asks the others whether it could win, before it starts a new term."""
        self.role, self.leader = PRECANDIDATE, 0
        self._votes = {self.node: True}
        self._reset_timer()
        self._ask_for_votes(PreVote, self.term + 1, transfer=False)
        self._count_votes()

    def _campaign(self, *, transfer: bool = False) -> None:
        self.role, self.leader = CANDIDATE, 0
        self.term, self.vote = self.term + 1, self.node
        self._votes = {}
        self._reset_timer()
        self._ask_for_votes(Vote, self.term, transfer=transfer)
        self._after.append(VoteReply(self.node, self.node, self.term, True))

    def _ask_for_votes(self, kind: type[PreVote] | type[Vote], term: int, *, transfer: bool) -> None:
        """The request is sent when term, vote and entries are on the disk (trap 26)."""
        last_index, last_term = self.log.last_index, self.log.last_term
        for voter in self.log.conf.voters:
            if voter != self.node:
                self._after.append(kind(self.node, voter, term, last_index, last_term, transfer))

    def _is_up_to_date(self, request: PreVote | Vote) -> bool:
        """Checks that the candidate's log is at least as new as this one, and as long as every known checkpoint."""
        is_too_short = self.branches.is_too_short(request.last_index, request.last_term)
        return self.log.reaches_no_further_than(request) and not is_too_short

    def _on_prevote(self, message: PreVote) -> None:
        """Writes nothing and changes no timer, because a pre-vote promises nothing (trap 17)."""
        free = message.term > self.term and not self._hears_leader() and not self.abstains
        granted = free and self._is_up_to_date(message)
        term = message.term if granted else self.term
        self._after.append(PreVoteReply(self.node, message.sender, term, granted))

    def _on_vote(self, message: Vote) -> None:
        free = self.vote in (0, message.sender) and self.leader in (0, message.sender)
        granted = free and self._is_up_to_date(message)
        if granted:
            self.vote = message.sender
            self._reset_timer()
        self._after.append(VoteReply(self.node, message.sender, self.term, granted))

    def _on_vote_reply(self, message: PreVoteReply | VoteReply) -> None:
        if isinstance(message, PreVoteReply):
            expected = self.role == PRECANDIDATE and (not message.granted or message.term == self.term + 1)
        else:
            expected = self.role == CANDIDATE
        if expected:
            self._votes[message.sender] = message.granted
            self._count_votes()

    def _count_votes(self) -> None:
        voters = self.log.conf.voters
        granted = {voter for voter, yes in self._votes.items() if yes}
        if is_lost(set(self._votes) - granted, voters):
            self._become_follower(self.term, 0)
        elif has_majority(granted, voters):
            if self.role == PRECANDIDATE:
                self._campaign()
            else:
                self._lead()

    def _lead(self) -> None:
        self.role, self.leader = LEADER, self.node
        self.leadership = Leadership(self)
        self.leadership.open_term()
        self.leadership.beat()

    # -- following

    def _on_append(self, message: Append) -> None:
        self._follow(message.sender)
        if not self._has_previous(message):
            self._refuse_append(message)
            return
        match = message.prev_index + len(message.entries)
        with self.belief.watching(message):
            self._take_entries(message)
        if message.entries and match >= self.commit:
            self._verified_leader = (message.sender, self.term)
        self.commit_to(min(message.commit, match))
        reply = AppendReply(self.node, message.sender, self.term, match)
        newest = self._after[-1] if self._after else None
        if isinstance(newest, AppendReply) and not newest.refused and newest.term == self.term:
            # One answer is enough for two appends in one write: the one for the later entries.
            self._after.pop()
            reply = newest if newest.match > match else reply
        self._after.append(reply)

    def _has_previous(self, message: Append) -> bool:
        """Checks for the entry that the append follows. `_take_entries` objects if a committed one has another hash."""
        if message.entries and message.prev_index > self.commit:
            return self.log.has(message.prev_index, message.prev_term, message.entries[0].prev_hash)
        return self.log.term(message.prev_index) == message.prev_term

    def _follow(self, leader: int) -> None:
        known = self.node if self.leadership is not None else self.leader
        self.belief.in_one_leader(known, leader, self.vote, self.term)
        if self.role == FOLLOWER:
            self.leader, self._elapsed = leader, 0
        else:
            self._become_follower(self.term, leader)

    def _refuse_append(self, message: Append) -> None:
        """Suggests the last place that may be the same in both logs: before entries of newer terms than its own."""
        prev = message.prev_index
        hint = self.log.last_of_term(min(prev, self.log.last_index), message.prev_term, 0)
        reply = AppendReply(self.node, message.sender, self.term, 0, prev, hint, self.log.term(hint))
        self._after.append(reply)

    def _take_entries(self, message: Append) -> None:
        """Keeps entries that are the same, removes only those that differ, and appends the rest (trap 6)."""
        for position, entry in enumerate(message.entries):
            if self.log.has(entry.index, entry.term, entry.hash):
                continue
            if entry.index <= self.commit:
                raise Lie(f"conflict at {entry.index}, at or below commit {self.commit}")
            new = message.entries[position:]
            for before, record in pairwise([self.log.entry(entry.index - 1), *new]):
                self.check(before, record)
            if entry.index <= self.log.last_index:
                dropped = self.log.truncate(entry.index, self.commit)
                self.out.failed.extend(Ticket(old.term, old.index) for old in dropped)
            self.log.append(new)
            return

    def _on_heartbeat(self, message: Heartbeat | Committed) -> None:
        self._follow(message.sender)
        self.commit_to(min(message.commit, self.log.last_index))
        if isinstance(message, Heartbeat):
            self.out.send.append(HeartbeatReply(self.node, message.sender, self.term, message.round))

    def commit_to(self, index: int) -> None:
        """The commit index only rises (trap 8)."""
        if index > self.commit:
            if self.leadership is not None:
                self.leadership.on_commit(index)
            self.commit = index
