"""What an interim backup costs the voters of one server."""
