"""Translates questions, which name their candidates, into contests, in which everything has an id."""
