"""Whole courses of commands: every kind there is, and many elections at once, mixed by chance."""

import random
from collections.abc import Iterator

from ballot.ledger.decision import NewEvent
from ballot.voting import commands as c
from ballot.voting import events as e
from ballot.voting import proxy
from ballot.voting.contest_answers import CandidateMark, ContestAnswer
from ballot.voting.directions import MotionAnswer
from ballot.voting.election.book import happens
from ballot.voting.election.remarks import WriteRemarks
from ballot.voting.election.retention import YEAR_US
from ballot.voting.meetings.agenda import Agenda
from ballot.voting.remarks import Remarks
from tests.world import mixnet
from tests.world.coded import KEY
from tests.world.forks import fork_at
from tests.world.keys import long_key, offered
from tests.world.life import CLOSES_US, EPOCHS, OPENS_US, VOTING_US, Ledger, Life, stuff
from tests.world.meeting import Vote
from tests.world.named import NamedLife
from tests.world.next_vote import corrected_and_passed_on
from tests.world.nominations import filled, nominating
from tests.world.paper import PaperLife, on_paper, with_one_organiser
from tests.world.waiting import WaitingLife, waiting


def with_api_key(life: Life) -> list[c.Command]:
    key, owner = life.command("key"), life.organiser
    return [
        life.register("organiser"),
        life.grant(),
        life.draft(),
        c.CreateApiKey(key, owner, "Nightly list", "manage", 2**60, bytes(32)),
        c.WithApiKey(key, owner, life.election, b""),
        c.RevokeApiKey(key, owner),
        c.CreateApiKey(life.command("limited key"), owner, "Monthly vote", "limited", 2**60, bytes(32)),
    ]


def with_second_step(life: Life, made: Ledger) -> list[c.Command]:
    """Records each step, because the next one names its entry."""
    user, tag = life.user("guarded"), life.tag("guarded")
    hashes = [bytes(32)]
    enabling = [life.register("guarded"), c.EnableSecondStep(life.command("on"), user, tag, 0, "A" * 32, hashes)]
    made.record_all(enabling)
    basis = made.entries[-1].index
    renewing = [
        c.UseRecoveryCode(life.command("use"), user, tag, basis, 0),
        c.RenewRecoveryCodes(life.command("renew"), user, tag, basis, hashes),
    ]
    made.record_all(renewing)
    disabling = c.DisableSecondStep(life.command("off"), user, tag, made.entries[-1].index, by_operator=False)
    restarting = [disabling, c.EnableSecondStep(life.command("on again"), user, tag, 0, "B" * 32, hashes)]
    made.record_all(restarting)
    return [*enabling, *renewing, *restarting]


