"""What this version cannot read because a later one wrote it. That is no fault of the data."""

VERSION = 11
"""The version of the formats that this code reads and writes. It rises with each release that adds to them."""

NEWER = "written by a newer version: update"


class NewerFormat(Exception):
    """Mixed into the errors of readers. The message begins with `NEWER`."""
