"""The erasure of a person: refused while an election needs them, and nothing that others are known by is lost."""

from typing import Any

import pytest
from msgspec.structs import replace as changed

from ballot.ledger.decision import Known
from ballot.ledger.format.base64url import b64
from ballot.ledger.format.entry import decode_map, parse
from ballot.voting import commands as c
from tests.world.life import Ledger, Life, accepted, refused
from tests.world.log import State

LIFE, OTHER = Life(), Life("other")
ANN, BOB, CY = LIFE.voters
TRUSTEE = "trustee 1"


def finished() -> Ledger:
    return Ledger(*LIFE.whole())


def erased(*who: str) -> Ledger:
    made = finished()
    for one in who:
        accepted(made, LIFE.erase_user(one, made.state))
    return made


def rows(made: Ledger, table: str, **values: Any) -> list[dict[str, Any]]:
    return [row for row in made.state.tables[table].values() if all(row.get(name) == values[name] for name in values)]


def parts_gone(made: Ledger) -> set[int]:
    """The entries whose private parts went with a person."""
    erasures = [entry for entry in made.entries if entry.kind == "PrivateErased" and entry.private is not None]
    return {index for entry in erasures for index, _ in entry.private_fields["parts"]}


def addresses(made: Ledger) -> dict[str, set[int]]:
    """Address to the entries whose private part, if it was not erased, holds it."""
    gone = parts_gone(made)
    found: dict[str, set[int]] = {}
    for entry in made.entries:
        if entry.kind in ("UserRegistered", "VotersAdded", "AddressesKept") and entry.index not in gone:
            fields = entry.private_fields
            for address in [fields.get("address"), *(one[2] for one in fields.get("addresses", ()))]:
                if address is not None:
                    found.setdefault(address, set()).add(entry.index)
    return found


def trustee_gone(made: Ledger) -> c.EraseUser:
    """The erasure of the first trustee, whose address is in the private part of the invitation."""
    [entry] = [one for one in made.entries if one.kind == "TrusteeInvited" and one.fields["user"] == LIFE.user(TRUSTEE)]
    return LIFE.erase_user(TRUSTEE, made.state, parts=[c.Part(entry.index, "TrusteeInvited")])


# -- who stays


@pytest.mark.parametrize("stage", ["draft", "open", "closed", "published"])
def test_whoever_an_election_needs_that_is_not_over_stays(stage: str) -> None:
    made = LIFE.until(stage)
    for command in (LIFE.erase_user(ANN, made.state), LIFE.erase_user("organiser", made.state), trustee_gone(made)):
        assert b64(LIFE.election) in refused(made, command, "OnActiveRoll")


def test_a_cancelled_election_needs_nobody_and_none_needs_a_trustee_who_was_withdrawn() -> None:
    made = LIFE.until("draft", LIFE.decline(1))
    accepted(made, trustee_gone(made))
    accepted(made, LIFE.cancel())
    accepted(made, LIFE.erase_user(ANN, made.state))


def test_who_is_put_on_a_roll_meanwhile_stays_there_as_if_it_came_after() -> None:
    """The one who asked had looked before the second roll was made."""
    made = finished()
    command = LIFE.erase_user(ANN, made.state)
    on_both = changed(command, elections=[LIFE.election, OTHER.election])
    refused(made, on_both, "RollChanged")
    late = changed(LIFE.new_voter(ANN), voter=OTHER.listed(ANN))
    made.record_all([OTHER.register("organiser"), OTHER.draft(), changed(OTHER.add(), voters=[late])])
    refused(made, on_both, "OnActiveRoll")
    accepted(made, command)
    assert [row["election"] for row in rows(made, "roll_tags", tag=LIFE.tag(ANN))] == [OTHER.election]


def test_only_ones_own_elections_are_named() -> None:
    made = finished()
    made.record_all([OTHER.register("organiser"), OTHER.draft()])
    for election in (OTHER.election, b"e" * 16):
        refused(made, changed(LIFE.erase_user("organiser", made.state), organises=[election]), "AccountChanged")
    command = trustee_gone(made)
    for trustee in ((OTHER.election, LIFE.user(TRUSTEE)), (LIFE.election, OTHER.user(TRUSTEE))):
        refused(made, changed(command, trustee_of=[trustee]), "AccountChanged")
    accepted(made, command)


# -- what stays


