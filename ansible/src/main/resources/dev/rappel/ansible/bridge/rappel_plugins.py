"""Tells a worker where a playbook's own modules and plugins are."""

from __future__ import annotations

import os

from ansible.plugins.loader import add_all_plugin_dirs
from ansible.utils.collection_loader import AnsibleCollectionConfig


def configure(playbook_directories: list[str], role_directories: list[str]) -> int:
    """Returns the worker's process ID."""
    AnsibleCollectionConfig.playbook_paths = playbook_directories
    for directory in playbook_directories + role_directories:
        add_all_plugin_dirs(directory)
    return os.getpid()
