"""Fills a lab's cluster for clients.sh, through etcd's JSON gateway.

Usage: clients-seed.py LAB INVENTORY KEYS UPDATES SNAPSHOT_COUNT

Writes the keys in transactions, appends empty entries until every member has written a raft snapshot, and then makes
each update an entry of its own.
"""

import base64
import json
import random
import re
import subprocess
import sys
import time
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from http.client import HTTPConnection
from pathlib import Path
from typing import Any

Request = tuple[str, dict[str, Any]]

KEYS_PER_TRANSACTION = 100
# Enough requests in flight for etcd to share each fsync among many.
SMALL_REQUEST_WORKERS = 48
TRANSACTION_WORKERS = 3
ATTEMPTS = 5
VALUES = [base64.b64encode(random.randbytes(random.randint(2000, 6000))).decode() for _ in range(1000)]


def encode(text: str) -> str:
    return base64.b64encode(text.encode()).decode()


def put(key: int) -> dict[str, str]:
    return {"key": encode(f"seed/{key:08}"), "value": random.choice(VALUES)}


def connect(address: str) -> HTTPConnection:
    return HTTPConnection(address, 2379, timeout=60)


def post(connection: HTTPConnection, path: str, body: dict[str, Any]) -> bytes:
    """Retries, because a busy cluster may elect a new leader."""
    for _ in range(ATTEMPTS):
        connection.request("POST", "/v3/" + path, json.dumps(body).encode())
        response = connection.getresponse()
        answer = response.read()
        if response.status == 200:
            return answer
        time.sleep(1)
    sys.exit(f"{connection.host} refused {path}: {answer.decode()}")


def send(address: str, count: int, workers: int, request: Callable[[int], Request]) -> None:
    def work(first: int) -> None:
        connection = connect(address)
        for number in range(first, count, workers):
            post(connection, *request(number))
        connection.close()

    with ThreadPoolExecutor(workers) as pool:
        list(pool.map(work, range(workers)))


def status(address: str) -> Any:
    return json.loads(post(connect(address), "maintenance/status", {}))


def raft_index(address: str) -> int:
    return int(status(address)["raftIndex"])


def snapshot_indexes(lab: str) -> list[int]:
    """Returns the raft index of each member's newest snapshot."""
    indexes = []
    for member in ("etcd1", "etcd2", "etcd3"):
        command = ["docker", "exec", f"rappel-{lab}-{member}", "find", "/var/lib/etcd/", "-name", "*.snap"]
        names = re.findall(r"-([0-9a-f]{16})\.snap$", subprocess.check_output(command, text=True), re.MULTILINE)
        indexes.append(max((int(name, 16) for name in names), default=0))
    return indexes


def force_snapshots(lab: str, address: str, snapshot_count: int) -> None:
    seeded = raft_index(address)
    while (oldest := min(snapshot_indexes(lab))) < seeded:
        missing = oldest + snapshot_count + 1 - raft_index(address)
        if missing < -snapshot_count:
            sys.exit(f"a member has written no raft snapshot since index {oldest}")
        empty_entry = ("kv/deleterange", {"key": encode("seed/none")})
        send(address, max(missing, 10), SMALL_REQUEST_WORKERS, lambda _: empty_entry)
        time.sleep(1)  # a snapshot is written in the background


def main(lab: str, inventory: Path, keys: int, updates: int, snapshot_count: int) -> None:
    def transaction(number: int) -> Request:
        batch = range(keys)[number * KEYS_PER_TRANSACTION : (number + 1) * KEYS_PER_TRANSACTION]
        return "kv/txn", {"success": [{"requestPut": put(key)} for key in batch]}

    began = time.monotonic()
    statuses = {address: status(address) for address in re.findall(r"ansible_host: ([\d.]+)", inventory.read_text())}
    leader = next(address for address, found in statuses.items() if found["leader"] == found["header"]["member_id"])
    send(leader, -(-keys // KEYS_PER_TRANSACTION), TRANSACTION_WORKERS, transaction)
    force_snapshots(lab, leader, snapshot_count)
    send(leader, updates, SMALL_REQUEST_WORKERS, lambda _: ("kv/put", put(random.randrange(keys))))

    entries = [raft_index(leader) - index for index in snapshot_indexes(lab)]
    if min(entries) < updates:
        sys.exit(f"a member wrote a raft snapshot during the updates; entries since the last one: {entries}")
    megabytes = int(status(leader)["dbSize"]) / 1e6
    print(f"  seeded {megabytes:.0f} MB in {time.monotonic() - began:.0f} s; entries since the last raft snapshot: {entries}")


main(sys.argv[1], Path(sys.argv[2]), *map(int, sys.argv[3:]))
