"""Prints the runs that etcd.sh has left in a directory, and the medians of each candidate."""

import json
import re
import statistics
import sys
from pathlib import Path

COLUMNS = ("time s", "snapshot s", "CPU s", "memory MB", "processes", "gap ms", "failed")


def snapshot_seconds(log: str) -> float:
    if own := re.search(r"^snapshot (\d+) ms$", log, re.MULTILINE):
        return int(own[1]) / 1000
    if task := re.search(r"Take a snapshot: .* (?:(\d+)m)?([\d.]+)s$", log, re.MULTILINE):
        return 60 * int(task[1] or 0) + float(task[2])
    return float("nan")


def figures(run: Path) -> list[float]:
    wall, user, system, kilobytes, processes = map(float, (run / "cost").read_text().split())
    load = json.loads((run / "load.json").read_text())
    return [
        wall,
        snapshot_seconds((run / "log").read_text()),
        user + system,
        kilobytes / 1000,
        processes,
        load["writes"]["longestGap"]["ms"],
        load["writes"]["failed"] + load["reads"]["failed"],
    ]


def print_row(name: str, values: list[float]) -> None:
    print(f"{name:16}" + "".join(f"{value:12.1f}" for value in values))


print(" " * 16 + "".join(f"{column:>12}" for column in COLUMNS))
for candidate in sorted(Path(sys.argv[1]).iterdir()):
    rows = [figures(run) for run in sorted(candidate.iterdir())]
    for row in rows:
        print_row(candidate.name, row)
    print_row("  median", [statistics.median(column) for column in zip(*rows)])
