"""Serves the pages in `web/` and the manual in `docs/`, and packs a page into a single file."""
