"""Makes addresses of the routes in the OpenAPI document."""

import re
from urllib.parse import urlencode

from ballot.ledger.format.base64url import b64


def address_of(path, operation, shown, left_out=()) -> str:
    """Fills in the parameters of a route, as far as possible with this election's values."""
    values = {"election": shown["id"], "eid": shown["eid"], "name": b64(bytes(32)), "digest": b64(bytes(32))}
    values |= dict.fromkeys(("index", "from", "to"), shown["opened_at"])
    names = [own["name"] for own in operation["parameters"] if own.get("in") == "query"]
    query = urlencode({name: values[name] for name in names if values.get(name) and name not in left_out})
    return re.sub(r"\{(\w+)\}", lambda found: str(values.get(found[1]) or shown["id"]), path) + f"?{query}"
