"""Queries about meetings: agendas, attendance and changes to the membership."""
