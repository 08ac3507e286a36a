"""Reads a node's settings from a complete environment, with changes."""

from ballot.node.config import Settings, read_settings

COMPLETE = {
    "BALLOT_NODE": "2",
    "BALLOT_DSN": "host=db password=dsn-secret",
    "BALLOT_REDIS_URL": "redis://:redis-secret@cache:6379/0",
    "BALLOT_STATE": "/var/lib/ballot",
    "BALLOT_PEERS": "1=one:7100,2=two:7100,3=three:7100",
    "BALLOT_SMTP_URL": "smtp://user:smtp-secret@mail:587",
}


def settings(**changes: str) -> Settings:
    return read_settings(COMPLETE | {f"BALLOT_{name}": value for name, value in changes.items()})
