"""Erasure of personal data: finds it, plans its removal, and deletes or redacts the private parts."""
