"""Queries about results: tallies, decisions, decrypted ballots and how anonymous they are."""
