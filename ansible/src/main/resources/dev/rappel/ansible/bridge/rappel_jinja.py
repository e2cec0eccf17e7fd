"""Finds and calls one Jinja plugin. Its arguments are variables of a fixed expression, so they are never templated."""

from __future__ import annotations

import glob
import os
import re
import runpy
from collections.abc import Iterable, Mapping
from typing import Any

import rappel_objects
from ansible import template
from ansible.parsing.dataloader import DataLoader
from ansible.plugins import loader as plugins
from jinja2 import defaults
from rappel_variables import Variables, untemplated

NAME = re.compile(r"[A-Za-z_]\w*(\.\w+)*", re.ASCII)
LOADERS = {"filter": plugins.filter_loader, "test": plugins.test_loader}
JINJA_PLUGINS = {"filter": defaults.DEFAULT_FILTERS, "test": defaults.DEFAULT_TESTS}
EXPRESSIONS = {
    "lookup": "query('{name}', *_arguments, **_keywords)",
    "filter": "_arguments[0] | {name}(*_arguments[1:], **_keywords)",
    "test": "_arguments[0] is {name}(*_arguments[1:], **_keywords)",
}


class _Unsupported(Exception):
    """A result that JSON would turn into something else."""


def describe(kind: str, name: str) -> dict[str, list[str]]:
    """Returns the plugin's `files`, or the `known` names if there is no such plugin."""
    if kind == "lookup":
        return _describe_lookup(name)
    loader = LOADERS[kind]
    try:
        plugin = loader.get(name) if NAME.fullmatch(name) else None
    except KeyError:
        plugin = None
    if plugin is not None:
        return {"files": [plugin._original_path]}
    if name in JINJA_PLUGINS[kind]:
        return {"files": []}
    known = {*JINJA_PLUGINS[kind], *(known._load_name.split(".")[-1] for known in loader.all())}
    return {"known": sorted(known), "broken": _broken(loader)}


def _broken(loader: Any) -> list[str]:
    """Returns why each plugin file of the project cannot be imported. Ansible only warns, and skips it."""
    errors = []
    for directory in loader._extra_dirs:
        for path in sorted(glob.glob(os.path.join(glob.escape(directory), "*.py"))):
            try:
                runpy.run_path(path)
            except Exception as error:
                errors.append("%s cannot be imported: %s" % (path, error))
    return errors


def _describe_lookup(name: str) -> dict[str, list[str]]:
    """Does not import the plugin: none of its code may run before approval."""
    loader = plugins.lookup_loader
    context = loader.find_plugin_with_context(name) if NAME.fullmatch(name) else None
    if context is not None and context.resolved:
        return {"files": [context.plugin_resolved_path]}
    return {"known": sorted(os.path.splitext(os.path.basename(path))[0] for path in loader.all(path_only=True))}


def call(kind: str, name: str, arguments: list[Any], keywords: dict[str, Any]) -> dict[str, Any]:
    """Returns the `value`, or what is `unsupported` in it."""
    if not NAME.fullmatch(name):
        raise ValueError("invalid plugin name")
    arguments = [rappel_objects.decode(argument) for argument in arguments]
    variables = Variables(_arguments=untemplated(arguments), _keywords=untemplated(keywords))
    loader = DataLoader()
    if kind == "lookup":
        loader.set_basedir(variables.get("playbook_dir", os.getcwd()))
    try:
        if "_rappel_operation" in keywords:
            result = rappel_objects.apply(keywords["_rappel_operation"], arguments, keywords["keywords"])
        else:
            result = _evaluate(EXPRESSIONS[kind].format(name=name), loader, variables)
        return {"value": rappel_objects.encode(result) or _plain(result)}
    except _Unsupported as error:
        return {"unsupported": str(error)}


def _evaluate(expression: str, loader: DataLoader, variables: Variables) -> Any:
    templar = template.Templar(loader=loader, variables=variables)
    if hasattr(templar, "evaluate_expression"):
        return templar.evaluate_expression(template.trust_as_template(expression))
    # Before 2.19, the result of a template is text.
    results: list[Any] = []
    variables["_keep"] = lambda result: results.append(result if rappel_objects.encode(result) else _plain(result))
    templar.template("{{ _keep(%s) }}" % expression)
    return results[0]


def _plain(value: Any) -> Any:
    if value is None or isinstance(value, (str, bool, int, float)):
        return value
    if isinstance(value, bytes):
        try:
            return value.decode()
        except UnicodeDecodeError:
            raise _Unsupported("binary data") from None
    if isinstance(value, Mapping):
        if not all(isinstance(key, str) for key in value):
            raise _Unsupported("a key that is not a string")
        return {key: _plain(item) for key, item in value.items()}
    if isinstance(value, Iterable):
        return [_plain(item) for item in value]
    base = next(base for base in type(value).__mro__ if not base.__name__.startswith("_"))
    raise _Unsupported("a value of type " + base.__name__)
