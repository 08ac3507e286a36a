"""/api/elections/{election}/attachments: the PDFs that come with an election or a meeting."""

from typing import Annotated

from falcon.asgi import Request, Response

from ...voting.definitions.attachment import MAX_ATTACHMENT_BYTES
from ..actions.attachments import attach, detach, download, set_private
from ..plumbing.describe import ELECTION, Media, route
from ..plumbing.parse import PDF, Flag, Text, doc, matching, read_body
from ..services import Routes
from ..views.elections import ElectionView, election_view

UPLOAD_TIMEOUT_S = 300.0

Sha256 = Annotated[
    str,
    matching("^[0-9a-f]{64}$", "a SHA-256 hash in lower-case hex"),
    doc("The file's hash in lower-case hex, as the election's `attachments` list it."),
]


class Attachments(Routes):
    @route(
        f"POST {ELECTION}/attachments",
        "organiser",
        "NotADraft BadDefinition",
        body=Media(PDF, "the file"),
        media=(PDF,),
        by_limited_key=True,
    )
    async def attach(
        self,
        req: Request,
        user: bytes,
        election: bytes,
        name: Annotated[Text, doc("What voters see the file as.")],
        private: Annotated[
            Flag | None,
            doc("`0` publishes it. By default a new file is only for the roll and the committee."),
        ] = None,
    ) -> ElectionView:
        """Attach a PDF to a draft or a meeting.

        Sending the same file again changes only its name. Its name, size and hash are public, even if it is private.
        """
        content = await read_body(req, MAX_ATTACHMENT_BYTES, UPLOAD_TIMEOUT_S)
        await attach(self._services, user, election, name, content, None if private is None else private == "1")
        return await election_view(self._services, election, user)

    @route(f"PATCH {ELECTION}/attachments", "organiser", "NotADraft UnknownAttachment", by_limited_key=True)
    async def publish_attachment(
        self,
        user: bytes,
        election: bytes,
        sha256: Sha256,
        private: Annotated[Flag, doc("`1` keeps it for the roll and the committee, and `0` publishes it.")],
    ) -> ElectionView:
        """Publish an attachment of a draft or a meeting, or keep it for the roll and the committee.

        The votes that a meeting has opened keep the setting that they had.
        """
        await set_private(self._services, user, election, sha256, private=private == "1")
        return await election_view(self._services, election, user)

    @route(f"DELETE {ELECTION}/attachments", "organiser", "NotADraft", by_limited_key=True)
    async def detach(self, user: bytes, election: bytes, sha256: Sha256) -> ElectionView:
        """Remove an attachment from a draft or a meeting.

        The servers erase the file, unless a vote of the meeting was opened with it.
        """
        await detach(self._services, user, election, sha256)
        return await election_view(self._services, election, user)

    @route(
        f"GET {ELECTION}/attachments", "guest", "UnknownAttachment NotOnRoll", answer=Media(PDF, "the file"), large=True
    )
    async def attachment(self, resp: Response, user: bytes, election: bytes, sha256: Sha256) -> bytes:
        """One attachment.

        Compare its hash with the one in the election's definition.
        """
        attachment, content = await download(self._services, user, election, sha256)
        resp.downloadable_as = attachment.name
        return content
