"""What the leader checks and adds beyond the rule book, because it takes sealed drafts, other rounds or an API key."""
