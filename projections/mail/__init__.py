"""Queries about mail: what was sent, what may still be sent, and to whom."""
