"""What it costs to read and to follow the events of the log."""
