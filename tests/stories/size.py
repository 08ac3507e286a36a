"""The largest organisations have all their members only in `make release-check`, which sets `FULL_SIZE`."""

import os

IS_FULL_SIZE = bool(os.environ.get("FULL_SIZE"))


def minutes_name(story: str) -> str:
    """Each size has its own golden minutes."""
    return f"{story}_full_size" if IS_FULL_SIZE else story
