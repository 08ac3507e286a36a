"""Raft as pure code: no input or output, no clock, no threads.

In: messages, ticks and proposals. Out: `Ready`, a list of what to do now. `ledger/node.py` does it and reports back.
Comments cite the rules of docs/develop/architecture.md and the traps of tests/ledger/test_traps.py.
One node alone elects itself and records a vote:

>>> import random
>>> from typing import Any, NamedTuple
>>> from ballot.ledger.raft.config import Config
>>> from ballot.ledger.raft.core import RaftCore
>>> from ballot.ledger.raft.log import Durable
>>> from ballot.ledger.raft.messages import Conf, HardState
>>> class Entry(NamedTuple):
...     index: int
...     term: int
...     payload: Any = None
...     size: int = 1
...     conf: Conf | None = None
>>> def seal(last, term, payload):
...     return Entry(last.index + 1, term, payload)
>>> genesis = Entry(1, 0, conf=Conf(voters=(1,)))
>>> disk = Durable(HardState(term=0, vote=0, commit=1), [(1, 0)], [(1, genesis.conf)], [genesis])
>>> core = RaftCore(Config(1, 1), disk, seal=seal, check=lambda before, entry: None, rng=random.Random())
>>> while core.role != "leader":
...     core.tick()
...     if write := core.ready().write:
...         core.appended(write.token)
>>> core.propose(["a vote"])
[Ticket(term=1, index=3)]
>>> write = core.ready().write
>>> [entry.payload for entry in write.entries]  # the first entry of a term is empty
[None, 'a vote']
>>> core.appended(write.token)  # they are on the disk now
>>> core.ready().apply  # committed up to here
3
"""
