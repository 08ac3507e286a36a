"""The seating rules of version 0.4, for elections that were opened under them. Never change what they decide."""
