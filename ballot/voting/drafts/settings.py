"""The settings that drafts, their changes and meetings share, each described once for the OpenAPI document."""

from typing import Annotated

from msgspec import Meta

from ..definitions.language import Language
from ..definitions.one_office import OneOffice
from ..definitions.way import Way
from ..descriptions import doc
from ..scheme import SchemeName
from .draft import Audience

Introduction = Annotated[str, doc("A text for the voters, which may have line breaks.")]
OrganisedBy = Annotated[str, doc("The organisation, by a name that its members know.")]
Contact = Annotated[str, doc("How voters can reach the organisation.")]
MailLanguage = Annotated[Language, doc("That of the mails to the voters.")]
TimeZone = Annotated[
    str, doc("Mails give times in it, like `Europe/Berlin`. A new draft's default is the offset of `closes_at`.")
]
Visibility = Annotated[
    Audience,
    doc(
        "With `signed-in`, only its voters, committee, tellers and trustees, and admins, can read it. With `everyone`, "
        "so can whoever has the link, without signing in. `listed` also lists it for strangers and on the front page."
    ),
]
RequestedAudience = Annotated[
    Audience, doc("As in `PUT /api/elections/{id}/audience`. Here it publishes only on a public server.")
]

SignInWay = Annotated[Way, doc("How voters sign in: with their mailbox, with a voting code, or with both.")]
OrganiserKey = Annotated[
    str, doc("The code file's public key, in hex. With `code` and `both`, an election needs it and `closes_at`.")
]
PersonalLinks = Annotated[bool, doc("The link in each member's mails signs them in, in place of a mailed code.")]
LateVoters = Annotated[bool, doc("Voters may be added while the election is open. The log shows each one.")]
AllowsPaper = Annotated[
    bool, doc("Members may vote on paper. The committee ticks them off, and enters their ballots after the close.")
]

BallotScheme = Annotated[SchemeName, doc("How ballots are cast and kept secret. `open` is a named vote.")]
SchemeChoice = Annotated[
    SchemeName | None,
    doc(
        "How ballots are cast and kept secret. `open` is a named vote. Without a choice, or with null, it is `blind` "
        "until the first trustee is invited, and then `mixnet`."
    ),
]
ExposedVoters = Annotated[
    int,
    Meta(ge=0, lt=2**31),
    doc(
        "The vote is secret, except for up to so many voters whose weight and group fewer than five share. They must "
        "be fewer than half of each question's voters, and each of them is told."
    ),
]
ClaimsPeriod = Annotated[int, doc("For how many seconds after the close an unused credential can be claimed.")]
CountWaits = Annotated[
    bool,
    doc(
        "After the close the ballots stay sealed, until an organiser starts the count or `counts_at` comes. With "
        "`paper` the count always waits for an organiser."
    ),
]
NeedsQuorum = Annotated[bool, doc("A vote without its meeting's quorum decides nothing.")]
OneOfficeEach = Annotated[
    OneOffice,
    doc(
        "Whoever wins one question is left out of the later ones. With true, equal names are one person. "
        "A list has the names of each person who stands more than once."
    ),
]
