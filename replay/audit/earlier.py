"""What an audit checks only in the logs of earlier versions: see `voting/election/earlier.py`."""

from ...ledger.format.entry import Entry
from ...voting import events as e
from ...voting import tables as t
from ...voting.known_keys import key_hash
from ...voting.state import put
from .state import AuditState, VoterKey, checks
from .verify import check_identity_key


@checks
def identity_key_enrolled(state: AuditState, event: e.IdentityKeyEnrolled, entry: Entry) -> None:
    index, name, who = entry.index, key_hash(event.n), f"user {event.user.hex()}"
    state.check(index, check_identity_key, event.user, event.n, event.signature)
    user, holder = state.tables.get(t.User, event.user), state.tables.get(VoterKey, name)
    if user and user.identity != name and state.tables.get(t.IdentityKey, event.user, name):
        state.find("KeySuperseded", index, f"{who} had replaced this identity key")
    if name in state.owners:
        state.find("KeyReused", index, f"{who} has the key of {state.owners[name]}")
    elif holder and holder.user_id != event.user:
        state.find("KeyReused", index, f"{who} has the identity key of another user")
    state.tables.merge(index, [put(VoterKey, name, user_id=event.user)])


@checks
def voters_kept(state: AuditState, event: e.VotersKept, entry: Entry) -> None:
    if not all(state.tables.get(t.Voter, event.election, voter) for voter in (*event.voters, event.without)):
        state.find("KeptWrongly", entry.index, "a voter was never added to the roll")


@checks
def tally_attested(state: AuditState, event: e.TallyAttested, entry: Entry) -> None:
    election = state.elections[event.election]
    election.attesting.add(event.node)
    if event.agrees != (event.digest == election.row.tally_digest):
        state.find("AttestationMisstated", entry.index, f"node {event.node}: digest and verdict disagree")
