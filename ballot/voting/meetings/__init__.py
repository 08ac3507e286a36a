"""A meeting's agenda and notice, who is present, and which business is due."""
