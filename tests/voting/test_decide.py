"""What is decided: every refusal by its name, and the same command again is the same entry, for every command."""

from collections.abc import Callable
from functools import cache, partial

import msgspec
import pytest

from ballot.ledger.decision import Known, Refusal
from ballot.ledger.format.entry import decode_map
from ballot.voting import commands as c
from ballot.voting import events as e
from ballot.voting.decide import decide
from ballot.voting.definitions.definition import decode_definition
from ballot.voting.election.book import DECISIONS, happens
from tests.world.courses import everything, identity_enrolled
from tests.world.life import (
    CLOSES_US,
    OPENS_US,
    VOTING_US,
    Ledger,
    Life,
    accepted,
    refused,
    stuff,
)

LIFE = Life(opens_us=OPENS_US)
OTHER = Life("other")
ALONE = Life("alone", trustees=0)
WHOLE = LIFE.whole()
BODIES = LIFE.sorted_bodies(*LIFE.voters)

drafted, opened, voted, closed, published, tallied = (
    partial(LIFE.until, stage) for stage in ("draft", "open", "voted", "closed", "published", "tallied")
)


# -- asking again
AFTER_A_RECOVERY = {c.CancelInterrupted, c.PauseElection, c.ResumeElection, c.CancelPaused, c.CastSignedIn}


def test_the_same_command_again_is_the_same_entry() -> None:
    """At once and at the end: a retry is neither refused nor recorded twice. Of casts the trace is erased."""
    made, commands = Ledger(), everything()
    assert {type(command) for command in commands} == set(DECISIONS) - AFTER_A_RECOVERY
    index: dict[int, int] = {}
    for number, command in enumerate(commands):
        accepted(made, command)
        index[number] = made.entries[-1].index
        # To erase some ballots a second time harms nobody. A script's request is known by the command that it wraps.
        is_repeated = isinstance(command, c.WithApiKey) or (isinstance(command, c.EraseCasts) and not command.final)
        assert is_repeated or made.submit(command) == Known(index[number]), type(command).__name__
    undone = Life("dropped", opens_us=CLOSES_US - 1)  # Its opening was taken back, and a key dropped.
    for number, command in enumerate(commands):
        if getattr(command, "election", b"") == stuff(16, "disputed"):
            continue  # Its attempt to make a key has ended.
        # A copy's corrections are compared with its roll anew each time, and so only while it is a draft.
        if not isinstance(command, c.CastBallot | c.CopyCorrections | c.WithApiKey) and command not in (
            undone.open(),
            undone.trustee(1),
        ):
            assert made.submit(command) == Known(index[number]), type(command).__name__


def test_a_double_vote_is_refused_and_leaves_no_entry() -> None:
    ledger = voted()
    entries = list(ledger.entries)
    refused(ledger, LIFE.cast(LIFE.voters[0], "no"), "AlreadyCast")
    assert ledger.entries == entries


def test_a_cast_is_known_until_it_is_published_and_from_then_on_all_are_answered_alike() -> None:
    """Whoever reads the board can send its ballots again, and learns nothing but that they are on the board."""
    made = closed()
    cast = LIFE.cast(LIFE.voters[0])
    index = next(entry.index for entry in made.entries if entry.private == cast.body)
    assert made.submit(cast) == Known(index)
    made.record_all(LIFE.board())
    before = [made.submit(LIFE.cast(voter)) for voter in LIFE.voters]
    assert len({repr(answer) for answer in before}) == 1
    refused(made, cast, "AlreadyPublished")
    made.record_all([LIFE.erase()])
    assert [made.submit(LIFE.cast(voter)) for voter in LIFE.voters] == before
    refused(made, LIFE.cast(LIFE.voters[0], "no"), "AlreadyPublished")


# -- too early, too late

