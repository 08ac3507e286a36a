"""The findings of blind signatures, by their level in an audit, and the refusals with their HTTP status."""

from ...voting.election.topic import Topic

TOPIC = Topic(
    findings={
        "signatures": """
            TrusteeKeyProof OfferSignature BlindSignature BadCredential BallotSignature ClaimSignature ReleaseSignature
            IssueSignature""",
        "ballots": """
            KeysNotOffered IssuedOutsideElection CastNotCommitted ChunkOutOfOrder BoardDisputed BoardNotAttested
            RejectedWrongly BallotRepeated BoardUnsorted BallotKeyReused BadEnvelope BoardCountDiffers EpochWrongly
            EpochOutOfOrder EpochCountDiffers EpochTooEarly EpochTooSmall EpochNotHeldBack ClaimedTooEarly
            ClaimedTooLate ClaimedTwice ClaimedButCast CredentialsMinted WrongIdentityKey
            CastWithoutCredential CastTwice CastMisannounced ClaimedAfterResumption""",
        "count": """
            ReleasedTooEarly ReleaseRootDiffers BadTrusteeKey SeedsOutOfOrder SeedCountDiffers BadSeed SeedKeptBack
            KeysMissing""",
    },
    refusals={
        "NoKeepsake": (404, "Nothing was kept for another device"),
        "UnknownBallot": (404, "There is no such published ballot"),
        "AlreadyCast": (409, "The credential was spent on another ballot"),
        "AlreadyPublished": (409, "The ballot is already published"),
        "BoardNotAttested": (409, "A majority of the nodes must check the published ballots first"),
        "CheckpointTooEarly": (409, "The checkpoint is older than the published ballots"),
        "NotResumed": (409, "The election was not resumed after a restore"),
        "SignInToCast": (409, "Since a restore, a ballot of this election needs its voter's login"),
        "ClaimsClosed": (410, "The time for claims is over"),
        "BadCredential": (422, "The credential is not valid"),
        "BadEnvelope": (422, "The envelope has the wrong shape"),
        "BadTrusteeKey": (422, "These are not the factors of a trustee's key"),
        "CheckpointDiffers": (422, "The checkpoint is of another log"),
        "BadRequest": (422, "The request for a credential is not valid"),
    },
)
