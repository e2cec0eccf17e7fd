"""Dates and durations as JSON, and the operations on them that ExternalObject.java asks for."""

from __future__ import annotations

import datetime
import operator
from typing import Any

TYPE = "_rappel_type"
TYPES = {kind.__name__: kind for kind in (datetime.datetime, datetime.date, datetime.time, datetime.timedelta)}
# A class method, such as `now`, would give a plan and its run different results.
HIDDEN = ("now", "today", "utcnow")
OPERATORS = {
    "+": operator.add,
    "-": operator.sub,
    "*": operator.mul,
    "/": operator.truediv,
    "//": operator.floordiv,
    "%": operator.mod,
    "==": operator.eq,
    "compare": lambda left, right: (left > right) - (left < right),
}


def encode(value: Any) -> dict[str, Any] | None:
    """Returns None for a value of any other type."""
    name = next((name for name, kind in TYPES.items() if isinstance(value, kind)), None)
    if name is None:
        return None
    members = _members(TYPES[name])
    return {
        TYPE: name,
        "state": str(value // datetime.timedelta(microseconds=1)) if name == "timedelta" else value.isoformat(),
        "text": str(value),
        "truth": bool(value),
        "methods": " ".join(member for member in members if callable(getattr(value, member))),
        "attributes": " ".join(member for member in members if not callable(getattr(value, member))),
    }


def decode(value: Any) -> Any:
    if not isinstance(value, dict) or value.get(TYPE) not in TYPES:
        return value
    if value[TYPE] == "timedelta":
        return datetime.timedelta(microseconds=int(value["state"]))
    return TYPES[value[TYPE]].fromisoformat(value["state"])


def apply(operation: str, operands: list[Any], keywords: dict[str, Any]) -> Any:
    if operation in OPERATORS:
        return OPERATORS[operation](*operands)
    owner, name, *rest = operands
    if type(owner) not in TYPES.values() or name not in _members(type(owner)):
        raise AttributeError(name)
    member = getattr(owner, name)
    return member(*rest[0], **keywords) if operation == "call" else member


def _members(kind: type) -> list[str]:
    return [name for name in dir(kind) if not name.startswith("_") and name not in HIDDEN]
