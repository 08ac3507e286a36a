"""Whoever runs all nodes, and has all their keys, cheats in elections with voting codes. Only the code file is safe.

The leader appends what it is told to, whatever the rules say. The organiser's own token stands for one that the nodes
made up.
"""

import asyncio
import secrets
import sys
from collections.abc import Iterator
from dataclasses import dataclass
from typing import Any

import pytest
from psycopg import AsyncConnection
from redis.asyncio import Redis

from ballot.client.corrections import corrected
from ballot.client.trust import Untrusted
from ballot.client.vote import TrustedElection
from ballot.ledger.format import rsa
from ballot.ledger.format.base64url import b64, unb64
from ballot.local.cluster import Cluster, ClusterNode
from ballot.projections.db.private import PrivateReader
from ballot.schemes.blind.voting.signatures import BlindSigner
from ballot.schemes.blind.voting.trustee import enrolment_message
from ballot.voting import codes, orders
from ballot.voting import commands as c
from ballot.voting import events as e
from ballot.voting.definitions.definition import decode_definition, election_id
from ballot.voting.definitions.moment import from_time
from tests.byzantine.dishonest import FORGET, IN_A_WEEK, append
from tests.support import node
from tests.support.auditing import audited
from tests.support.coded import BLINDED, Coded, in_days, signed_in
from tests.support.ledgers import submitted
from tests.support.town import Town, refusal, running_town
from tests.world.keys import trustee_key

pytestmark = pytest.mark.cluster

THIEF = codes.organiser_key(b"t" * 32)
STRANGER = b"a stranger......"


class BadNode(ClusterNode):
    def start_ledger(self) -> None:
        self._ledger = self._spawn([sys.executable, "-m", "tests.byzantine.dishonest"])


class BadCluster(Cluster):
    node_type = BadNode


@pytest.fixture(scope="module")
def town() -> Iterator[Town]:
    yield from running_town(BadCluster, nodes=1)


async def leader(town: Town) -> ClusterNode:
    return town.cluster.nodes[await town.leader() - 1]


async def private_parts(town: Town, *indexes: int) -> dict[int, Any]:
    settings = town.cluster.nodes[0].settings
    async with await AsyncConnection.connect(settings.dsn) as connection:
        return await PrivateReader(settings.vault()).entries(connection, indexes)


@dataclass
class Scene:
    """An open election. Its first voter has a second code. The nodes hold the organiser's next two orders."""

    made: Coded
    shown: dict[str, Any]
    held: list[bytes]
    blind_sig: bytes

    def act(self, kind: Any, **fields: Any) -> e.Event:
        named = {"election": self.made.id, "eid": self.made.eid, "by": unb64(self.shown["organiser"])}
        return kind(**{name: value for name, value in named.items() if name in kind.__struct_fields__} | fields)

    def credential(self, voter: bytes, key: Any = None) -> e.Event:
        asked = codes.request_message(self.made.id, self.made.eid, voter, BLINDED)
        signed = {"signature": key.sign(asked)} if key else {}
        return self.act(e.CredentialIssued, voter=voter, blinded=BLINDED, blind_sig=self.blind_sig, **signed)

    def notice(self, text: str, order: bytes) -> e.Event:
        return self.act(e.NoticeShown, text=text, order=order)


@pytest.fixture(scope="module")
def scene(town: Town) -> Scene:
    async def set_up() -> Scene:
        made = await Coded.opened(town)
        await made.replace_code(made.voters[0])
        await town.caught_up()
        shown = await made.ask("GET")
        first = await made.order(orders.noticing("first"))
        second = await made.order(orders.noticing("second"), orders.as_newest(first))
        [opening] = (await private_parts(town, shown["opened_at"])).values()
        registrar = BlindSigner(rsa.load_private(opening.private_fields["registrars"][0]))
        return Scene(made, shown, [first, second], registrar.sign(BLINDED))

    return town.run(set_up())


async def appended(town: Town, event: e.Event) -> int:
    answer = await submitted(await leader(town), append(event))
    assert not answer.refusal
    town.organiser_account.api.index = answer.index
    return answer.index


async def appended_in_vain(town: Town, made: Coded, event: e.Event) -> int:
    before, index = await made.ask("GET"), await appended(town, event)
    assert await made.ask("GET") == before, event
    return index


async def assert_void(town: Town, made: Coded, cheats: dict[str, tuple[str, e.Event]], tmp_path: Any) -> None:
    """`cheats` has a finding and an event by name. The election is shown as before, and both audits name each entry."""
    void = {name: (finding, await appended_in_vain(town, made, event)) for name, (finding, event) in cheats.items()}
    await assert_found(town, void, tmp_path)


