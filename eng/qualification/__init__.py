"""The modules of eng/qualify.py."""


class Refusal(Exception):
    """The command cannot go on. The text says why, and what to do."""
