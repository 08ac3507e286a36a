"""The calls of `ballot.Ballot`, which docs/reference/python.md describes."""

import os
import re
import secrets
import time
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from pathlib import Path
from typing import Any
from urllib.parse import unquote

import msgspec

from ..client.links import election_in, server_in
from ..client.log import Log
from ..client.organiser import Organiser
from ..client.voter import Voter
from ..client.wallet import MemoryStore, Store, WalletError
from ..ledger.format.base64url import b64
from ..people.log_memory import trusted_log
from ..people.organising import API_KEY_FORM, idempotency_header
from ..people.results import record_in
from ..people.voter_wallet import Wallet, held
from ..people.weight_classes import wait_for_keys
from ..replay.export.answer import is_url
from ..voting.life_cycle import CANCELLED
from .answers import Answer
from .auditing import recount
from .elections import proven_election
from .outcomes import outcomes_in
from .records import Election, Outcome, Recorded, Results
from .roll import Voters, members_in, roll_size_in
from .session import AskCode, BlockingSession
from .voting import cast_vote

JSON = "application/json"
POLL_S = 0.5
WALLET_PATIENCE_S = 60.0


class Ballot:
    """Organises, votes and audits for one person at a time. An election is named by its id or its link.

    `nodes` is a server's address or link, or a list of them. `wallet` is the folder for a voter's secrets. `genesis` is
    the log's published hash in hex; without it, the first log seen is remembered. After a restore, a wallet that saw
    lost entries needs the hash that the operator published, in `accepted_recoveries`.

    Calls block. They raise Refused, NoAnswer (call again), Untrusted (stop), or ValueError for a bad argument.
    """

    def __init__(
        self,
        nodes: str | Sequence[str],
        *,
        api_key: str = "",
        wallet: str | os.PathLike[str] = "",
        genesis: str = "",
        accepted_recoveries: Sequence[str] = (),
    ) -> None:
        servers = [server_in(node) for node in ([nodes] if isinstance(nodes, str) else nodes)]
        if not all(map(is_url, servers)):
            raise ValueError("a server's address begins with https:// or http://")
        if api_key and not API_KEY_FORM.fullmatch(api_key.strip()):
            raise ValueError("an API key is one word that begins with ballot_")
        if genesis and not re.fullmatch("[0-9a-fA-F]{64}", genesis):
            raise ValueError("a genesis is a hash of 64 hex digits")
        if not all(re.fullmatch("[0-9a-fA-F]{64}", recovery) for recovery in accepted_recoveries):
            raise ValueError("accepted_recoveries is a list of hashes, each of 64 hex digits")
        self._accepted = [bytes.fromhex(recovery) for recovery in accepted_recoveries]
        self._session = BlockingSession(servers, api_key.strip())
        self._organiser = Organiser(self._session.api)
        self._folder = Path(wallet).expanduser().absolute() if wallet else None
        self._genesis = genesis or None
        self._memory = MemoryStore()

    def login(self, email: str, password: str, ask_code: AskCode, ask_second_step: AskCode | None = None) -> None:
        """Logs in as `sign_in` does, but with the account's roles. The password is empty if the account has none.

        If it has a second step, `ask_second_step` returns a code from its authenticator app, or a recovery code.
        """
        self._session.use_second_step(ask_second_step)
        self._session.enter_by_mail(email, password, ask_code, voting=False)

    def sign_in(self, email: str, ask_code: AskCode) -> None:
        """Signs in to vote. `ask_code(None)` returns the mailed code. After a typo, it is called with the refusal."""
        self._session.enter_by_mail(email, "", ask_code, voting=True)

    def sign_in_with_link(self, link: str) -> str:
        """Signs in with the personal link of an invitation, and returns its election's id."""
        link = unquote(link.strip())
        if "/link=" not in link:
            raise ValueError("this is not a personal link: copy all of it from the invitation")
        election = election_in(link)
        self._session.enter_by_link(link)
        return b64(election)

    def sign_in_with_code(self, code: str) -> list[str]:
        """Signs in with a voting code or its link, and returns the ids of its elections."""
        return [b64(election) for election in self._session.enter_by_code(code)]

    def sign_out(self) -> None:
        """Ends the login. Ballots and receipts stay in the wallet."""
        self._session.leave()

    def create_election(self, title: str, *, idempotency_key: str = "", **fields: Any) -> str:
        """Creates a draft with the fields of POST /api/elections, and returns its id."""
        digest = idempotency_header(idempotency_key)
        return str(self.request("POST", "/api/elections", {"title": title, **fields}, idempotency_key=digest)["id"])

    def add_voters(self, election: str, voters: Voters) -> int:
        """Adds addresses or dictionaries to the roll, and returns its size. Bad lines raise Refused."""
        members = members_in(voters)
        return roll_size_in(self._session.run(lambda: self._organiser.upload_roll(election_in(election), members)))

    def open_election(self, election: str) -> None:
        """Opens or schedules the election. It mails no invitations."""
        draft = election_in(election)
        self._session.run(lambda: wait_for_keys(self._organiser, draft, report=lambda progress: None))
        self._session.run(lambda: self._organiser.open(draft))

    def close_election(self, election: str) -> None:
        """Ends the voting."""
        self._session.run(lambda: self._organiser.close(election_in(election)))

    def election(self, election: str) -> Election:
        """Returns the election, with the ballot that the log proves."""
        election_id = election_in(election)
        with self._remembered_log() as log:
            reader = Voter(self._session.account, log, MemoryStore(), code=self._session.code)
            return self._session.run(lambda: proven_election(reader, election_id))

    def vote(self, election: str, answers: Sequence[Answer], *, voter: str = "", code: str = "") -> Recorded:
        """Casts a ballot with one answer for each question, and verifies its receipt. After a crash, call it again.

        If a restore has lost the ballot and the election goes on, this sends the same ballot again, with the login.
        `voter` is a member's id, for a proxy or a shared mailbox. `code` is a voting code beside a login by mail.
        """
        election_id = election_in(election)
        code = code or self._session.code
        with self._wallet() as wallet:
            log = self._log(wallet.store)
            return cast_vote(self._session, wallet, log, election_id, answers, voter_id=voter, code=code)

    def results(self, election: str, *, wait: float = 0) -> Results:
        """Returns the results as the server states them, after waiting up to `wait` seconds for final ones."""
        deadline = time.monotonic() + wait
        while True:
            view = self._session.run(lambda: self._organiser.results(election_in(election)))
            if view["final"] or view["status"] == CANCELLED or time.monotonic() >= deadline:
                return Results(view["final"], outcomes_in(record_in(view)) if view["tally"] else [], view)
            time.sleep(POLL_S)

    def audit(self, election: str) -> list[Outcome]:
        """Downloads and verifies the log, and returns the outcomes of its own count. Raises Untrusted if that fails."""
        election_id = election_in(election)
        with self._remembered_log() as log:
            genesis = log.trust.genesis_hash
        outcomes, checkpoint = recount(self._session, genesis, election_id)  # Meanwhile others may use the wallet.
        with self._remembered_log() as log:
            self._session.run(lambda: log.believe(checkpoint))
        return outcomes

    def request(
        self, method: str, path: str, body: Any = None, *, content_type: str = "", idempotency_key: str = ""
    ) -> Any:
        """Calls any route with the login, and returns its JSON, or else its bytes.

        A body of bytes or text is sent as it is, and any other as JSON.
        """
        if not path.startswith("/api/"):
            raise ValueError("a route's path begins with /api/")
        content = _content(body)
        key = idempotency_key or (secrets.token_hex(16) if method.upper() == "POST" else "")
        reply = self._session.run(
            lambda: self._session.api.ask(
                method.upper(), path, body=content, media=content_type or JSON, idempotency_key=key
            )
        )
        return reply.json() if reply.body and reply.media == JSON else reply.body

    @contextmanager
    def _wallet(self) -> Iterator[Wallet]:
        if self._folder is None:
            raise ValueError("voting needs a folder that keeps the ballot through a crash: Ballot(..., wallet=FOLDER)")
        try:
            with held(self._folder, WALLET_PATIENCE_S) as wallet:
                yield wallet
        except WalletError as error:
            raise OSError(str(error)) from error

    @contextmanager
    def _remembered_log(self) -> Iterator[Log]:
        if self._folder is None:
            yield self._log(self._memory)
        else:
            with self._wallet() as wallet:
                yield self._log(wallet.store)

    def _log(self, store: Store) -> Log:
        connections = self._session.connections
        return self._session.run(lambda: trusted_log(connections, store, self._genesis, self._accepted, ask=False))


def _content(body: Any) -> bytes | None:
    if body is None or isinstance(body, bytes):
        return body
    return body.encode() if isinstance(body, str) else msgspec.json.Encoder(decimal_format="number").encode(body)
