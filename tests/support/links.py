"""Personal links, as members find them in their mail."""

import re

from ballot.client.account import Account
from ballot.client.api import Api
from ballot.client.personal_link import sign_in_with_link
from ballot.client.voter import Voter
from ballot.client.wallet import MemoryStore
from ballot.ledger.format.base64url import b64
from tests.support.mail import text_of
from tests.support.town import Town
from tests.support.waiting import until
from tests.world.keys import quick_ballot_key

PERSONAL_LINK = re.compile(r"http\S+/#[\w-]{22}/link=[\w-]{43}")


async def mailed_link(
    town: Town, election: bytes, email: str, saying: str = "", other_than: str = "", kind: str = ""
) -> str:
    """The link in a mail of this kind to this address that has the words `saying`, once one has come."""

    def found() -> list[str]:
        texts = [text for text in map(text_of, town.letters(to=email, kind=kind)) if saying in text]
        links = PERSONAL_LINK.findall("\n".join(texts))
        return [link for link in links if b64(election) in link and link != other_than]

    await until(found)
    return found()[0]


async def link_login(town: Town, link: str, node: int = 0) -> Account:
    """Raises Refused(LinkEnded)."""
    account = Account(Api(town.line, node), "", "", town.postbox.code)
    account.api.index = town.organiser_account.api.index
    account.id = await sign_in_with_link(account, link)
    return account


async def vote(town: Town, account, election: bytes, member: str = "") -> None:
    store = MemoryStore()
    voter = Voter(account, town.log(store=store), store, quick_ballot_key, member)
    await town.vote(voter, await voter.fetch_election(election))
