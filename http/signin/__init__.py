"""Proves who somebody is and what they may do: mailed codes, passwords, tokens, API keys and the second step."""
