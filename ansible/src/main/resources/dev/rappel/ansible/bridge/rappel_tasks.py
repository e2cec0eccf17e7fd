"""Finds a module, and runs its action plugin with arguments that Rappel has resolved.

Ansible's task executor is not used: it would template the arguments and the keywords, and open its own connection.
"""

from __future__ import annotations

import os
import pkgutil
import sys
from contextlib import nullcontext
from typing import Any

import ansible.modules
import ansible.plugins.action  # noqa: F401 (loaded once, for all workers)
import rappel_synchronize
from ansible.errors import AnsibleError
from ansible.parsing.dataloader import DataLoader
from ansible.playbook.block import Block
from ansible.playbook.play import Play
from ansible.playbook.play_context import PlayContext
from ansible.playbook.task import Task
from ansible.plugins import loader as plugins
from ansible.template import Templar
from ansible.utils.plugin_docs import get_docstring
from ansible.vars.clean import clean_facts
from rappel_connection import Connection
from rappel_variables import Variables, untemplated

DISCOVERED = "discovered_interpreter_python"
NORMAL = "ansible.legacy.normal"
IMPLEMENTED_COLLECTIONS = ("ansible.builtin", "ansible.posix", "community.general")


def describe(name: str, collections: list[str]) -> dict[str, Any]:
    """Returns what InstalledModule.java reads."""
    search = _search_list(collections)
    loaders = (plugins.module_loader, plugins.action_loader)
    contexts = [loader.find_plugin_with_context(name, collection_list=search) for loader in loaders]
    found = [context for context in contexts if context.resolved]
    if not found:
        return {"builtin": [module.name for module in pkgutil.iter_modules(ansible.modules.__path__)]}
    files = [context.plugin_resolved_path for context in found]
    collection = contexts[0].plugin_resolved_collection if contexts[0].resolved else None
    return {
        "name": found[0].resolved_fqcn,
        "files": files,
        "arguments": _documented_arguments(files[0], collection) if collection in IMPLEMENTED_COLLECTIONS else [],
        "sets_facts": any(map(_mentions_facts, files)),
    }


def action_group(name: str) -> list[str]:
    """Returns the qualified names of the group's modules, including those of the groups that it extends."""
    return Play()._resolve_group(name)[1]


def run(
    name: str,
    collections: list[str],
    arguments: dict[str, Any],
    check_mode: bool,
    diff: bool,
    has_secrets: bool,
    is_controller: bool,
    interpreter: str | None,
    synchronize: dict[str, str] | None = None,
) -> dict[str, Any]:
    """Returns the task's result, and the host's Python if it had to be discovered."""
    is_relayed = synchronize is not None and synchronize["route"] == "RELAYED"
    python = sys.executable if is_relayed else interpreter or (sys.executable if is_controller else "auto_silent")
    variables = Variables(ansible_python_interpreter=python)
    if "ansible_facts" not in variables:
        variables["ansible_facts"] = {}

    class ResolvedTask(Task):
        def get_search_path(self) -> list[str]:
            return list(variables.get("ansible_search_path", []))

    # The actions `package` and `service` read the action groups of the play through the parent.
    task = ResolvedTask(block=Block(play=Play()))
    task.action = name
    task.args = untemplated(arguments)
    task.collections = _search_list(collections)
    task.check_mode = check_mode
    task.diff = diff

    context = PlayContext()
    context.check_mode = task.check_mode
    context.diff = task.diff

    if synchronize is not None:
        task.args = rappel_synchronize.module_arguments(task.args, variables, **synchronize)
    with rappel_synchronize.relay(task.args, context) if is_relayed else nullcontext() as relay:
        connection = relay or Connection(context, has_secrets)
        action = _load_action(NORMAL if synchronize else _action_name(task), task, variables, connection)
        try:
            result = action.run(task_vars=variables)
        except AnsibleError as error:
            result = {"failed": True, "msg": str(error), **_contribution(error)}
        finally:
            action.cleanup()
    return {"result": _normalized(result), "interpreter": variables["ansible_facts"].get(DISCOVERED)}


def _search_list(collections: list[str]) -> list[str] | None:
    return [*collections, "ansible.legacy"] if collections else None


def _documented_arguments(path: str, collection: str) -> list[str]:
    documentation = get_docstring(path, plugins.fragment_loader, is_module=True, collection_name=collection)[0]
    options = (documentation or {}).get("options") or {}
    return [name for option, details in options.items() for name in (option, *details.get("aliases", []))]


def _mentions_facts(path: str) -> bool:
    with open(path, "rb") as source:
        return b"ansible_facts" in source.read()


def _action_name(task: Task) -> str:
    module = plugins.module_loader.find_plugin_with_context(task.action, collection_list=task.collections)
    if module.resolved and module.action_plugin:
        return module.action_plugin
    return task.action if plugins.action_loader.has_plugin(task.action, collection_list=task.collections) else NORMAL


def _load_action(name: str, task: Task, variables: Variables, connection: Connection) -> Any:
    loader = DataLoader()
    loader.set_basedir(variables.get("playbook_dir", os.getcwd()))
    task.set_loader(loader)
    # The task's user may have no home directory.
    connection._shell.set_options(direct={"remote_tmp": "/tmp"})
    return plugins.action_loader.get(
        name,
        task=task,
        connection=connection,
        play_context=connection._play_context,
        loader=loader,
        templar=Templar(loader=loader, variables=variables),
        shared_loader_obj=plugins,
        collection_list=task.collections,
    )


def _contribution(error: AnsibleError) -> dict[str, Any]:
    """Returns the fields that an action has attached to its failure or skip."""
    fields = dict(getattr(error, "result_contribution", None) or getattr(error, "result", None) or {})
    return {"failed": False, **fields} if fields.get("skipped") else fields


def _normalized(raw: dict[str, Any]) -> dict[str, Any]:
    """Completes a result as the task executor does, and drops what Ansible would not register."""
    hidden = ("invocation", "exception", "warnings", "deprecations")
    result = {key: value for key, value in raw.items() if key not in hidden and not key.startswith("_ansible")}
    if raw.get("warnings"):
        result["warnings"] = [_message(warning) for warning in raw["warnings"]]
    if raw.get("deprecations"):
        result["deprecations"] = [{"msg": _message(notice)} for notice in raw["deprecations"]]
    result["changed"] = bool(result.get("changed"))
    result["failed"] = bool(result.get("failed", result.get("rc", 0) not in (0, "0")))
    if result["failed"] and not result.get("msg") and hasattr(raw.get("exception"), "event"):
        result["msg"] = _message(raw["exception"])
    if result["failed"] and result.get("module_stderr"):
        result["msg"] = "%s\n%s" % (result.get("msg", ""), result["module_stderr"].strip())
    # A host must not be able to set a connection variable.
    facts = clean_facts({key: value for key, value in result.pop("ansible_facts", {}).items() if key != DISCOVERED})
    return {**result, "ansible_facts": facts} if facts else result


def _message(notice: Any) -> str:
    """Returns the text of a warning or a deprecation notice, which are objects since 2.19."""
    if hasattr(notice, "event"):
        return notice.event.msg
    return str(notice.get("msg", "") if isinstance(notice, dict) else notice)
