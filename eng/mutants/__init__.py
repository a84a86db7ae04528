"""Breaks each rule of the leases in a copy of the C# code, and expects a test to fail."""


class MutantError(Exception):
    """The mutants cannot be checked. The text says what to do."""
