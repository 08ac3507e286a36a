"""The API's routes. Each parses its request, calls an action or a view, and answers."""
