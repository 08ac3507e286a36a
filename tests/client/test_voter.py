"""A voter against a cluster in memory: the whole way to a verified receipt, and everything that must stop it."""

from typing import Any

import msgspec
import pytest

from ballot.client.api import NoAnswer, Refused
from ballot.client.member import Attendee, OpenVote
from ballot.client.trust import Fork, Untrusted
from ballot.client.voter import NotReady
from ballot.client.wallet import decode_secrets
from ballot.ledger.format import rsa
from ballot.ledger.format.base64url import b64
from ballot.schemes.blind.client.ballot import context_of
from ballot.schemes.blind.voting.ballot import parse_ballot, verify_credential, verify_signature
from ballot.schemes.blind.voting.definition import Registrar, pad_length
from ballot.schemes.blind.voting.envelope import open_with_keys
from ballot.schemes.blind.voting.signatures import BlindError
from ballot.voting.choice import InvalidChoice, decode_choice
from ballot.voting.definitions.definition import decode_definition, election_id
from tests.world.cluster import ANSWERS, QUESTION, MemoryCluster, Scene, make_definition
from tests.world.election import ELECTION
from tests.world.keys import key, modulus


@pytest.fixture
def scene() -> Scene:
    scene = Scene()
    scene.cluster.open()
    return scene


async def test_a_vote_is_recorded_and_can_be_opened_and_counted(scene: Scene) -> None:
    election = await scene.ready()
    body = scene.voter.fill_in(election, ANSWERS)
    index = await scene.voter.accept(election, await scene.cast(election))
    assert scene.voter.recheck(election) == index
    assert scene.cluster.entries[index - 1].private == body
    ballot = parse_ballot(body)
    verify_signature(ballot)
    verify_credential(modulus("registrar"), ballot.eid, ballot.bpk, ballot.prefix, ballot.credential)
    opened = open_with_keys(context_of(election, ballot.bpk), ballot.envelope, {1: key("trustee")})
    assert decode_choice([QUESTION], opened.choice) == ANSWERS


def as_in_a_stream(cluster: MemoryCluster, **changes: Any) -> OpenVote:
    entry, data = cluster.entries[cluster.opened_at - 1], cluster.definition
    proof = cluster.tree.inclusion_proof(entry.index - 1, len(cluster.entries))
    shown = {"header": b64(entry.header), "public": b64(entry.public), "note": cluster.note().decode()}
    shown |= {"proof": list(map(b64, proof))} | changes
    return OpenVote(ELECTION, election_id(data), decode_definition(data), entry.index, shown)


async def test_in_a_meeting_a_voter_asks_for_nothing_that_the_stream_brought(scene: Scene) -> None:
    await Attendee(scene.voter, bytes(16)).vote(as_in_a_stream(scene.cluster), ANSWERS)
    asked = [path.partition("?")[0].rpartition("/")[2] for _, _, path, *_ in scene.line.requests]
    assert asked == [b64(ELECTION), "consistency", "credential", "votes", "consistency"]


@pytest.mark.parametrize("forged", ["header", "public", "note", "proof"])
async def test_what_the_stream_brought_is_verified_before_a_credential_is_asked_for(scene: Scene, forged: str) -> None:
    cluster = scene.cluster
    forgeries = {
        "header": b64(cluster.entries[0].header),
        "public": b64(cluster.entries[0].public),
        "note": cluster.note(signers=[1]).decode(),
        "proof": [b64(bytes(32))],
    }
    with pytest.raises(Untrusted):
        await Attendee(scene.voter, bytes(16)).vote(as_in_a_stream(cluster, **{forged: forgeries[forged]}), ANSWERS)
    assert not cluster.issued


async def test_the_registrar_never_sees_key_or_credential(scene: Scene) -> None:
    election = await scene.ready()
    secrets = decode_secrets(scene.store.load(election.eid.hex()) or b"")
    (blinded,) = scene.cluster.issued
    assert blinded == secrets.blinded
    assert secrets.credential not in (blinded, scene.cluster.issued[blinded])


