"""Checks the models in docs/internals/models with the model checker Spin."""


class ModelError(Exception):
    """A model cannot be checked. The text says what to do."""
