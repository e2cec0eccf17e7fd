"""A connection plugin that has Rappel run each command and transfer each file, as the task's user."""

from __future__ import annotations

import base64
import os
from typing import Any

from ansible.errors import AnsibleError, AnsibleFileNotFound
from ansible.plugins.connection import ConnectionBase
from rappel_channel import ask


class Connection(ConnectionBase):
    transport = "rappel"
    has_pipelining = True
    always_pipeline_modules = True
    _load_name = "rappel"

    def __init__(self, play_context: Any, has_secrets: bool) -> None:
        super().__init__(play_context, None)
        self._has_secrets = has_secrets

    def get_option(self, option: str, hostvars: Any = None) -> Any:
        raise KeyError(option)

    def _connect(self) -> Connection:
        self._connected = True
        return self

    def exec_command(self, cmd: str, in_data: bytes | None = None, sudoable: bool = True) -> tuple[int, bytes, bytes]:
        status, stdout, stderr = ask("exec", command=cmd, input=(in_data or b"").decode())
        return status, stdout.encode(), stderr.encode()

    def put_file(self, in_path: str, out_path: str) -> None:
        name = os.path.basename(out_path)
        if self._has_secrets and (name == "args" or name.startswith("AnsiballZ_")):
            raise AnsibleError("this module reads its arguments from a file, and they contain a secret")
        if not os.path.isfile(in_path):
            raise AnsibleFileNotFound("file or module does not exist: %s" % in_path)
        if not os.path.isabs(out_path):
            raise AnsibleError("not an absolute path: %s" % out_path)
        ask("put", source=os.path.abspath(in_path), target=out_path)

    def fetch_file(self, in_path: str, out_path: str) -> None:
        content = ask("fetch", source=in_path)
        if content is None:
            raise AnsibleError("%s does not exist on the host" % in_path)
        with open(out_path, "wb") as file:
            file.write(base64.b64decode(content))

    def close(self) -> None:
        self._connected = False
