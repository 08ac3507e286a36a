"""How a rebuild of the tables grows with the log."""
