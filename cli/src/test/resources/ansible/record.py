"""Records what ansible-core 2.19 does with each CASE.yml in this directory as CASE.trace.

Usage: record.py [CASE.yml...], with a Python that has ansible-core.

A trace has each host's changed count and the messages of its debug tasks. A playbook is run once for each
`# options:` line in it. This file is also the callback plugin that prints the trace.
"""
import collections
import os
import pathlib
import re
import subprocess
import sys

from ansible.plugins.callback import CallbackBase


class CallbackModule(CallbackBase):
    CALLBACK_VERSION = 2.0
    CALLBACK_TYPE = "stdout"
    messages = collections.defaultdict(list)

    def v2_runner_item_on_ok(self, result):
        if result.task.action.endswith("debug"):
            self.messages[result.host.name].append(result.result["msg"])

    def v2_runner_on_ok(self, result):
        if "results" not in result.result:
            self.v2_runner_item_on_ok(result)

    def v2_runner_on_failed(self, result, ignore_errors=False):
        if not ignore_errors:
            print(result.task.get_path(), result.result, file=sys.stderr)

    def v2_playbook_on_stats(self, stats):
        for host in sorted(self.messages):
            print(f"{host}: changed={stats.summarize(host)['changed']}")
            for message in self.messages[host]:
                print(f"  {message}".rstrip())


def record(playbook):
    here = playbook.parent
    program = pathlib.Path(sys.executable).with_name("ansible-playbook")
    environment = dict(os.environ, ANSIBLE_CALLBACK_PLUGINS=str(here), ANSIBLE_STDOUT_CALLBACK="record",
                       ANSIBLE_PYTHON_INTERPRETER=sys.executable, ANSIBLE_PIPELINING="1", PYTHONDONTWRITEBYTECODE="1")
    trace = ""
    for options in re.findall(r"^# options:(.*)", playbook.read_text(encoding="utf-8"), re.M) or [""]:
        command = [program, "-i", here / "inventory", playbook, *options.split()]
        trace += f"${options}\n" + subprocess.check_output(command, env=environment, stdin=subprocess.DEVNULL, text=True)
    playbook.with_suffix(".trace").write_text(trace, encoding="utf-8")


if __name__ == "__main__":
    for name in sys.argv[1:] or sorted(pathlib.Path(__file__).parent.glob("*.yml")):
        record(pathlib.Path(name).resolve())
