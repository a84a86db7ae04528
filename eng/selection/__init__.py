"""Chooses the slow tests and the surveys that a change needs, by the table in tests/areas.txt."""


class SelectionError(Exception):
    """A table or an argument cannot be used. The text says where, and what to correct."""
