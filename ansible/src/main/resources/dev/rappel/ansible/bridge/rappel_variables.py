"""The variables of a task, which Rappel evaluates when a plugin first reads them."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from functools import cached_property
from typing import Any

from ansible.errors import AnsibleError
from ansible.release import __version__
from rappel_channel import ask

# Before 2.19, every string is a template unless it is marked.
if tuple(int(part) for part in __version__.split(".")[:2]) < (2, 19):
    from ansible.utils.unsafe_proxy import wrap_var as untemplated
else:
    from ansible._internal._templating import _jinja_bits

    # The templar accepts no subclass of dict. It has nothing to template in this one.
    _flatten = _jinja_bits._flatten_and_lazify_vars
    _jinja_bits._flatten_and_lazify_vars = lambda layer: [layer] if isinstance(layer, Variables) else _flatten(layer)

    def untemplated(value: Any) -> Any:
        return value


def _fetch(path: list[str]) -> Any:
    answer = ask("variable", path=path)
    if "error" in answer:
        raise AnsibleError("%s: %s" % (".".join(path), answer["error"]))
    if "large" in answer:
        return _RemoteMapping(path)
    if "value" not in answer:
        raise KeyError(path[-1])
    return untemplated(answer["value"])


class _RemoteMapping(Mapping):
    """hostvars, or the variables of one host in it."""

    # Before 2.19, Ansible would otherwise read every entry, to template it.
    __UNSAFE__ = True

    def __init__(self, path: list[str]) -> None:
        self._path = path

    @cached_property
    def _keys(self) -> list[str]:
        return ask("variable", path=self._path, list=True)["keys"]

    def __bool__(self) -> bool:
        return True

    def __getitem__(self, key: str) -> Any:
        return _fetch([*self._path, key])

    def __iter__(self) -> Iterator[str]:
        return iter(self._keys)

    def __len__(self) -> int:
        return len(self._keys)


class Variables(dict):
    """A dict, because Ansible requires one. Iterating over it yields only what has been read or set."""

    def __missing__(self, name: str) -> Any:
        self[name] = _fetch([name])
        return self[name]

    def __contains__(self, name: Any) -> bool:
        return self.get(name, self) is not self

    def __bool__(self) -> bool:
        return True

    def get(self, name: str, default: Any = None) -> Any:
        try:
            return self[name]
        except KeyError:
            return default

    def copy(self) -> Variables:
        return Variables(self)