STAGES = ("nothing", "draft", "scheduled", "open", "closed", "published", "tallied", "cancelled")
LATER = "scheduled open closed published tallied cancelled"
DRAFT_ONLY = {"NotADraft": LATER}
OPEN_ONLY = {
    "ElectionNotOpen": "draft scheduled",
    "ElectionClosed": "closed published tallied",
    "ElectionCancelled": "cancelled",
}
TIMELY: list[tuple[c.Command, dict[str, str]]] = [
    (c.AmendElection(stuff(16), LIFE.election, LIFE.organiser, b"{}"), DRAFT_ONLY),
    (LIFE.add("new"), DRAFT_ONLY),
    (LIFE.list_roll(0), DRAFT_ONLY),
    (LIFE.invite(9), DRAFT_ONLY),
    (LIFE.decline(1), DRAFT_ONLY),
    (LIFE.start(), {"NotOpen": "draft"}),
    (LIFE.issue("voter 9"), OPEN_ONLY | {"NotOnRoll": "open"}),
    (LIFE.cast("voter 9"), OPEN_ONLY),
    (LIFE.end_epoch(), {"NotOpen": "draft scheduled closed published tallied cancelled", "NoEpochs": "open"}),
    (LIFE.close(), {"NotOpen": "draft scheduled cancelled"}),
    (LIFE.cancel(), {"TooLate": "closed published tallied"}),
    (LIFE.claim("voter 9"), {"NotClosed": "draft scheduled open cancelled"}),
    (LIFE.publish(0, BODIES, last=True), {"NotClosed": "draft scheduled open published tallied cancelled"}),
    (LIFE.erase(), {"NotPublished": "draft scheduled open closed"}),
    (LIFE.release(1), {"NotPublished": "draft scheduled open closed cancelled"}),
    (LIFE.seeds(0, last=True), {"NotPublished": "draft scheduled open closed tallied cancelled"}),
    (LIFE.tally(), {"NotPublished": "draft scheduled open closed cancelled"}),
    (LIFE.attest(1), {"NotTallied": "draft scheduled open closed published cancelled"}),
    (LIFE.order_mail(), {"NotOpen": "closed published tallied cancelled"}),
    (
        LIFE.order_mail("reminder"),
        {"NotOpen": "draft scheduled closed published tallied cancelled"},
    ),
    (
        LIFE.order_mail("result"),
        {"NotOpen": "draft scheduled open closed published cancelled"},
    ),
]
"""In which stages of its election a command is refused, and how."""


@cache
def at(stage: str) -> Ledger:
    """An election that is so far. Tests share it, and record nothing there."""
    if stage == "nothing":
        return Ledger()
    if stage == "scheduled":
        return drafted(LIFE.open())
    return opened(LIFE.cancel()) if stage == "cancelled" else LIFE.until(stage)


@pytest.mark.parametrize(
    ("command", "refusals"), TIMELY, ids=lambda one: type(one).__name__ if isinstance(one, c.Command) else ""
)
def test_what_comes_too_early_or_too_late_is_refused(command: c.Command, refusals: dict[str, str]) -> None:
    expected = {stage: refusal for refusal, stages in refusals.items() for stage in stages.split()}
    expected["nothing"] = "UnknownElection"
    decisions = {stage: decide(at(stage).state, command, VOTING_US) for stage in STAGES}
    assert {stage: one.name for stage, one in decisions.items() if isinstance(one, Refusal)} == expected


VOTING: list[Callable[[], c.Command]] = [lambda: LIFE.issue(LIFE.voters[0]), lambda: LIFE.cast(LIFE.voters[0])]


@pytest.mark.parametrize("make", VOTING, ids=["issue", "cast"])
def test_voting_is_possible_from_the_opening_to_the_close_and_not_a_microsecond_more(
    make: Callable[[], c.Command],
) -> None:
    made = drafted(LIFE.open())
    refused(made, LIFE.start(), "NotDue", OPENS_US - 1)
    refused(made, make(), "ElectionNotOpen")
    accepted(made, LIFE.start(), OPENS_US)
    refused(made, make(), "ElectionClosed", CLOSES_US)
    accepted(made, make(), CLOSES_US - 1)


def test_the_schedule_closes_an_election_when_its_time_has_come_by_the_leaders_clock() -> None:
    """A node with a fast clock may think an election due that is not."""
    made = voted()
    refused(made, LIFE.close(by=b""), "NotDue", CLOSES_US - 1)
    [draft] = accepted(made, LIFE.close(by=b""), CLOSES_US)
    assert (decode_map(draft.public)["by"], decode_map(draft.public)["casts"]) == (b"", len(LIFE.voters))


