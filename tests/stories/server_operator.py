"""An operator who keeps a copy of everything, and tries to open the ballots of a mix-net election with it."""

from collections.abc import Sequence

from psycopg import AsyncConnection

from ballot.ledger.format.entry import Entry, decode_map
from ballot.projections.db.private import PrivateReader
from ballot.schemes.mixnet.voting.definition import MixnetElection
from ballot.schemes.mixnet.voting.embedding import extract, unpack_choice
from ballot.schemes.mixnet.voting.group import multiply, subtract, word
from ballot.schemes.mixnet.voting.keys import KeyHolder
from ballot.voting.counting import Choice
from ballot.voting.definitions.question import InvalidChoice
from ballot.voting.events import ElectionOpened, read_private
from tests.support.town import Town


class Operator:
    """Has the log with all its private parts, decrypted, as it was at each of his backups."""

    def __init__(self, town: Town) -> None:
        self.town = town
        self.entries: dict[int, Entry] = {}

    async def takes_a_backup(self) -> None:
        public, settings = await self.town.entries(), self.town.cluster.nodes[0].settings
        async with await AsyncConnection.connect(settings.dsn, autocommit=True) as connection:
            private = await PrivateReader(settings.vault()).entries(connection, range(1, len(public) + 1))
        self.entries = {entry.index: entry for entry in public} | private | self.entries

    def recorded(self, kind: str) -> list[dict]:
        return [decode_map(entry.public) for _, entry in sorted(self.entries.items()) if entry.kind == kind]

    @property
    def election(self) -> MixnetElection:
        [opening] = self.recorded("ElectionOpened")
        return MixnetElection(opening["election"], opening["definition"])

    def opens(self, trustee_seeds: Sequence[bytes], as_if_with: Sequence[int] = ()) -> list[Choice | None]:
        """Each ballot as it was cast, decrypted with the servers' key and these trustees'. None where that is no vote.

        The keys are weighted as if the trustees with the numbers `as_if_with` took part too.
        """
        [opening] = [entry for entry in self.entries.values() if entry.kind == "ElectionOpened"]
        [seed] = read_private(opening, ElectionOpened.Private).registrars
        election = self.election
        holders = [election.keys.servers(seed), *map(election.keys.trustee, trustee_seeds)]
        numbers = [*(holder.number for holder in holders), *as_if_with]
        return [_decrypt(election, cast["ballot"], holders, numbers) for cast in self.recorded("MixBallotCast")]


def _decrypt(election: MixnetElection, ballot: bytes, holders: list[KeyHolder], numbers: list[int]) -> Choice | None:
    plaintext = b""
    for piece in range(election.context.width):
        first, point = word(ballot, 2 * piece), word(ballot, 2 * piece + 1)
        for holder in holders:
            share = multiply(holder.share, first)
            point = subtract(point, multiply(election.keys.coefficient(holder.number, numbers), share))
        plaintext += extract(point)
    try:
        return unpack_choice(election.definition.questions, plaintext)
    except InvalidChoice:
        return None