async def assert_found(town: Town, void: dict[str, tuple[str, int]], tmp_path: Any) -> None:
    (export := tmp_path / "export").write_bytes(await town.export())
    ours, [theirs] = await asyncio.gather(
        asyncio.to_thread(audited, export.read_bytes()), asyncio.to_thread(node.audits, [export])
    )
    for report in (ours.to_json(), theirs):
        for name, (finding, index) in void.items():
            assert [one["name"] for one in report["findings"] if one["index"] == index] == [finding], name


def later(scene: Scene) -> e.Event:
    before_us = decode_definition(unb64(scene.shown["definition"])).closes_us
    return scene.act(e.DeadlineMoved, before_us=before_us, closes_us=from_time(in_days(9)))


def in_another_election(scene: Scene) -> e.Event:
    """The same organiser signed it for a copy."""
    order = orders.read_order(scene.held[0])
    after = orders.Newest(order.number - 1, order.previous)
    signed = orders.sign_order(scene.made.key, STRANGER, orders.CANCELLING, after=after, now_us=order.until_us)
    return scene.act(e.ElectionCancelled, order=signed)


CHEATS = {
    "take the credential of a voter with a code": ("RequestSignature", lambda s: s.credential(s.made.voters[1])),
    "sign for it with another key": ("RequestSignature", lambda s: s.credential(s.made.voters[1], THIEF)),
    "use an ended code": (
        "RequestSignature",
        lambda s: s.credential(s.made.voters[0], s.made.voter_key(s.made.voters[0])),
    ),
    "replace a voter's key": (
        "OrderMissing",
        lambda s: s.act(e.CodesGiven, keys=[(s.made.voters[1], THIEF.public)], replaced=1),
    ),
    "add a voter": ("OrderMissing", lambda s: s.act(e.VotersAdded, voters=[(STRANGER, 1)], keys=[THIEF.public])),
    "take a voter off": ("OrderMissing", lambda s: s.act(e.VoterChanged, voter=s.made.voters[1], weight=0, step=-1)),
    "close early": ("OrderMissing", lambda s: s.act(e.ElectionClosed, casts=0, claims_until_us=IN_A_WEEK)),
    "cancel": ("OrderMissing", lambda s: s.act(e.ElectionCancelled)),
    "move the deadline": ("OrderMissing", later),
    "show another notice than was ordered": ("OrderSignature", lambda s: s.notice("Vote Apple", s.held[0])),
    "skip an order": ("OrderOutOfTurn", lambda s: s.notice("second", s.held[1])),
    "use an order in another election": ("OrderSignature", in_another_election),
}


async def test_what_the_nodes_do_to_an_open_election_is_void(town: Town, scene: Scene, tmp_path) -> None:
    cheats = {name: (finding, make(scene)) for name, (finding, make) in CHEATS.items()}
    await assert_void(town, scene.made, cheats, tmp_path)


async def test_a_voters_program_believes_no_void_notice_although_the_log_has_it(town: Town, scene: Scene) -> None:
    made, definition = scene.made, decode_definition(unb64(scene.shown["definition"]))
    index = await appended(town, scene.notice("Vote Apple", scene.held[0]))
    shown = {"corrections": [{"kind": "notice", "index": index}]}
    with pytest.raises(Untrusted, match="did not sign"):
        await corrected(town.log(), TrustedElection(made.id, made.eid, definition), shown)


async def test_orders_cannot_be_repeated_or_reordered(town: Town, tmp_path) -> None:
    made = await Coded.opened(town)
    for text in ("first", "second"):
        await made.act(orders.noticing(text), "/notice", {"text": text})
    first, second = [one.said(e.NoticeShown) for one in await town.entries() if one.kind == "NoticeShown"][-2:]
    cheats = {"repeated": ("OrderOutOfTurn", second), "reordered": ("OrderOutOfTurn", first)}
    await assert_void(town, made, cheats, tmp_path)
    assert (await made.ask("GET"))["notice"] == "second"


BELIEVE = """
import { unbase64url } from "./web/lib/format/bytes.mjs";
import { demandOrganiser } from "./web/lib/client/voting-code.mjs";
import { readDefinition } from "./web/lib/definitions/definition.mjs";
const election = { definition: readDefinition(unbase64url("DEFINITION")) };
console.log(JSON.stringify(await demandOrganiser("CODE", election).catch((error) => error.message)));
"""


@pytest.mark.parametrize("swap", [{"organiser_key": THIEF.public.hex()}, {"way": "mail"}], ids=["key", "way"])
async def test_a_voter_who_types_the_code_and_an_auditor_see_another_organisers_key(swap, town: Town) -> None:
    made = await Coded.drafted(town)
    known = codes.fingerprint(made.key.public, "code")
    code = codes.make_code(made.seed, made.id, made.voters[0], 1, known)
    await made.ask("PATCH", "", swap)
    made.key = THIEF if "organiser_key" in swap else made.key
    await (made.open() if "organiser_key" in swap else town.organiser.open(made.id))
    api = await signed_in(town, codes.voter_key(code))
    definition = (await api.ask("GET", made.path)).json()["definition"]
    assert not codes.is_made_by(code, codes.fingerprint_in(decode_definition(unb64(definition))))
    [said] = await asyncio.to_thread(node.evaluate, BELIEVE.replace("DEFINITION", definition).replace("CODE", code))
    assert said == "the election has another organiser's key than the code"
    report = await asyncio.to_thread(audited, await town.export(), organisers={known})
    assert "OrganiserKeyDiffers" in {finding.name for finding in report.findings}


