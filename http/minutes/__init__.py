"""Writes the minutes of an election or a meeting. `record` reads the facts, and `sheet` makes a document of them."""
