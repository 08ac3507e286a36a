"""Checks what nodes signed about boards and counts: a majority must have found the same."""

import hashlib
from collections.abc import Collection

from ...ledger.format.members import MembershipError
from ...voting import events as e
from ...voting.attestation import attestation_message, board_message
from ...voting.known_keys import key_hash
from ...voting.trustee import node_name, offer_message
from .state import AuditedElection, AuditState, checks, checks_election


def check_word(state: AuditState, index: int, node: int, signature: bytes, message: bytes) -> bool:
    """Whether the member with this number signed the message. A word that it did not give must not take the place of
    its own.
    """
    try:
        if state.membership is None:
            raise MembershipError("the nodes are not known")
        modulus = state.membership.node(node).rsa
    except MembershipError as error:
        state.find("UnknownNode", index, str(error))
        return False
    return state.is_signed(index, "AttestationSignature", modulus, signature, message)


def take_count(
    state: AuditState, index: int, event: e.CountAttested | e.TallyAttested, election: AuditedElection
) -> bool:
    """Notes the count that a node found. False if it had said so before, or did not sign this."""
    if event.node in election.attested:
        state.find("AttestedTwice", index, f"node {event.node} attested already")
        return False
    message = attestation_message(event.eid, event.node, event.digest)
    if not check_word(state, index, event.node, event.signature, message):
        return False
    election.attested[event.node], election.attested_at[event.node] = event.digest, index
    return True


def is_majority(state: AuditState, nodes: Collection[int]) -> bool:
    return state.membership is not None and len(nodes) > len(state.membership.conf.voters) // 2


def require_board(state: AuditState, index: int, election: AuditedElection) -> bool:
    """Whether a majority of the nodes has confirmed the published ballots, if they must. If not, it is reported."""
    agreeing = [node for node, agrees in election.board_said.items() if agrees]
    if election.is_attested and not election.erased and not is_majority(state, agreeing):
        state.find("BoardNotAttested", index, f"only nodes {agreeing} have attested the board so far")
        return False
    return True


def is_found(state: AuditState, index: int, election: AuditedElection, document: bytes) -> bool:
    """Whether a majority found the published count. Otherwise it is void, and reported."""
    digest = hashlib.sha256(document).digest()
    finders = [node for node, found in election.attested.items() if found == digest]
    if election.is_attested and not is_majority(state, finders):
        state.find("CountNotAttested", index, f"only nodes {finders} found this count")
        return False
    return True


@checks_election(e.BoardAttested)
def board_attested(state: AuditState, index: int, event: e.BoardAttested, election: AuditedElection) -> None:
    if not election.published_at or event.board != election.published_at or election.erased:
        state.find("AttestedTooEarly", index, "this is not the board that stands, or its casts are erased")
        return
    if event.node in election.board_said:
        state.find("AttestedTwice", index, f"node {event.node} attested already")
        return
    if event.digest != election.names.digest():
        state.find("AttestationMisstated", index, f"node {event.node} speaks of other ballots")
    message = board_message(event.eid, event.node, event.board, event.digest, event.agrees)
    if check_word(state, index, event.node, event.signature, message):
        election.board_said[event.node] = event.agrees
        if not event.agrees:
            publisher = state.findings.leader(election.published_at)
            detail = f"node {event.node} recorded other ballots than the board has that node {publisher} published"
            state.find("BoardDisputed", index, detail)


@checks_election(e.BoardRejected)
def board_rejected(state: AuditState, index: int, event: e.BoardRejected, election: AuditedElection) -> None:
    differing = [node for node, agrees in election.board_said.items() if not agrees]
    if election.status == "published" and event.board == election.published_at and is_majority(state, differing):
        election.clear_board(state.scratch)
    else:
        state.find("RejectedWrongly", index, f"only nodes {differing} recorded other ballots")


@checks_election(e.CountAttested)
def count_attested(state: AuditState, index: int, event: e.CountAttested, election: AuditedElection) -> None:
    if not election.published_at:
        state.find("AttestedTooEarly", index, "there is no board to count")
        return
    take_count(state, index, event, election)


@checks(e.TrusteeKeyOffered)
def trustee_key_offered(state: AuditState, index: int, event: e.TrusteeKeyOffered) -> None:
    message = offer_message(event.node, event.n)
    if not check_word(state, index, event.node, event.signature, message) or state.membership is None:
        return
    if event.signer != key_hash(state.membership.node(event.node).rsa):
        state.find("OfferSignature", index, f"node {event.node} has another key than the one named")
        return
    if not state.is_signed(index, "OfferSignature", event.n, event.proof, message):
        return
    if event.n in state.offered:
        state.find("KeyReused", index, "this key was offered before")
        return
    state.own(index, event.n, node_name(event.node))
    state.offered[event.n] = event.node, event.signer


@checks(e.TermOpened)
def term_opened(state: AuditState, index: int, event: e.TermOpened) -> None:
    """Followers accept this entry only from the node that it names. So it shows who appended the entries after it."""
    state.findings.leaders.append((index, event.node))
