"""Sets the organisation's name, colour and logo."""

import asyncio
import re
import secrets
from base64 import b64decode

from ...lists.logo import LogoError, small_logo
from ...projections.accounts.branding import current_branding
from ...voting import commands as c
from ...voting.definitions.looks import check_shown, trimmed
from ...voting.definitions.question import DefinitionError
from ...voting.election.branding import Branding
from ..plumbing.problems import Refused
from ..services import Services

MAX_NAME = 200


async def set_branding(services: Services, admin: bytes, name: str, colour: str, logo: str) -> Branding:
    """`logo` is a data URL. Raises Refused(BadBranding, RoleMissing)."""
    name, colour = _checked_name(name), _checked_colour(colour)
    current, picture = await services.ask(current_branding), _picture_in(logo)
    if picture not in (b"", current.logo):
        try:
            picture = await asyncio.to_thread(small_logo, picture)
        except LogoError as error:
            raise Refused("BadBranding", str(error)) from error
    branding = Branding(name, colour, picture)
    await services.record(c.SetBranding(secrets.token_bytes(16), admin, branding))
    return branding


def _checked_name(typed: str) -> str:
    name = " ".join(trimmed(typed).split())
    if len(name) > MAX_NAME:
        raise Refused("BadBranding", f"the name may have {MAX_NAME} characters, and has {len(name)}")
    if re.search(r"[\x00-\x1f\x7f-\x9f]", name):
        raise Refused("BadBranding", "the name has a control character in it: take it out")
    try:
        check_shown(name, "the name")
    except DefinitionError as error:
        raise Refused("BadBranding", str(error)) from error
    return name


def _checked_colour(typed: str) -> str:
    """As #rrggbb. The short form of CSS is accepted too."""
    if not typed.strip():
        return ""
    found = re.fullmatch(r"#?([0-9a-f]{3}|[0-9a-f]{6})", typed.strip().lower())
    if found is None:
        raise Refused("BadBranding", "write the colour in hexadecimal, like #1d3a6e")
    return "#" + (found[1] if len(found[1]) == 6 else "".join(2 * digit for digit in found[1]))


def _picture_in(url: str) -> bytes:
    if not url:
        return b""
    head, _, data = url.partition(",")
    try:
        is_data_url = head.startswith("data:") and head.endswith(";base64")
        picture = b64decode("".join(data.split()), validate=True) if is_data_url else b""
    except ValueError:
        picture = b""
    if not picture:
        raise Refused("BadBranding", "send the logo itself, as a data URL: data:image/png;base64,...")
    return picture
