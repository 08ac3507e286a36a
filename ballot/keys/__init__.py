"""Makes and replaces the keys, certificates and secrets of a cluster, offline.

In: a folder. Out: files in it, which the nodes read as their secrets (docs/reference/secrets.md).
"""