async def test_secrets_are_stored_before_the_request_goes_out(scene: Scene) -> None:
    scene.cluster.issued[b"for another key"] = b""
    with pytest.raises(Refused, match="AlreadyIssued"):
        await scene.ready()
    eid = election_id(scene.cluster.definition)
    assert decode_secrets(scene.store.load(eid.hex()) or b"").ballot_key == rsa.dump_private(key("ballot0"))


async def test_a_restarted_voter_asks_again_with_the_same_blinded_message(scene: Scene) -> None:
    election = await scene.voter.fetch_election(ELECTION)
    scene.line.mute = {0, 1, 2}
    with pytest.raises(NoAnswer):
        await scene.voter.ask_credential(election)
    scene.line.mute = set()
    scene.voter = scene.new_voter()
    await scene.ready()
    await scene.ready()
    assert scene.keys.made == 1
    assert len(scene.cluster.issued) == 1


async def test_an_unanswered_cast_is_sent_to_another_node_and_gets_the_same_receipt(scene: Scene) -> None:
    election = await scene.ready()
    scene.voter.fill_in(election, ANSWERS)
    scene.line.mute = {0}
    with pytest.raises(NoAnswer):
        await scene.voter.cast(election, 0)
    first = await scene.cast(election, 1)
    second = await scene.cast(election, 2)
    await scene.voter.accept(election, second)
    same = ("index", "header", "salt")
    assert [first[field] for field in same] == [second[field] for field in same]


async def test_the_cast_and_the_public_log_are_asked_by_nobody(scene: Scene) -> None:
    scene.voter.account.api.bearer = "abc"
    election = await scene.ready()
    scene.voter.fill_in(election, ANSWERS)
    await scene.voter.accept(election, await scene.cast(election))
    public = [r for r in scene.line.requests if r[2].startswith(("/api/ledger", "/api/votes"))]
    assert len(public) > 4
    for _node, _method, path, headers, fresh in public:
        assert fresh, path
        assert not headers.keys() & {"Authorization", "Ledger-Index", "Idempotency-Key", "Cookie"}


async def test_a_definition_that_is_not_the_one_in_the_log_is_refused(scene: Scene) -> None:
    """A registrar key shown to one voter alone would mark that voter's ballot."""
    tagging = [Registrar(1, modulus("identity0").hex())]
    scene.cluster.definition = make_definition(scene.cluster.genesis, registrars=tagging)
    with pytest.raises(Untrusted, match="not the one in the log"):
        await scene.ready()
    assert scene.cluster.issued == {}


def weighted(scene: Scene, told: int | None) -> None:
    """Two classes of weight, the voter in the heavier one, and a node that says which it is."""
    registrars = [Registrar(1, modulus("identity0").hex()), Registrar(5, modulus("registrar").hex())]
    scene.cluster.definition = make_definition(scene.cluster.genesis, registrars=registrars)
    scene.cluster.open()
    scene.line.spoil = {"weight": told}


async def test_a_credential_is_asked_for_under_the_key_of_one_s_own_weight(scene: Scene) -> None:
    weighted(scene, 5)
    election = await scene.ready()
    ballot = parse_ballot(scene.voter.fill_in(election, ANSWERS))
    verify_credential(modulus("registrar"), ballot.eid, ballot.bpk, ballot.prefix, ballot.credential)


async def test_a_node_that_lies_about_the_weight_leads_to_no_credential(scene: Scene) -> None:
    weighted(scene, 1)
    with pytest.raises(BlindError):
        await scene.ready()


@pytest.mark.parametrize("told", [None, 0, 7])
async def test_a_weight_without_a_registrar_key_is_refused(scene: Scene, told: int | None) -> None:
    weighted(scene, told)
    with pytest.raises(Untrusted, match="no registrar key for our weight"):
        await scene.ready()
    assert scene.cluster.issued == {}


async def test_a_written_name_is_sealed_in_its_normal_form(scene: Scene) -> None:
    asked = msgspec.structs.replace(QUESTION, write_ins=1)
    changes = {"questions": [asked], "pad_len": pad_length([asked])}
    scene.cluster.definition = make_definition(scene.cluster.genesis, **changes)
    scene.cluster.open()
    election = await scene.ready()
    ballot = parse_ballot(scene.voter.fill_in(election, [["Jane  DOE", 0]]))
    choice = open_with_keys(context_of(election, ballot.bpk), ballot.envelope, {1: key("trustee")}).choice
    assert decode_choice([asked], choice) == [["jane doe", 0]]