def test_the_others_on_a_roll_keep_their_addresses_and_the_one_who_goes_leaves_none() -> None:
    before, made = addresses(finished()), erased(ANN)
    after = addresses(made)
    assert set(before) - set(after) == {f"{ANN}@example.org"}
    kept = next(entry.index for entry in made.entries if entry.kind == "AddressesKept")
    others = {f"{BOB}@example.org", f"{CY}@example.org"}
    assert {address for address, places in after.items() if kept in places} == others
    for who in (BOB, CY):
        assert rows(made, "roll_tags", voter=LIFE.listed(who))[0]["address_at"] == kept
    assert not rows(made, "accounts", user_id=LIFE.user(ANN)) + rows(made, "roll_tags", voter=LIFE.listed(ANN))
    assert rows(made, "mail") == rows(finished(), "mail") != [], "the totals of mail stay"


def test_everybody_may_go_one_after_the_other() -> None:
    made = erased(ANN, BOB, CY)
    assert set(addresses(made)) == {"organiser@example.org"}
    assert not rows(made, "roll_tags")


def test_what_is_public_of_a_voter_stays_and_of_an_erasure_names_nobody() -> None:
    before, made = finished(), erased(ANN)
    for table in ("users", "credentials", "board", "elections", "trustees", "roll"):
        assert before.state.tables[table] == made.state.tables[table], table
    for entry in made.entries:
        if entry.kind == "AddressesKept" or entry.fields.get("reason") == "person":
            assert not {LIFE.user(ANN), LIFE.listed(ANN), LIFE.listed(BOB), LIFE.election} & {*entry.fields.values()}
            assert len(entry.public) < 100, "nor in some other field"


# -- what came meanwhile, and what is left out


def test_two_erasures_at_once_bring_nobody_back() -> None:
    """Both had read the same roll: the second would write down the first one's address again."""
    made = finished()
    first, second = LIFE.erase_user(ANN, made.state), LIFE.erase_user(BOB, made.state)
    accepted(made, first)
    refused(made, second, "RollChanged")
    accepted(made, LIFE.erase_user(BOB, made.state))


def test_a_password_set_meanwhile_is_not_left_behind() -> None:
    made = finished()
    command = LIFE.erase_user(ANN, made.state)
    accepted(made, LIFE.change_password(ANN))
    refused(made, command, "AccountChanged")


def test_a_roll_that_is_left_out_is_not_left_behind_and_nothing_goes_that_is_not_of_persons() -> None:
    made = finished()
    command = LIFE.erase_user(ANN, made.state)
    refused(made, changed(command, rolls=[]), "RollChanged")
    unnamed = [part for part in command.parts if part.index != command.rolls[0].source]
    refused(made, changed(command, parts=unnamed), "RollChanged")
    for kind in ("BallotCast", "ElectionOpened", "TrusteeKeyReleased", ""):
        refused(made, changed(command, parts=[*command.parts, c.Part(9, kind)]), "MalformedCommand")


def test_who_is_gone_is_unknown_and_an_address_that_comes_back_is_somebody_new() -> None:
    made = finished()
    command = LIFE.erase_user(ANN, made.state)
    accepted(made, command)
    assert made.submit(command) == Known(made.entries[-1].index)
    refused(made, changed(LIFE.erase_user(ANN, made.state), command=b"x" * 16), "UnknownUser")
    refused(made, LIFE.change_password(ANN), "UnknownUser")
    [new] = accepted(made, changed(LIFE.register(ANN), command=b"again", user=b"n" * 16))
    assert decode_map(new.public)["user"] == b"n" * 16


def test_a_node_that_never_saw_the_erased_parts_has_the_same_state() -> None:
    """It was away: what reaches it has no private parts where the others have erased them."""
    made, late = erased(ANN), State()
    gone, casts = parts_gone(made), range(1, 10)
    for entry in made.entries:
        bare = entry.index in gone or (entry.kind == "BallotCast" and entry.index in casts)
        late.apply(parse(entry.header, entry.public) if bare else entry)
    for table in made.state.tables:
        strip = {"at"} if table in ("accounts", "roll_tags") else set()
        assert _without(made.state.rows()[table], strip) == _without(late.rows()[table], strip), table


def _without(rows: dict[Any, Any], columns: set[str]) -> dict[Any, Any]:
    return {key: {name: row[name] for name in row if name not in columns} for key, row in rows.items()}
