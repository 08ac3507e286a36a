"""Ballot Ledger: online elections whose only record is a public, signed log on several servers.

This package has the command line. In: what people type. Out: calls to the other packages: `node/` runs a server,
`keys/` makes its secrets, `local/` starts a cluster on one machine, `demo/` holds an election on it, and `people/` is
for voters, trustees and organisers.
"""

import sys

from .aliases import EarlierNames

__version__ = "0.8.0.dev0"

sys.meta_path.insert(0, EarlierNames())