async def test_an_election_of_another_log_is_refused(scene: Scene) -> None:
    scene.cluster.definition = make_definition(scene.cluster.genesis, genesis="0" * 64)
    scene.cluster.open()
    with pytest.raises(Untrusted, match="another log"):
        await scene.voter.fetch_election(ELECTION)


async def test_a_fork_stops_the_voter_also_after_a_restart(scene: Scene) -> None:
    await scene.voter.fetch_election(ELECTION)
    scene.line.cluster = other = MemoryCluster()
    other.append("TermOpened", {"node": 9})
    other.open()
    scene.voter = scene.new_voter()
    with pytest.raises(Fork):
        await scene.voter.fetch_election(ELECTION)


async def test_a_draft_is_not_ready() -> None:
    with pytest.raises(NotReady):
        await Scene().voter.fetch_election(ELECTION)


async def test_nothing_is_sealed_without_a_credential_or_a_valid_choice(scene: Scene) -> None:
    election = await scene.voter.fetch_election(ELECTION)
    with pytest.raises(NotReady):
        scene.voter.fill_in(election, ANSWERS)
    await scene.ready()
    with pytest.raises(InvalidChoice):
        scene.voter.fill_in(election, [[7]])
    with pytest.raises(NotReady):
        await scene.voter.cast(election, 0)


async def test_a_ballot_that_is_recorded_for_another_election_does_not_count_as_recorded(scene: Scene) -> None:
    election = await scene.ready()
    body = scene.voter.fill_in(election, ANSWERS)
    index = scene.cluster.append("BallotCast", {"election": bytes(16), "eid": election.eid}, body).index
    with pytest.raises(Untrusted, match="another election"):
        await scene.voter.accept(election, {"index": index, "receipt": scene.cluster.receipt(index).decode()})


async def test_the_receipt_of_another_cast_does_not_count_as_recorded(scene: Scene) -> None:
    election = await scene.ready()
    scene.voter.fill_in(election, ANSWERS)
    other = scene.cluster.append("BallotCast", {}, b"somebody else's ballot")
    answer = await scene.cast(election)
    with pytest.raises(Untrusted, match="another ballot"):
        await scene.voter.accept(election, answer | {"receipt": scene.cluster.receipt(other.index).decode()})
    with pytest.raises(Untrusted, match="another place"):
        await scene.voter.accept(election, answer | {"index": other.index})
    with pytest.raises(Untrusted, match="no receipt"):
        await scene.voter.accept(election, {"index": answer["index"]})
    with pytest.raises(NotReady):
        scene.voter.recheck(election)


async def test_a_void_opening_is_not_believed_although_it_is_in_the_log() -> None:
    scene = Scene()
    scene.cluster.open()
    await scene.ready()
    scene.cluster.definition = make_definition(scene.cluster.genesis, title="With the leader's own keys")
    scene.cluster.opening_is_void = True
    scene.cluster.open()
    with pytest.raises(Untrusted, match="confirms this opening"):
        await scene.voter.fetch_election(ELECTION)


async def test_an_opening_is_confirmed_by_those_who_are_the_members_now() -> None:
    scene = Scene()
    scene.cluster.open()
    eid = (await scene.voter.fetch_election(ELECTION)).eid
    scene.cluster.replace(1, 4)
    scene.cluster.replace(2, 5)
    await scene.voter.log.confirm_opening(ELECTION, eid)


@pytest.mark.parametrize("times", [{"closes_us": 2}, {"opens_us": 2 * 10**15}])
async def test_a_ballot_that_is_dated_outside_the_election_does_not_count_as_recorded(times: dict[str, int]) -> None:
    scene = Scene()
    scene.cluster.definition = make_definition(scene.cluster.genesis, **times)
    scene.cluster.open()
    election = await scene.ready()
    scene.voter.fill_in(election, ANSWERS)
    with pytest.raises(Untrusted, match="outside the time"):
        await scene.voter.accept(election, await scene.cast(election))
