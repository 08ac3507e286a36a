"""Queries about the organisation: its users, their API keys, and its branding."""
