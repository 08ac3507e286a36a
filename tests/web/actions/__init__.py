"""Finds the changing requests of the pages that no test sends: make untried-actions."""