def everything() -> list[c.Command]:
    """Every kind of command, in an order in which each is accepted: all in the life of `Life()`, and the others."""
    other, vote = Life("other"), Vote(Life("meeting"))
    who = other.voters[0]
    pair = other.listed(who), other.listed(other.voters[1])
    instructions = proxy.instructing(other.election, *pair, 1, proxy.instructions_digest(bytes(32), "No."))
    commands = [
        *Life().whole(),
        *(other.register("organiser"), other.grant(), other.withdraw(), other.draft(), other.add(who)),
        *(other.change_voter(who, 2), other.list_roll(0, b"leaf"), other.order_mail(), other.mail_again(who)),
        c.MailFailedAgain(other.command("failed"), other.election, other.organiser, "invitation", [other.listed(who)]),
        c.GiveCodes(other.command("code"), other.election, other.organiser, [(other.listed(who), KEY.public)]),
        other.add(holder := other.voters[1]),
        c.GiveProxy(other.command("proxy"), other.election, b"", b"", other.listed(who), other.listed(holder), 1),
        c.InstructHolder(
            other.command("tell"),
            other.election,
            b"",
            other.listed(who),
            other.listed(holder),
            "No.",
            bytes(32),
            KEY.public,
            KEY.sign(instructions),
        ),
        c.TakeProxyBack(other.command("back"), other.election, b"", b"", other.listed(who), other.listed(holder)),
        c.EditRoll(other.command("edit"), other.election, other.organiser, [c.VoterEdit(other.listed(holder), None)]),
        c.ExplainRemoval(other.command("why"), other.election, other.organiser, other.listed(holder), "He has left."),
        c.CopyCorrections(bytes(range(16)), other.election, other.organiser, [(other.new_voter("typo"), b"n" * 16)]),
        c.MergeClasses(other.election, other.organiser, 1, [((2, ""), (1, ""))], [other.listed(who)], unasked=True),
        c.StoreAttachment(other.election, other.organiser, bytes(32), 0, b"%PDF-"),
        c.RemoveAttachment(other.command("detach"), other.election, other.organiser, other.amend(), []),
        other.cancel(),
        c.GrantRole(other.command("admin"), other.organiser, "admin", b""),
        c.SetBranding(other.command("branding"), other.organiser, c.Branding("Harbour Club", "#1d3a6e", b"")),
        *((unwanted := Life("unwanted")).register("organiser"), unwanted.draft()),
        unwanted.add(who),
        c.LeaveOut(unwanted.election, unwanted.organiser, 1, [""], [unwanted.listed(who)]),
        c.DeleteDraft(unwanted.command("delete"), unwanted.election, unwanted.organiser),
        *in_epochs(Life("epochs", trustees=0, epochs=EPOCHS)),
        *corrected(Life("corrected", opens_us=CLOSES_US - 1)),
        *(dropped := Life("dropped", opens_us=CLOSES_US - 1)).drafting(),
        *(dropped.open(), dropped.take_back(), dropped.lose_key(1)),
        *in_committee(Life("committee")),
        *with_api_key(Life("script")),
        *nominating(Life("nominating")),
        *ruled(NamedLife()),
        *settled(unopposed := Life("settled")),
        c.ConcludeElection(unopposed.command("conclude"), unopposed.election, unopposed.organiser),
        *on_paper(PaperLife("paper")),
        *with_one_organiser(PaperLife("final paper")),
        *waiting(WaitingLife()),
        *(by_hand := Vote(Life("hall"), "hands")).arriving(),
        by_hand.by_hand(),
        *(declared := Vote(Life("assembly"), "declared")).arriving(),
        declared.declare(),
        *(dropped_item := Vote(Life("council"), "dropped item")).arriving(),
        dropped_item.drop(),
        *directed(Vote(Life("residents"), "roof")),
        *(
            *vote.arriving(),
            *beside_the_vote(vote),
            vote.call(*vote.voters),
            vote.call_and_open(),
            *(vote.register("teller"), vote.appoint_teller()),
            c.RevokeProjectorLink(vote.meeting.command("projector"), vote.meeting.election, vote.organiser),
            *(vote.tick(vote.voters[0], slips=True), vote.tick(vote.voters[0], undo=True)),
            vote.close(),
            c.AnnulVote(vote.election, vote.organiser, vote.meeting.election, "The sum was wrong.", reinstate=True),
            *(c.AbandonCount(vote.election), c.EraseNodeKeys(vote.election, 1, 1)),
            vote.retract(vote.voters[0]),
            vote.adjourn(),
            vote.call_sitting(),
            vote.adjourn(False),
            vote.lose_code_file(),
            vote.end(),
            *tidied(vote),
        ),
        c.PublishPages(bytes(16), bytes(32)),
    ]
    fork = fork_at(Ledger(commands[0]), 2)
    commands += [fork, c.AcknowledgeFork(fork.lost.id)]
    made = Ledger(*commands)
    judged = until_judged(Life("judged", attested=True, opens_us=OPENS_US), made)
    mixed = mixnet.every_command(made)
    nominated = filled(Life("filled"), made)
    reissued = corrected_and_passed_on(made)
    made.record_all([offer := offered(1, long_key(4))])
    guarded = with_second_step(Life("second step"), made)
    erasure = other.erase_user("organiser", made.state)
    return [*commands, *judged, *mixed, *nominated, *reissued, offer, *guarded, erasure]


