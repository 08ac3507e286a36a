"""The routes for signing in, and for accounts, logins and roles."""
