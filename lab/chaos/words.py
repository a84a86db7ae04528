"""Prints the fields of a dataclass as words of the form name=value, and reads them back."""
import dataclasses
import types
import typing
from collections.abc import Sequence
from enum import Enum
from typing import Any, TypeVar

Value = TypeVar("Value")

_NONE = "-"
_TRUTHS = {"yes": True, "no": False}


def to_words(value: Any) -> list[str]:
    """Leaves out the fields that have their default."""
    return [f"{field.name}={_print(getattr(value, field.name))}" for field in dataclasses.fields(value)
            if field.init and getattr(value, field.name) != field.default]


def from_words(kind: type[Value], words: Sequence[str]) -> Value:
    """Raises ValueError if the words do not fit the class."""
    hints = typing.get_type_hints(kind)
    fields = {field.name: field for field in dataclasses.fields(typing.cast(Any, kind)) if field.init}
    arguments = {}
    for word in words:
        name, equals, text = word.partition("=")
        if not equals or name not in fields:
            raise ValueError(f"'{word}' is no argument; write NAME=VALUE with one of: {', '.join(fields)}")
        arguments[name] = _read(hints[name], text)
    for name, field in fields.items():
        if name not in arguments and field.default is dataclasses.MISSING:
            raise ValueError(f"the argument {name} is missing")
    return kind(**arguments)


def _print(value: object) -> str:
    if value is None:
        return _NONE
    if isinstance(value, bool):
        return "yes" if value else "no"
    if isinstance(value, Enum):
        return value.value if isinstance(value.value, str) else value.name.lower()
    if isinstance(value, tuple):
        return ",".join(map(_print, value))
    return str(value)


def _read(hint: Any, text: str) -> object:
    if isinstance(hint, types.UnionType):
        return None if text == _NONE else _read(typing.get_args(hint)[0], text)
    if typing.get_origin(hint) is tuple:
        return tuple(_read(typing.get_args(hint)[0], part) for part in text.split(",") if part)
    if hint is bool:
        return _choose(_TRUTHS, text)
    if issubclass(hint, Enum):
        return _choose({_print(member): member for member in hint}, text)
    if hint is float and text.lstrip("-").isdigit():
        # An event puts its arguments into commands, where "5.0" would not always do for "5".
        return int(text)
    return hint(text)


def _choose(choices: dict[str, Value], text: str) -> Value:
    if text not in choices:
        raise ValueError(f"'{text}' is none of: {', '.join(choices)}")
    return choices[text]
