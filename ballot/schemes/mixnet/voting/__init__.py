"""The scheme `mixnet`: ElGamal ballots that servers and trustees shuffle, with proofs, before they decrypt them.

docs/protocol/mixnet.md specifies every byte. From the bottom up:

- `group`, `schnorr`: points, scalars and proofs of knowledge. `steps`: long work that its caller can interrupt.
- `ceremony`: the trustees make their key. `keys`: the servers add theirs.
- `embedding`: a choice as points. `ballots`: the encrypted ballot, and the input of the count.
- `shuffle`, `decryption`: the two proofs of the count. `parts`: how they are cut into signed entries.
- `mix`: the count from its input to the plain ballots and the lot. Nodes, trustees and audits all follow it with `Mix`.

Whatever these refuse raises `MixnetError`, whose `name` is that of the finding. The rule book builds on them:

- `definition`, `scheme`: this scheme's part of a definition, and its answers to the common topics.
- `enrolling`, `key_making`, `casting`, `counting`, `ending`: its topics. `turns` says whose step is due.
- `record`: collects the input and the decided steps from the entries, for trustees and audits.

A change cannot read the tables. So an event states what follows from it, such as a hash, and a rule checks that.
"""
