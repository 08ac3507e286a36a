"""Makes a new draft from an earlier one: a copy, a correction, a repeat, a further round or the next meeting."""