async def test_with_the_way_code_no_name_and_no_address_gets_onto_a_server(town: Town) -> None:
    made, api = await Coded.drafted(town), town.organiser_account.api
    named = await Coded.drafted(town, "mail", ("known@example.org",))
    for attempt in (
        made.ask("POST", "/roll", {"voters": [made.line(STRANGER) | {"name": "Lovelace"}]}),
        made.ask("POST", "/roll", {"voters": [{"email": "Lovelace@example.org"}]}),
        api.ask("POST", f"{made.path}/roll", body=b"name\nLovelace", media="text/csv"),
        made.ask("PATCH", f"/roll/{b64(made.voters[0])}", {"number": "Lovelace"}),
        named.ask("PATCH", "", {"way": "code"}),
        named.ask("POST", "/copy", {"way": "code"}),
    ):
        assert await refusal(attempt) == "NoNames"
    await town.caught_up()
    hidden = await private_parts(town, *range(1, api.index + 1))
    kept = [await town.export(), *(one.private or b"" for one in hidden.values())]
    everything = b"".join([*kept, *(one.log.read_bytes() for one in town.cluster.nodes)]).lower()
    assert b"known@example.org" in everything and b"lovelace" not in everything


async def test_with_the_way_both_all_codes_get_no_credential_without_the_mailbox(town: Town) -> None:
    own = await town.account()
    made = await Coded.opened(town, "both", (own.email, "absent@example.org"))
    absent = made.voters[1]
    assert await refusal(made.take_credential(absent)) == "MailboxNeeded"
    asked = made.request(absent) | {"voter": b64(absent), "refresh_token": own.refresh_token}
    assert await refusal(own.api.ask("POST", f"{made.path}/credential", asked)) == "NotOnRoll"
    assert (await made.ask("GET"))["issued"] == 0


async def other_questions(town: Town, made: Coded) -> None:
    question = {"text": "Which fruit?", "method": "plurality", "options": ["Apple", "Turnip"], "max_choices": 1}
    await made.ask("PATCH", "", {"questions": [question]})


async def other_weights(town: Town, made: Coded) -> None:
    for voter in made.voters:
        await made.ask("PATCH", f"/roll/{b64(voter)}", {"weight": 5})


async def other_trustees(town: Town, made: Coded) -> None:
    organiser, name, key = unb64((await made.ask("GET"))["organiser"]), "Ada", trustee_key(1)
    proof = rsa.sign(key, enrolment_message(made.id, name, rsa.modulus(key)))
    for command in (
        c.InviteTrustee(secrets.token_bytes(16), made.id, organiser, STRANGER, b"t" * 32, "a@example.org", name),
        c.EnrolTrustee(made.id, STRANGER, name, rsa.modulus(key), proof),
    ):
        town.organiser_account.api.index = (await submitted(await leader(town), c.encode_command(command))).index


async def open_after(change: Any, town: Town) -> int:
    """The leader opens the changed draft with the order for the earlier one. Returns the entry."""
    made, settings = await Coded.drafted(town), town.cluster.nodes[0].settings
    order = await made.order(orders.opening(election_id(unb64((await made.ask("POST", "/opening", {}))["definition"]))))
    await change(town, made)
    await made.ask("POST", "/opening", {})
    async with Redis.from_url(settings.redis_url) as redis:
        name = f"prepared:{made.id.hex()}"
        cmd = c.decode_command(settings.vault().open(await redis.get(name), name.encode()))
    await appended(town, e.RollFrozen(election=made.id, leaves=cmd.leaves, root=cmd.root, size=3, peaks=cmd.peaks))
    said = {"definition": cmd.definition, "draft": cmd.draft, "draft_salt": cmd.draft_salt, "order": order}
    opened = e.ElectionOpened(election=made.id, eid=election_id(cmd.definition), **said)
    index = await appended_in_vain(town, made, opened)
    # Or the dishonest leader goes on as if the void opening had used up its keys.
    assert (await submitted(await leader(town), FORGET)).refusal == "Forgetting"
    return index


async def test_only_what_the_organiser_signed_can_be_opened(town: Town, tmp_path) -> None:
    changes = other_questions, other_weights, other_trustees
    void = {change.__name__: ("OrderSignature", await open_after(change, town)) for change in changes}
    await assert_found(town, void, tmp_path)
