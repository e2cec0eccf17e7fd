"""Replaces the action plugin of `synchronize`, whose ssh would not check host keys. SynchronizeTask.java has the routes."""

from __future__ import annotations

import json
import os
import select
import shlex
import socket
import subprocess
import sys
import tempfile
from collections.abc import Iterator, Mapping
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager, suppress
from typing import Any

from ansible.module_utils.common.validation import check_type_list
from ansible.module_utils.parsing.convert_bool import boolean
from ansible.parsing.dataloader import DataLoader
from rappel_channel import ask
from rappel_connection import Connection

DIRECTORY = os.path.dirname(os.path.abspath(__file__))
POLL_INTERVAL = 0.05


def module_arguments(given: dict[str, Any], variables: Mapping[str, Any], route: str, become_user: str) -> dict[str, Any]:
    arguments = {name: value for name, value in given.items() if name != "use_ssh_args"}
    near, far = ("dest", "src") if given.get("mode") == "pull" else ("src", "dest")
    arguments[near] = _absolute(given[near], variables)
    if route == "LOCAL":
        arguments[far] = _absolute(given[far], variables)
    elif route == "RELAYED":
        arguments[far] = "host:" + given[far]
    else:
        name = variables["inventory_hostname"]
        host = variables["hostvars"][name]
        address = host.get("ansible_host", name)
        user = host.get("ansible_user") if boolean(given.get("set_remote_user", True)) else None
        login = "%s@%s" % (user, address) if user else address
        arguments[far] = ("[%s]:%s" if ":" in address else "%s:%s") % (login, given[far])
        arguments["dest_port"] = given.get("dest_port") or host.get("ansible_port")
        if become_user and not given.get("rsync_path"):
            arguments["rsync_path"] = "sudo -u %s rsync" % shlex.quote(become_user)
        arguments.update(verify_host=True, _ssh_args="-o StrictHostKeyChecking=yes -o BatchMode=yes")
    return arguments


def _absolute(path: str, variables: Mapping[str, Any]) -> str:
    if path.startswith("/"):
        return path
    loader = DataLoader()
    loader.set_basedir(variables["playbook_dir"])
    found = loader.path_dwim_relative(variables.get("role_path") or variables["playbook_dir"], "files", path)
    return os.path.join(found, "") if path.endswith("/") else found


@contextmanager
def relay(arguments: dict[str, Any], play_context: Any) -> Iterator[Connection]:
    """Yields a connection to the control machine, and makes rsync reach the host through Rappel."""
    with tempfile.TemporaryDirectory(dir=DIRECTORY) as directory, socket.socket(socket.AF_UNIX) as listener:
        listener.bind(os.path.join(directory, "control"))
        listener.listen()
        shell = shlex.join([sys.executable, os.path.join(DIRECTORY, "rappel_rsh.py"), directory])
        arguments["rsync_opts"] = ["--rsh=" + shlex.quote(shell), *check_type_list(arguments.get("rsync_opts") or [])]
        yield _ControlMachine(play_context, listener)


class _ControlMachine(Connection):
    """Runs commands locally, and meanwhile passes the requests of rappel_rsh.py to Rappel."""

    def __init__(self, play_context: Any, listener: socket.socket) -> None:
        super().__init__(play_context, has_secrets=False)
        self._listener = listener

    def exec_command(self, cmd: str, in_data: bytes | None = None, sudoable: bool = True) -> tuple[int, bytes, bytes]:
        with ThreadPoolExecutor(1) as pool:
            command = pool.submit(subprocess.run, cmd, shell=True, input=in_data or b"", capture_output=True)
            while not command.done():
                if select.select([self._listener], [], [], POLL_INTERVAL)[0]:
                    self._serve()
        result = command.result()
        return result.returncode, result.stdout, result.stderr

    def _serve(self) -> None:
        control, _ = self._listener.accept()
        with control, control.makefile() as requests:
            reply = ask("pipe", **json.loads(requests.readline()))
            with suppress(BrokenPipeError):  # rsync has failed, and killed its remote shell.
                control.sendall(json.dumps(reply).encode())
