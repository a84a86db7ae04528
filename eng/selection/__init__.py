"""Chooses the slow tests and the surveys that a change needs, by the table in tests/areas.txt."""


class TableError(Exception):
    """A table cannot be used. The text says where, and what to correct."""