def tidied(vote: Vote) -> list[c.Command]:
    """After the meeting its agenda is redacted, it is archived, and its members are erased."""
    meeting = vote.meeting.election
    return [
        c.Redact(vote.command("redact"), meeting, [c.Part(1, "AgendaWritten")], b"\x80"),
        c.Archive(vote.command("archive"), meeting, vote.organiser, True),
        c.EraseVoters(vote.command("erase voters"), meeting, vote.organiser),
    ]


def directed(vote: Vote) -> list[c.Command]:
    """A member agrees to hold proxies, gets a directed one, is released, and agrees again."""
    meeting = vote.meeting.election
    member, holder = map(vote.listed, vote.voters[:2])
    answer = MotionAnswer(bytes(16), bytes(32), "no", "Shall we?")
    board = ContestAnswer(bytes(16), bytes(32), [CandidateMark("k1", "Ada", None)])
    return [
        *vote.planning(),
        c.NameHolder(vote.command("name"), meeting, vote.organiser, holder, bytes(32)),
        c.AgreeToHold(vote.command("agree"), meeting, holder, bytes(32)),
        c.GiveProxy(vote.command("give"), meeting, b"", b"", member, holder, 1),
        c.DirectContests(vote.command("mark"), meeting, b"", member, holder, "", [], [board], bytes(32)),
        c.DirectProxy(vote.command("direct"), meeting, b"", member, holder, "", [answer], bytes(32)),
        c.ReleaseHolder(vote.command("release"), meeting, b"", proxy.holder_commitment(bytes(32), holder)),
        c.NameHolder(vote.command("name again"), meeting, vote.organiser, holder, b"s" * 32),
        c.AgreeToHold(vote.command("agree again"), meeting, holder, b"s" * 32),
    ]


def beside_the_vote(vote: Vote) -> list[c.Command]:
    """The agenda gets a place. A member is taken for a guest, and is excluded, and both are taken back."""
    meeting, chair, member = vote.meeting.election, vote.organiser, vote.listed(vote.voters[0])
    return [
        c.WriteAgenda(vote.command("place"), meeting, chair, Agenda(place="The hall").encode(), 0),
        WriteRemarks(vote.command("remarks"), meeting, chair, Remarks("Nobody objected.").encode(), 0),
        *(c.MarkGuest(vote.command("guest", guest), meeting, chair, member, guest) for guest in (True, False)),
        *(
            c.ChangeExclusion(vote.command("bar", why), vote.election, chair, meeting, member, why)
            for why in ("His", "")
        ),
    ]


def in_committee(life: Life) -> list[c.Command]:
    """A further organiser keeps the records, publishes the election, hands it over to herself, and begins labels."""
    election, deputy = life.election, life.user("deputy")
    return [
        *(life.register("organiser"), life.register("deputy"), life.draft()),
        c.Appoint(life.command("appoint"), election, life.organiser, deputy, "organiser"),
        c.KeepRecords(life.command("keep"), election, deputy, VOTING_US + YEAR_US),
        c.ChangeAudience(life.command("publish"), election, deputy, "everyone"),
        *(c.GrantRole(life.command("deputy", role), deputy, role, b"") for role in ("admin", "organiser")),
        c.HandOver(life.command("hand over"), election, deputy, deputy),
        c.AskErasure(life.command("ask"), life.organiser, VOTING_US + YEAR_US),
        c.BeginLabels(),
    ]


def ruled(life: NamedLife) -> list[c.Command]:
    """After the count a winner declines, and that is taken back."""
    named = life.election, life.organiser
    return [
        *life.whole(),
        c.MakeRuling(life.command("ruling"), *named, None, 0, "declined", ["Yes"], [], False, "By letter."),
        c.TakeRulingBack(life.command("ruling back"), *named, None, 1, "It was a misunderstanding."),
    ]