def test_an_election_that_is_closed_by_hand_has_no_end_of_its_own() -> None:
    life = Life(closes_us=0)
    made = life.until("open")
    accepted(made, life.issue(life.voters[0]), CLOSES_US * 2)
    refused(made, life.close(by=b""), "NotDue", CLOSES_US * 2)


# -- accounts


def test_an_address_with_an_account_gets_no_second_one() -> None:
    made = Ledger(LIFE.register("ada"))
    refused(made, c.RegisterUser(stuff(16), stuff(16), LIFE.tag("ada"), "", b""), "AddressTaken")


def test_personal_data_is_never_public() -> None:
    for entry in Ledger(*WHOLE).entries:
        for secret in (b"@example.org", b"$2b$", LIFE.tag("organiser"), b"PRIVATE KEY"):
            assert secret not in entry.public, entry.kind


def test_only_the_accounts_own_password_is_changed() -> None:
    made = Ledger(LIFE.register("ada"), LIFE.register("bo"))
    refused(made, c.ChangePassword(stuff(16), LIFE.user("cy"), LIFE.tag("cy"), b"$"), "UnknownUser")
    refused(made, c.ChangePassword(stuff(16), LIFE.user("bo"), LIFE.tag("ada"), b"$"), "UnknownUser")


def test_only_known_roles_go_to_known_users() -> None:
    made = Ledger(*LIFE.people())
    refused(made, LIFE.grant("king"), "UnknownRole")
    refused(made, c.GrantRole(bytes(16), stuff(16), "admin", b""), "UnknownUser")
    accepted(made, LIFE.grant("admin"))


def test_a_role_that_was_taken_away_does_not_come_back_with_a_late_retry() -> None:
    made = Ledger(*LIFE.people())
    refused(made, LIFE.withdraw("trustee"), "RoleNotHeld")
    granted = made.submit(LIFE.grant())
    accepted(made, LIFE.withdraw())
    assert made.submit(LIFE.grant()) == granted
    assert made.row("roles", LIFE.organiser, "organiser")["withdrawn_at"] == made.entries[-1].index
    accepted(made, c.GrantRole(stuff(16, "anew"), LIFE.organiser, "organiser", b""))
    assert made.row("roles", LIFE.organiser, "organiser")["withdrawn_at"] is None


# -- the draft


@pytest.mark.parametrize(
    "command",
    [
        c.AmendElection(stuff(16), LIFE.election, LIFE.user("bo"), b"{}"),
        c.AddVoters(stuff(16), LIFE.election, LIFE.user("bo"), []),
        LIFE.open(organiser=LIFE.user("bo")),
        LIFE.close(LIFE.user("bo")),
        c.CancelElection(LIFE.election, LIFE.user("bo")),
        c.OrderMail(stuff(16), LIFE.election, LIFE.user("bo"), "invitation"),
        msgspec.structs.replace(LIFE.invite(3), organiser=LIFE.user("bo")),
        msgspec.structs.replace(LIFE.decline(1), organiser=LIFE.user("bo")),
    ],
    ids=lambda command: type(command).__name__,
)
def test_only_the_organiser_acts_on_an_election(command: c.Command) -> None:
    refused(drafted(), command, "NotOrganiser")


def test_a_voter_is_on_the_roll_once_however_often_it_is_listed() -> None:
    """Two rows of one key in one entry would fold differently in a table and in a dictionary."""
    made, one, other = Ledger(*LIFE.people(), LIFE.draft()), LIFE.new_voter("a"), LIFE.new_voter("a", 5)
    voters = [one, other, msgspec.structs.replace(one, tag=LIFE.tag("b"), weight=2)]
    [draft] = accepted(made, c.AddVoters(stuff(16), LIFE.election, LIFE.organiser, voters))
    assert decode_map(draft.public)["voters"] == [[LIFE.listed("a"), 1]]
    [draft] = accepted(made, c.AddVoters(b"again", LIFE.election, LIFE.organiser, [other]))
    assert decode_map(draft.public)["voters"] == []
    assert made.row("elections", LIFE.election)["roll_size"] == 1


# -- opening


