"""`ballot replay log` and `show`: the events of an export or a server, verified before they are printed."""
