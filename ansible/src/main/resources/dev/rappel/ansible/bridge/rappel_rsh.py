"""The remote shell of rsync: has Rappel run the command on the task's host, and copies its input and output.

The arguments are a directory with the socket `control`, a host name that is ignored, and the command.
"""

import json
import os
import socket
import sys
import threading
from contextlib import suppress

CHUNK = 64 * 1024


def copy_input(data: socket.socket) -> None:
    with suppress(OSError):  # The command has exited.
        while chunk := os.read(0, CHUNK):
            data.sendall(chunk)
        data.shutdown(socket.SHUT_WR)


def main(directory: str, _host: str, *command: str) -> None:
    os.set_blocking(0, True)
    os.set_blocking(1, True)
    with socket.socket(socket.AF_UNIX) as listener, socket.socket(socket.AF_UNIX) as control:
        listener.bind(os.path.join(directory, "data"))
        listener.listen()
        control.connect(os.path.join(directory, "control"))
        control.sendall(json.dumps({"socket": listener.getsockname(), "command": " ".join(command)}).encode() + b"\n")
        data, _ = listener.accept()
        threading.Thread(target=copy_input, args=(data,), daemon=True).start()
        with suppress(ConnectionError):
            while chunk := data.recv(CHUNK):
                sys.stdout.buffer.write(chunk)
                sys.stdout.buffer.flush()
        status, stderr = json.load(control.makefile())
    sys.stderr.write(stderr)
    sys.exit(status)


main(*sys.argv[1:])