def test_opening_freezes_the_roll_and_the_definition_in_that_order() -> None:
    """Two entries may be parted by a change of leader. Then the opening is taken up again."""
    roll, opening = accepted(drafted(), LIFE.open())
    assert (roll.kind, opening.kind) == ("RollFrozen", "ElectionOpened")
    assert decode_map(opening.public)["eid"] == LIFE.eid
    made = drafted()
    made.record([roll])
    refused(made, LIFE.open(root=stuff(32, "another")), "RollChanged")
    assert [draft.kind for draft in accepted(made, LIFE.open())] == ["ElectionOpened"]


def test_a_large_roll_is_listed_in_parts_and_begun_anew_when_it_changes() -> None:
    made, whole = drafted(), LIFE.open()
    refused(made, LIFE.list_roll(2, b"leaf"), "RollChanged")
    made.record_all([LIFE.list_roll(0, b"leaf"), LIFE.change_voter(LIFE.voters[0], 5)])
    refused(made, LIFE.list_roll(1, b"leaf"), "RollChanged")
    rest = msgspec.structs.replace(whole, leaves=whole.leaves[1:], listed=1)
    refused(made, rest, "RollChanged")
    accepted(made, LIFE.list_roll(0, whole.leaves[0]))
    [roll, _opening] = accepted(made, rest)
    assert decode_map(roll.public)["size"] == len(whole.leaves)


def test_a_roll_that_changed_meanwhile_or_is_empty_is_not_opened() -> None:
    for leaves in (LIFE.leaves[:-1], [*LIFE.leaves, b"leaf"]):
        refused(drafted(), LIFE.open(leaves=leaves), "RollChanged")
    refused(Ledger(*LIFE.people(), LIFE.draft()), LIFE.open(leaves=[], draft_changes=1), "RollChanged")


def test_an_election_that_would_close_before_it_opens_is_not_opened() -> None:
    refused(drafted(), LIFE.open(), "BadDefinition", now_us=CLOSES_US)


def test_only_the_newest_draft_is_opened_and_once() -> None:
    refused(Ledger(), LIFE.open(), "UnknownElection")
    refused(drafted(), LIFE.open(draft=b'{"title":"NewEvent"}', draft_changes=1), "DraftChanged")
    refused(drafted(LIFE.cancel()), LIFE.open(), "NotADraft")
    refused(opened(), LIFE.open(definition=Life(closes_us=CLOSES_US + 1).definition), "AlreadyOpened")


def test_a_draft_is_public_only_once_its_election_opens() -> None:
    made = drafted()
    words = [entry for entry in made.entries if entry.kind in ("ElectionDrafted", "ElectionAmended")]
    assert [entry.private for entry in words] == [LIFE.draft().draft, LIFE.amend().draft]
    assert all(b"title" not in entry.public for entry in words)
    accepted(made, LIFE.open())
    opened = made.entries[-1].fields
    assert (opened["draft"], opened["draft_salt"]) == (LIFE.amend().draft, LIFE.open().draft_salt)


def test_a_draft_that_an_earlier_version_made_public_opens_as_before() -> None:
    made = Ledger(*LIFE.people())
    old = {"draft": LIFE.words(), "draft_changes": 0, "draft_salt": b""}
    made.record(happens(e.ElectionDrafted(election=LIFE.election, organiser=LIFE.organiser, draft=LIFE.words())))
    made.record_all([LIFE.add(*LIFE.voters), *LIFE.trusting()])
    refused(made, LIFE.open(**old | {"draft": b'{"title":"Other"}'}), "DraftChanged")
    accepted(made, LIFE.open(**old))
    assert "draft" not in made.entries[-1].fields


@pytest.mark.parametrize("definition", [b"", b"{}", LIFE.definition + b" "])
def test_a_definition_that_cannot_be_read_is_refused_before_it_is_recorded(definition: bytes) -> None:
    """Every node folds what is recorded: it would stop them all."""
    refused(drafted(), LIFE.open(definition=definition), "BadDefinition")


# -- voting


def test_a_credential_goes_only_to_a_voter_on_the_roll() -> None:
    refused(opened(), LIFE.issue(LIFE.voters[0], eid=OTHER.eid), "WrongElection")
    refused(opened(), LIFE.issue("organiser"), "NotOnRoll")


