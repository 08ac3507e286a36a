"""Queries about voter rolls: members, weights, proxies, voting codes, personal links and paper voters."""
