"""Prints the runs that clients.sh has left in a directory, and the medians of each mode.

Exits with 1 if a run lost a write, or if its writes, leases or watches could not be checked.
"""

import json
import statistics
import sys
from datetime import datetime
from pathlib import Path
from typing import Any

# "slowest" includes the requests that failed or timed out; "slowest ok" does not.
COLUMNS = ("requests", "failed", "slowest ms", "slowest ok ms", "lost leases", "late renewals", "watch faults", "duration s")
CONCLUSIVE_VERDICTS = {"writes": {"KEPT"}, "leases": {"KEPT", "EXPIRED", "LOST"}, "watches": {"COMPLETE", "FAULTY"}}


def figures(run: Path, load: Any) -> list[float]:
    began, ended = map(float, (run / "times").read_text().split())
    phase = load["phases"][-1]
    if phase["name"] != "measured" or datetime.fromisoformat(phase["began"][:19] + "+00:00").timestamp() > began:
        sys.exit(f"{run}: the downgrade began during the load's warm-up")
    sides = (phase["writes"], phase["reads"])
    return [
        sum(side["ok"] + side["failed"] for side in sides),
        sum(side["failed"] for side in sides),
        max(side["slowestMs"] for side in sides),
        max(side["longestMs"] for side in sides),
        len(load["leases"]["lost"]),
        load["leases"]["lateRenewals"],
        load["watches"]["faultCount"],
        ended - began,
    ]


def problems(load: Any) -> list[str]:
    """Returns the verdicts that the figures do not show."""
    verdicts = {"writes": load["verdict"], "leases": load["leases"]["verdict"], "watches": load["watches"]["verdict"]}
    return [f"{name} {verdict}" for name, verdict in verdicts.items() if verdict not in CONCLUSIVE_VERDICTS[name]]


def print_row(name: str, values: list[float], notes: list[str]) -> None:
    print(f"{name:12}" + "".join(f"{round(value, 1):15g}" for value in values), *notes, sep="  ")


conclusive = True
print(" " * 12 + "".join(f"{column:>15}" for column in COLUMNS))
for mode in sorted(Path(sys.argv[1]).iterdir()):
    rows = []
    for run in sorted(mode.iterdir(), key=lambda path: int(path.name)):
        load = json.loads((run / "load.json").read_text())
        rows.append(figures(run, load))
        print_row(f"{mode.name} {run.name}", rows[-1], problems(load))
        conclusive = conclusive and not problems(load)
    print_row("  median", [statistics.median(column) for column in zip(*rows)], [])
sys.exit(0 if conclusive else 1)
