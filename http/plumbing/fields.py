"""Fields that recur in requests and answers, each described once for the OpenAPI document."""

from typing import Annotated

from .parse import B64, doc

AccessToken = Annotated[str, doc("Send it as `Authorization: Bearer TOKEN`.")]
TokenLifetime = Annotated[int, doc("Seconds until the access token expires.")]
MailedChallenge = Annotated[B64, doc("From the answer to the request that mailed the code.")]
SignInElection = Annotated[
    B64 | None, doc("What the person signs in for. The mail then comes from its organisation, and names it.")
]
DeviceToken = Annotated[
    str, doc("Send it with the next login, to show that this client has confirmed a code. It opens nothing.")
]

EntryIndex = Annotated[int, doc("The entry of the log that records it, from 1.")]
EntryHeader = Annotated[B64, doc("The exact bytes of the entry's header.")]
EntryPayload = Annotated[B64, doc("The exact bytes of the entry's public part.")]
NextCursor = Annotated[str | None, doc("The `cursor` of the following page. Null on the last.")]

DefinitionHash = Annotated[B64 | None, doc("The hash of the election's definition. Null before the opening.")]
CodeFileKey = Annotated[str | None, doc("The public key of the code file, in hex, if there is one.")]
WayFingerprint = Annotated[str | None, doc("It identifies `way` together with the key of the code file.")]
Replacement = Annotated[B64 | None, doc("The corrected election that took its place.")]
IssuedCount = Annotated[int, doc("How many voters have begun to vote online.")]
CastCount = Annotated[int, doc("How many online ballots are recorded.")]
PublishedCount = Annotated[int, doc("How many online ballots are published.")]
PaperCount = Annotated[int, doc("How many are ticked off as having voted on paper or by hand.")]
RollSize = Annotated[int, doc("How many voters are on the roll.")]

MemberNumber = Annotated[str | None, doc("The membership number on the organiser's list.")]
OwnVoter = Annotated[B64 | None, doc("The member's id. Needed if the login has several.")]
MailsVoters = Annotated[bool, doc("Whether every voter is told by mail.")]
QuestionNumber = Annotated[int, doc("Its number on the ballot, from 0.")]
CandidateQuestion = Annotated[int | None, doc("Its number, from 0. Needed if the `name` stands in several.")]
SignedSalt = Annotated[B64 | None, doc("The 32 random bytes that a signature covers.")]
MemberWeight = Annotated[int | float, doc("How many votes the member's ballot counts for.")]
MemberGroup = Annotated[str, doc("The member's group on the roll. Empty for none.")]
RollMember = Annotated[B64, doc("The member's id on the roll.")]

ProxyLimit = Annotated[int, doc("How many proxies one member may hold.")]
TokenType = Annotated[str, doc("Always `Bearer`.")]
NodeNumber = Annotated[int, doc("The node's number.")]
RaftTerm = Annotated[int, doc("The Raft term. It grows whenever the nodes choose a leader.")]
