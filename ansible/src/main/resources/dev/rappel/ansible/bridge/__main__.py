"""Imports ansible-core once, and forks a worker for each connection to the socket in this directory.

The arguments are the directories that contain collections. When standard input closes, Rappel has exited.
"""

from __future__ import annotations

import gc
import importlib
import os
import select
import shutil
import signal
import socket
import sys

DIRECTORY = os.path.dirname(os.path.abspath(__file__))
OLDEST_VERSION = (2, 14)

# These override ansible.cfg, so that Ansible leaves no arguments in files or logs.
SETTINGS = {
    "ANSIBLE_DEBUG": "false",
    "ANSIBLE_KEEP_REMOTE_FILES": "false",
    "ANSIBLE_LOCAL_TEMP": DIRECTORY,
    "ANSIBLE_LOG_PATH": os.devnull,
    "ANSIBLE_NO_TARGET_SYSLOG": "true",
}

# What every worker would otherwise import again.
PRELOADED = ["rappel_jinja", "rappel_plugins", "rappel_tasks"]


def load_ansible(collections_path: list[str]) -> str:
    """Initializes Ansible as its commands do, and returns its version."""
    os.environ.update(SETTINGS)
    from ansible.release import __version__ as version

    series = tuple(int(part) for part in version.split(".")[:2])
    if series < OLDEST_VERSION:
        sys.exit("version %s is too old: Rappel needs %d.%d or later" % (version, *OLDEST_VERSION))
    if series == (2, 14):  # It configures the loader when that is imported.
        os.environ["ANSIBLE_COLLECTIONS_PATH"] = os.pathsep.join(collections_path)
    importlib.import_module("ansible.cli")
    loader = importlib.import_module("ansible.plugins.loader")
    if series > (2, 14):
        loader.init_plugin_loader(collections_path)
    for name in PRELOADED:
        importlib.import_module(name)
    return version


def detach(*descriptors: int) -> None:
    null = os.open(os.devnull, os.O_RDWR)
    for descriptor in descriptors:
        os.dup2(null, descriptor)
    os.close(null)


def fork_worker(listener: socket.socket) -> None:
    import rappel_channel

    connection, _ = listener.accept()
    with connection:
        if os.fork() == 0:
            try:
                listener.close()
                detach(0)
                signal.signal(signal.SIGCHLD, signal.SIG_DFL)
                rappel_channel.serve(connection)
            finally:
                os._exit(0)


def main() -> None:
    # Ctrl-C is for Rappel, which lets a running task finish. The new process group also holds all workers.
    os.setsid()
    version = load_ansible(sys.argv[1:])
    try:
        listener = socket.socket(socket.AF_UNIX)
        listener.bind(os.path.join(DIRECTORY, "socket"))
        listener.listen(socket.SOMAXCONN)
        print("rappel: ready", version, flush=True)
        detach(1, 2)
        signal.signal(signal.SIGCHLD, signal.SIG_IGN)  # Reaps the workers.
        gc.freeze()  # A collection in a worker would copy every page.
        while sys.stdin not in select.select([sys.stdin, listener], [], [])[0]:
            fork_worker(listener)
    finally:
        signal.signal(signal.SIGTERM, signal.SIG_IGN)
        os.killpg(0, signal.SIGTERM)
        shutil.rmtree(DIRECTORY, ignore_errors=True)
        os.killpg(0, signal.SIGKILL)


main()