def test_a_ballot_of_this_election_is_private_and_any_other_is_refused() -> None:
    made = opened()
    [draft] = accepted(made, LIFE.cast("a"))
    assert draft.private == LIFE.body("a")
    assert decode_map(draft.public) == {"election": LIFE.election, "eid": LIFE.eid}
    refused(made, c.CastBallot(LIFE.election, LIFE.body("a", eid=OTHER.eid)), "WrongElection")
    refused(made, c.CastBallot(LIFE.election, LIFE.body("a") + b"\0"), "MalformedBallot")


def test_a_recorded_ballot_gets_no_receipt_from_another_election() -> None:
    made = opened(LIFE.cast("a"), *OTHER.people(), *OTHER.drafting(), *OTHER.opening())
    refused(made, c.CastBallot(OTHER.election, LIFE.body("a")), "WrongElection")


# -- after the close


def test_seeds_follow_the_board_in_order() -> None:
    made = published()
    refused(made, LIFE.seeds(1, last=True), "OutOfOrder")
    accepted(made, LIFE.seeds(0, last=False))
    refused(made, c.PublishSeeds(LIFE.election, 0, True, []), "OutOfOrder")


def test_a_count_that_differs_makes_the_election_disputed() -> None:
    made = tallied()
    for node, document, agrees in ((1, LIFE.tally().document, True), (2, b"another count", False)):
        [draft] = accepted(made, LIFE.attest(node, document))
        assert decode_map(draft.public)["agrees"] is agrees
        assert made.row("elections", LIFE.election)["disputed"] is not agrees


def test_unused_credentials_are_claimed_until_the_time_that_the_close_states() -> None:
    life = Life("window", claims_s=60)
    made = life.until("open", *map(life.issue, life.voters))
    [draft] = accepted(made, life.close())
    until_us = decode_map(draft.public)["claims_until_us"]
    assert until_us == VOTING_US + 60_000_000
    accepted(made, life.claim("voter 0"), until_us - 1)
    refused(made, life.claim("voter 1"), "ClaimsClosed", until_us)
    assert isinstance(made.submit(life.claim("voter 0"), until_us), Known), "the same claim is known for ever"


def test_unused_credentials_are_claimed_also_after_the_count() -> None:
    """Publication, erasure and count follow the close within seconds: none of them shuts the holders out."""
    cast = ("voter 0", "voter 1")
    made = opened(*LIFE.voting(*cast), LIFE.close())
    rest: list[c.Command] = [LIFE.erase(), *map(LIFE.release, LIFE.trustees), LIFE.tally(), LIFE.attest(1)]
    for command in [*LIFE.board(*cast), *rest]:
        accepted(made, command)
        refused(made, LIFE.claim("voter 0"), "AlreadyCast")
    refused(made, LIFE.claim("voter 2", eid=OTHER.eid), "WrongElection")
    accepted(made, LIFE.claim("voter 2"))
    assert made.row("elections", LIFE.election)["unused"] == 1


# -- one key, one purpose

IDENTITY = stuff(384, "identity")


@pytest.mark.parametrize("kind", ["voter", "invited trustee", "the cluster as a trustee", "registrar", "node"])
def test_no_key_that_was_ever_used_is_enrolled_by_anybody_else(kind: str) -> None:
    """A trustee's private half is public after the count: whoever enrolled it would spoil every later audit."""
    made = drafted(*ALONE.drafting(), ALONE.open())
    made.record(identity_enrolled(LIFE.organiser, IDENTITY))
    definition = decode_definition(ALONE.definition)
    moduli: dict[str, bytes] = {
        "voter": IDENTITY,
        "invited trustee": LIFE.trustee(1).n,
        "the cluster as a trustee": bytes.fromhex(definition.trustees[0].n),
        "registrar": bytes.fromhex(definition.registrars[0].n),
        "node": made.entries[0].fields["nodes"][0]["rsa"],
    }
    made.record_all([LIFE.invite(7)])
    refused(made, msgspec.structs.replace(LIFE.trustee(7), n=moduli[kind]), "KeyReused")


def test_an_election_is_not_opened_under_keys_that_were_used_before() -> None:
    used = ALONE.until("draft")
    taken = bytes.fromhex(decode_definition(ALONE.definition).registrars[0].n)
    used.record(identity_enrolled(LIFE.organiser, taken))
    refused(used, ALONE.open(), "KeyReused")
