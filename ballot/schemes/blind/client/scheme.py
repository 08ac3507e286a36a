"""A voter's steps with blind signatures: get a credential, and cast a ballot with it or claim it as unused."""

from collections.abc import Callable, Iterator

from cryptography.hazmat.primitives.asymmetric.rsa import RSAPrivateKey
from msgspec.structs import replace

from ....client.api import Api, Refused, Reply
from ....client.log import Log
from ....client.scheme import NotReady, SchemeVoting
from ....client.trust import number_in
from ....client.vote import TrustedElection
from ....client.voter import Voter
from ....client.wallet import Secrets
from ....ledger.format import rsa
from ....ledger.format.base64url import b64, unb64
from ....voting.codes import request_message
from ....voting.counting import Choice
from ....voting.definitions.definition import Definition
from ....voting.drafts.requests import MINUTE_US
from ....voting.known_keys import key_hash
from ..voting.casting import CredentialIssued
from ..voting.definition import as_blind, is_numbered
from . import board
from .ballot import begin, claim_fields, seal_ballot, sign_claim, unblind


class BlindVoting(SchemeVoting):
    request = CredentialIssued

    def describe_keys(self, election: bytes, definition: Definition) -> Iterator[str]:
        blind = as_blind(definition)
        if epochs := blind.epochs:
            minutes = epochs.interval_us / MINUTE_US
            pace = f"every {minutes:g} minutes, at least {epochs.ballots} at a time"
            yield f"ballots are published while it is open: {pace}"
        claims = f"for {blind.claims_s} seconds" if blind.claims_s else "for ever"
        yield f"after the close, unused credentials can be claimed {claims}"
        if blind.node_trustees:
            yield "the servers hold the keys that open the ballots"
            return
        yield f"{blind.k} of these trustees open the ballots. Ask each whether this is their key's fingerprint:"
        yield from (f"  {key_hash(bytes.fromhex(one.n)).hex()}  {one.name}" for one in blind.trustees)

    def has_sound_classes(self, definition: Definition) -> bool:
        blind = as_blind(definition)
        return bool(blind.numbered) == is_numbered(blind.registrars, blind.decimals or 0)

    async def reserve(self, voter: Voter, election: TrustedElection) -> None:
        """Makes a ballot key and gets a credential for it."""
        secrets = voter.secrets(election)
        if secrets is None:
            secrets = begin(election, await voter.new_ballot_key())
            voter.keep(secrets)
        if secrets.credential:
            return
        path = f"/api/elections/{b64(election.id)}/{'unrecorded-credential' if election.is_resumed else 'credential'}"
        reply = await voter.account.api.ask("POST", path, await _request(voter, election, secrets.blinded))
        bpk = rsa.modulus(voter.ballot_key(secrets))
        voter.keep(replace(secrets, credential=unblind(election, secrets, bpk, unb64(reply.json()["blind_sig"]))))

    def fill_in(self, voter: Voter, election: TrustedElection, answers: Choice) -> Secrets:
        secrets = voter.secrets(election)
        if secrets is None or not secrets.credential:
            raise NotReady("there is no credential yet")
        return replace(secrets, body=seal_ballot(election, voter.ballot_key(secrets), secrets, answers))

    async def cast(self, voter: Voter, election: TrustedElection, node: int) -> Reply:
        """Sends the ballot with the login only if the log proves a resumption, and the backup lacks the ballot."""
        ballot = voter.ballot(election)
        try:
            return await voter.log.public.cast(ballot, node)
        except Refused as refused:
            if not (election.is_resumed and refused.refusal == "SignInToCast"):
                raise
        secrets = voter.secrets(election)
        assert secrets is not None, "it has the ballot"
        fields = await _request(voter, election, secrets.blinded) | {"ballot": b64(ballot)}
        path = f"/api/elections/{b64(election.id)}/signed-in-ballot"
        return await voter.account.api.ask("POST", path, fields, only_at=node)

    async def claim_unused(self, voter: Voter, secrets: Secrets) -> int:
        _require_unused(secrets)  # A record of another scheme has no ballot key to load.
        return await claim_unused(voter.log, secrets, voter.ballot_key(secrets), voter.keep)

    def signed_message(self, election: bytes, request: CredentialIssued) -> bytes:
        return request_message(election, request.eid, request.voter, request.blinded)

    async def published_names(self, api: Api, log: Log, election: bytes) -> set[bytes]:
        return await board.names(api, election)


SCHEME = BlindVoting()


async def _request(voter: Voter, election: TrustedElection, blinded: bytes) -> dict[str, str]:
    """Returns the fields of a request for a credential."""
    fields = {"blinded": b64(blinded), "refresh_token": voter.account.refresh_token}
    fields |= {"voter": voter.member} if voter.member else {}
    return fields | await _signed(voter, election, blinded)


async def _signed(voter: Voter, election: TrustedElection, blinded: bytes) -> dict[str, str]:
    """The fields of a request that is signed with the voter's code, if there is one."""
    if (key := voter.code_key) is None:
        return {}
    shown = [] if voter.member else (await voter.view(election.id))["voters"]
    members = [voter.member] if voter.member else [member["id"] for member in shown if not member.get("as_proxy")]
    if len(members) != 1:
        raise NotReady(f"this login votes for {len(members)} members, and a code for one: name the `member`")
    message = request_message(election.id, election.eid, unb64(members[0]), blinded)
    return {"voter": members[0], "signature": b64(key.sign(message))}


async def claim_unused(log: Log, secrets: Secrets, ballot_key: RSAPrivateKey, keep: Callable[[Secrets], None]) -> int:
    """As `Voter.claim_unused`, without an account. `keep` stores the secrets."""
    _require_unused(secrets)
    if not secrets.claim:
        secrets = replace(secrets, claim=sign_claim(ballot_key, secrets))
        keep(secrets)
    bpk = rsa.modulus(ballot_key)
    index = number_in((await log.public.claim(claim_fields(secrets, bpk))).json(), "index")
    claimed = {"eid": secrets.eid, "bpk": bpk, "prefix": secrets.prefix, "credential": secrets.credential}
    await log.told(index, "CredentialUnused", claimed, anonymously_of=secrets.eid)
    keep(replace(secrets, claimed_at=index))
    return index


def _require_unused(secrets: Secrets) -> None:
    if not secrets.credential:
        raise NotReady("there is no credential")
    if secrets.receipt:
        raise NotReady("the credential was cast: there is a receipt")
