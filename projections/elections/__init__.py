"""Queries about elections: drafts, committees, nominations, trustees, corrections and further rounds."""
