"""The OpenAPI document describes every field whose name and type do not say it all."""

from tests.support.api.schemas import api_document

PLAIN_NAMES = {
    "string": """
        id user_id election name names title text description reason summary label heading caption language colour
        email emails password old_password new_password refresh_token sender to subject html url path time_zone
        place chair minute_taker backup_folder""",
    "integer": "roll_size least most sum",
    "number": "least most sum",
    "boolean": "enabled is_vote",
}
"""By type, the names that need no description. Where such a field means anything special, describe it all the same."""


def is_clear(name, schema):
    """Tells whether a field is described, is a time, lists its values, has a schema of its own, or has a plain name."""
    if schema.keys() & {"description", "$ref", "enum"} or schema.get("format") == "date-time":
        return True
    if "anyOf" in schema:
        return all(is_clear(name, option) for option in schema["anyOf"] if option != {"type": "null"})
    if schema.get("items"):
        return is_clear(name, schema["items"])
    is_time = name in ("at", "since", "now") or name.endswith("_at")
    return name in PLAIN_NAMES.get(schema.get("type"), "").split() or (is_time and schema.get("type") == "string")


def test_every_field_is_described_or_obvious():
    unclear_fields = [
        f"{owner}.{name}"
        for owner, schema in api_document()["components"]["schemas"].items()
        for name, field in schema.get("properties", {}).items()
        if not is_clear(name, field)
    ]
    assert not unclear_fields, f"give these a doc(): {' '.join(unclear_fields)}"


def test_a_bare_number_is_not_obvious():
    assert not is_clear("voters", {"anyOf": [{"type": "integer"}, {"type": "null"}]})
    assert not is_clear("closed_at", {"type": "integer"})