def settled(life: Life) -> list[c.Command]:
    """The same without a vote."""
    named = {"election": life.election, "organiser": life.organiser, "version": None, "reason": "By letter."}
    ruling = {"question": 0, "kind": "declined", "candidates": ["Ada"], "chosen": [], "new_vote": False}
    return [
        *(life.register("organiser"), life.draft()),
        c.RuleOnUnopposed(command=life.command("ruling"), **named, **ruling, amendment=life.amend()),
        c.TakeUnopposedRulingBack(command=life.command("ruling back"), **named, number=1),
    ]


def corrected(life: Life) -> list[c.Command]:
    """A scheduled election is started, corrected, closed and given up."""
    running: list[c.Command] = [life.start_early(), life.move_deadline(life.closes_us + 1), life.notice("Ada is out.")]
    running += [life.plan_reminders(life.closes_us), c.SendPlannedReminder(life.command("planned"), life.election)]
    return [*life.drafting(), life.open(), *running, life.lose_key(1), life.close(), life.give_up()]


def in_epochs(life: Life) -> list[c.Command]:
    """From the draft to the board: an epoch in two chunks, and the rest, in which another was held back."""
    first, second, rest = (life.crowd(start) for start in (0, 20, 40))
    one, other = life.sorted_bodies(*first), life.sorted_bodies(*second, *rest[:1])
    return [
        life.draft(),
        *life.opening_alone(),
        *map(life.cast, first),
        life.end_epoch(),
        *map(life.cast, second),
        life.publish(0, one[:5], last=False),
        life.publish(1, one[5:], last=False),
        life.end_epoch(1),
        life.cast(rest[0]),
        life.close(),
        life.publish(2, other, last=True, epoch=1),
    ]


def until_judged(life: Life, made: Ledger) -> list[c.Command]:
    """From nothing to a count, where two of three nodes reject the first board, and all attest the second.

    The entries of boards are named, so this is recorded as it goes; returns what was.
    """
    done: list[c.Command] = []

    def record(*commands: c.Command) -> int:
        made.record_all(commands)
        done.extend(commands)
        return len(made.entries)

    record(*life.people(), *life.drafting(), *life.opening(), *life.voting(), life.close())
    first = record(life.publish(0, life.sorted_bodies(life.voters[0]), last=True))
    record(*(life.attest_board(node, first, agrees=node == 1) for node in (1, 2, 3)))
    record(c.RejectBoard(life.election, first))
    second = record(life.publish(0, life.sorted_bodies(), last=True, epoch=1))
    record(*(life.attest_board(node, second) for node in (1, 2, 3)), life.erase())
    record(*map(life.release, life.trustees), life.attest_count(1), life.attest_count(2), life.tally())
    return done


def identity_enrolled(user: bytes, n: bytes) -> list[NewEvent]:
    """A key with which voters of earlier versions signed their requests."""
    return happens(e.IdentityKeyEnrolled(user=user, n=n, signature=stuff(384, "signature")))


def crowd(rng: random.Random) -> Iterator[c.Command]:
    """The commands of three elections: most are next in their own, some are anything."""
    lives = [Life(f"{number}", voters=rng.randrange(1, 5), trustees=rng.randrange(3)) for number in range(3)]
    queues = [life.whole() for life in lives]
    anything = [command for queue in queues for command in queue]
    for life in lives:
        voter = life.voters[0]
        anything += [life.cancel(), life.cast(voter, "no"), life.issue(voter, blinded=stuff(384, "another"))]
        anything += [life.claim(voter), life.grant("admin"), life.add("late"), life.attest(3)]
    while any(queues):
        queue = rng.choice(queues)
        yield queue.pop(0) if queue and rng.random() < 0.85 else rng.choice(anything)


def random_ledger(seed: int) -> Ledger:
    """A ledger after some hundred random commands."""
    made = Ledger()
    for command in crowd(random.Random(seed)):
        made.submit(command)
    return made
