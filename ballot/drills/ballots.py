"""The drills `login`, `election`, `vote`, `signature-rejection` and `double-vote`."""

import asyncio
import secrets
from collections.abc import Awaitable

import jwt
from cryptography.hazmat.primitives.asymmetric.rsa import RSAPrivateKey

from ..client.api import Refused
from ..ledger.format import rsa
from ..ledger.format.base64url import b64
from ..ledger.format.frame import frame
from ..schemes.blind.voting.ballot import Ballot, cast_frame, parse_ballot
from .cluster import QUESTION, TITLE, DrillCluster
from .record import Recorder, expect
from .report import Step


async def login(cluster: DrillCluster, record: Recorder) -> None:
    with record.step("register, and confirm the code that was mailed") as step:
        account = await cluster.account("login")
        step.saw = f"account {account.id.hex()}"
    with record.step("log in with a wrong password") as step:
        wrong = {"email": account.email, "password": secrets.token_hex(12)}
        await _refused(step, "WrongCredentials", cluster.ask("POST", "/api/auth/login", wrong))
    with record.step("log in with password and a fresh code, and ask who one is") as step:
        await account.login()
        me = await account.me()
        expect(me["email"] == account.email, "somebody else is logged in")
        step.saw = "access and refresh token"
    with record.step("use an access token that another key signed") as step:
        claims = jwt.decode(account.api.bearer, options={"verify_signature": False})
        forged = jwt.encode(claims, jwt.Key.load(secrets.token_bytes(64), "HS512"))
        await _refused(step, "InvalidToken", cluster.ask("GET", "/api/auth/me", bearer=forged))
    with record.step("refresh twice, which uses the first refresh token up") as step:
        # Twice, because the same answer can be asked for once more if it was lost.
        used = account.refresh_token
        await account.refresh()
        await account.refresh()
        await _refused(step, "InvalidToken", cluster.ask("POST", "/api/auth/refresh", {"refresh_token": used}))
    with record.step("log in again, log out, refresh") as step:
        await account.login()
        await account.api.ask("POST", "/api/auth/logout", {"refresh_token": account.refresh_token})
        await _refused(
            step, "InvalidToken", cluster.ask("POST", "/api/auth/refresh", {"refresh_token": account.refresh_token})
        )


async def election(cluster: DrillCluster, record: Recorder) -> None:
    with record.step("an organiser drafts an election") as step:
        organiser = await cluster.organiser()
        draft = await organiser.draft(f"{TITLE}{secrets.token_hex(4)}", [QUESTION])
        step.saw = b64(draft)
    with record.step("a roll with one good and one bad line") as step:
        (voter, stranger) = await cluster.voters(2)
        taken = await organiser.upload_roll(draft, [voter.account.email, "not an address"])
        step.saw = f"{taken['accepted']} taken, {len(taken['refused'])} refused"
        expect((taken["accepted"], len(taken["refused"])) == (1, 1), step.saw)
    with record.step("open it, and check the definition against the log") as step:
        opened = await organiser.open(draft)
        for person in (voter, stranger):
            person.account.api.index = int(opened["opened_at"])
        believed = await voter.fetch_election(draft)
        step.saw = f"eid {believed.eid.hex()[:16]}, entry {opened['opened_at']}"
    with record.step("somebody who is not on the roll asks for a credential") as step:
        await _refused(step, "NotOnRoll", stranger.ask_credential(believed))
    await cluster.finish(record, believed, valid=0)


async def vote(cluster: DrillCluster, record: Recorder) -> None:
    with record.step("two voters with credentials and sealed ballots"):
        voters, believed = await cluster.opened(2)
    answers = []
    with record.step("each casts at another node and verifies the receipt") as step:
        for place, voter in enumerate(voters):
            reply = await cluster.connections.persist(lambda node, voter=voter: voter.cast(believed, node), place)  # type: ignore[misc]
            answers.append(reply.json())
            await voter.accept(believed, reply.json())
        step.saw = f"entries {', '.join(str(answer['index']) for answer in answers)}"
    with record.step("the same ballot again at every node") as step:
        for place in range(len(cluster.numbers)):
            name, again = await cluster.outcome(voters[0].fill_in(believed, [[0]]), place)
            expect(name == "known" and again is not None, f"node {cluster.numbers[place]} answered {name}")
            assert again is not None
            same = all(again.json()[part] == answers[0][part] for part in ("index", "header", "salt"))
            expect(same, f"node {cluster.numbers[place]} gave another receipt")
        step.saw = "the same receipt everywhere"
    with record.step("close, publish, count, and look for the ballots on the board") as step:
        results = await cluster.close(believed)
        names = await cluster.download(believed)
        found = sum(voter.is_published(believed, names) for voter in voters)
        step.saw = f"{found} of 2 on the board, {results['tally']['ballots']['valid']} counted"
        expect((found, results["tally"]["ballots"]["valid"]) == (2, 2), step.saw)


