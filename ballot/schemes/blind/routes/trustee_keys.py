"""/api/elections/{id}/trustees and /trustee-key: trustees enrol their keys, and release them after the close."""

from falcon.asgi import Response

from ....http.plumbing.describe import ELECTION, route
from ....http.services import Routes
from ..actions.trustee_keys import EnrolBody, EnrolledView, ReleaseBody, ReleasedView, enrol_key, release_key


class Enrolment(Routes):
    @route(
        f"POST {ELECTION}/trustees",
        "user",
        "NotInvited NotADraft AlreadyEnrolled TrusteesChanged KeyReused WeakKey BadSignature MalformedCommand",
        status=(201, 200),
        appends=True,
    )
    async def enrol_trustee(self, resp: Response, user: bytes, election: bytes, body: EnrolBody) -> EnrolledView:
        """Enrol a key as an invited trustee."""
        enrolled, is_new = await enrol_key(self._services, user, election, body)
        resp.status = 201 if is_new else 200
        return enrolled


class Keys(Routes):
    """Anybody who knows the key may release it: the factors prove themselves."""

    @route(
        f"POST {ELECTION}/trustee-key",
        "user",
        "NotPublished Annulled "
        "CountWaits BadTrusteeKey BadSignature BoardNotAttested CheckpointTooEarly CheckpointDiffers BadRange "
        "UnknownTrustee",
        status=(201, 200),
        appends=True,
        by_trustee_link=True,
        private_body=True,
    )
    async def release_trustee_key(
        self, resp: Response, user: bytes, election: bytes, body: ReleaseBody
    ) -> ReleasedView:
        """Release a trustee's key after the close.

        A refused key counts as missing. Keys are accepted after the count too, and change nothing.
        """
        released, is_new = await release_key(self._services, user, election, body)
        resp.status = 201 if is_new else 200
        return released
