"""A worker's end of the protocol that AnsibleWorker.java describes."""

from __future__ import annotations

import datetime
import importlib
import json
import socket
from collections.abc import Iterable, Mapping
from typing import Any, BinaryIO

_stream: BinaryIO


def serve(connection: socket.socket) -> None:
    """Serves requests until Rappel closes the connection."""
    global _stream
    _stream = connection.makefile("rwb")
    for line in _stream:
        arguments = json.loads(line)
        module, function = arguments.pop("call").split(".")
        try:
            _send({"result": getattr(importlib.import_module(module), function)(**arguments)})
        except Exception as error:
            _send({"error": str(error) or type(error).__name__})


def ask(question: str, **details: Any) -> Any:
    """Returns the answer of the request's Responder."""
    _send({"ask": question, **details})
    return json.loads(_stream.readline())


def _send(message: dict[str, Any]) -> None:
    _stream.write(json.dumps(message, default=_plain).encode() + b"\n")
    _stream.flush()


def _plain(value: Any) -> Any:
    if isinstance(value, bytes):
        return value.decode(errors="replace")
    if isinstance(value, (datetime.date, datetime.time)):
        return value.isoformat()
    if isinstance(value, Mapping):
        return dict(value)
    return list(value) if isinstance(value, Iterable) else str(value)