async def signature_rejection(cluster: DrillCluster, record: Recorder) -> None:
    with record.step("a voter with a credential and a sealed ballot"):
        (voter,), believed = await cluster.opened(1)
        good = parse_ballot(voter.fill_in(believed, [[0]]))
        key = rsa.load_private(cluster.secrets(voter, believed).ballot_key)
        other = await asyncio.to_thread(rsa.generate, 2048)
        invented = secrets.token_bytes(len(good.credential))
        flipped = good.signature[:-1] + bytes([good.signature[-1] ^ 1])
    forged = [
        ("with one bit of its signature flipped", "BadSignature", frame("ballot", good.cast, flipped)),
        ("signed by another key", "BadSignature", frame("ballot", good.cast, rsa.sign(other, good.cast))),
        ("with an invented credential", "BadCredential", _with(good, key, credential=invented)),
        ("under a key that no credential is for", "BadCredential", _with(good, other, bpk=rsa.modulus(other))),
        ("for another election", "UnknownElection", _with(good, key, eid=secrets.token_bytes(32))),
    ]
    for place, (what, wanted, body) in enumerate(forged):
        with record.step(f"cast a ballot {what}") as step:
            step.saw, _ = await cluster.outcome(body, place)
            expect(step.saw == wanted, f"answered {step.saw}")
    with record.step("ask for a credential with a stolen access token") as step:
        await _refused(step, "InvalidToken", cluster.ask_second_credential(voter, believed, "of another login"))
    with record.step("the good ballot is recorded, and nothing else was") as step:
        name, reply = await cluster.outcome(good.body, 0)
        expect(name == "recorded" and reply is not None, f"answered {name}")
        assert reply is not None
        await voter.accept(believed, reply.json())
        count = await cluster.cast_count(believed)
        step.saw = f"{count} ballot recorded"
        expect(count == 1, step.saw)
    await cluster.finish(record, believed, valid=1)


async def double_vote(cluster: DrillCluster, record: Recorder) -> None:
    with record.step("one voter seals nine different ballots under one credential"):
        (voter,), believed = await cluster.opened(1)
        ballots = cluster.rivals(voter, believed, 9)
    with record.step("all are cast at once, at all nodes") as step:
        outcomes = [name for name, _ in await asyncio.gather(*map(cluster.outcome, ballots, range(len(ballots))))]
        # On a slow machine, rivals give up waiting for the lock. That refusal is a 503, which counts as no answer.
        outcomes = ["VoteInProgress" if "VoteInProgress" in name else name for name in outcomes]
        step.saw = ", ".join(f"{outcomes.count(name)} {name}" for name in sorted(set(outcomes)))
        expect(outcomes.count("recorded") == 1, step.saw)
        expect(set(outcomes) <= {"recorded", "AlreadyCast", "VoteInProgress"}, step.saw)
    with record.step("every other ballot again, one after the other") as step:
        others = [body for body, name in zip(ballots, outcomes, strict=True) if name != "recorded"]
        again = [(await cluster.outcome(body, place))[0] for place, body in enumerate(others)]
        step.saw = f"{again.count('AlreadyCast')} of {len(again)} AlreadyCast"
        expect(set(again) == {"AlreadyCast"}, f"answered {', '.join(again)}")
    with record.step("a second credential for the same voter") as step:
        await _refused(
            step, "AlreadyIssued", cluster.ask_second_credential(voter, believed, voter.account.refresh_token)
        )
    await cluster.finish(record, believed, valid=1)


async def _refused(step: Step, wanted: str, asking: Awaitable[object]) -> None:
    """Checks that this is refused by the name `wanted`."""
    try:
        await asking
        step.saw = "yes"
    except Refused as error:
        step.saw = error.refusal
    expect(step.saw == wanted, f"answered {step.saw}")


def _with(good: Ballot, key: RSAPrivateKey, *, eid: bytes = b"", bpk: bytes = b"", credential: bytes = b"") -> bytes:
    """The good ballot with one part replaced, and correctly signed by `key`."""
    cast = cast_frame(eid or good.eid, bpk or good.bpk, good.prefix, credential or good.credential, good.envelope)
    return frame("ballot", cast, rsa.sign(key, cast))
