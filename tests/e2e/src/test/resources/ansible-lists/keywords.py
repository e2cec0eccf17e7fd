"""Prints the keywords that ansible-core's loader accepts in each place, and a sample value for each."""
import json

from ansible.playbook.block import Block
from ansible.playbook.handler import Handler
from ansible.playbook.loop_control import LoopControl
from ansible.playbook.play import Play
from ansible.playbook.playbook_include import PlaybookInclude
from ansible.playbook.role.include import RoleInclude
from ansible.playbook.task import Task
from ansible.playbook.task_include import TaskInclude

FLAGS = """any_errors_fatal become break_when changed_when check_mode delegate_facts diff extended extended_allitems failed_when
force_handlers gather_facts ignore_errors ignore_unreachable no_log run_once until when"""
NUMBERS = "async delay gather_timeout max_fail_percentage pause poll port retries serial throttle timeout"
NAMES = "become_user debugger index_var label listen loop_var name register remote_user tags validate_argspec"
TASKS = "always block handlers post_tasks pre_tasks rescue tasks"
# These name the task's action or the imported thing, or are the loader's own names for other keywords.
STRUCTURAL = "action async_val hosts import_playbook loop_with role"

SAMPLES = {
    **dict.fromkeys(FLAGS.split(), True),
    **dict.fromkeys(NUMBERS.split(), 22),
    **dict.fromkeys(NAMES.split(), "never"),
    **dict.fromkeys(TASKS.split(), [{"ping": {}}]),
    **dict.fromkeys(STRUCTURAL.split()),
    "args": {},
    "become_exe": "/usr/bin/sudo",
    "become_flags": "-H -S -n",
    "become_method": "sudo",
    "collections": ["community.general"],
    "connection": "ssh",
    "delegate_to": "host1",
    "environment": {"A": "b"},
    "fact_path": "/etc/facts",
    "gather_subset": ["min"],
    "loop": [1],
    "loop_control": {"label": "a"},
    "module_defaults": {"ping": {"data": "a"}},
    "notify": [],
    "order": "shuffle",
    "remote_user": "ops",
    "roles": ["own"],
    "strategy": "free",
    "tags": "always",
    "user": "ops",
    "vars": {"a": 1},
    "vars_files": ["own.yml"],
    "vars_prompt": [{"name": "a"}],
}

lists = {kind.__name__: sorted(kind.fattributes) for kind in (Block, Handler, LoopControl, Play, PlaybookInclude, RoleInclude, Task)}
lists["Play"].append("user")
print(json.dumps({**lists, "Include": sorted(TaskInclude.VALID_INCLUDE_KEYWORDS), "samples": SAMPLES}))
