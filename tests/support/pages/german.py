"""Looks up the pages' German messages."""

import json
from functools import cache
from pathlib import Path


@cache
def german():
    files = (Path(__file__).parents[3] / "web/ui/messages/de").glob("*.json")
    return {key: message for file in files for key, message in json.loads(file.read_text()).items()}


def de(key, **values):
    message = german()[key]
    return (message if isinstance(message, str) else message["other"]).format(**values)
