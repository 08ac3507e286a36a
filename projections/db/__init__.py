"""Database access that every topic shares: typed rows, leases, private parts and cached derived values."""
