"""This checkout against an earlier commit."""
