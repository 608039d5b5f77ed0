"""Writes that are looked up much later, as after a recovery.

kazoo_nodes.py write PATH COUNT BYTES HOST...  creates so many znodes of this size below PATH, and fails unless all are acknowledged.
kazoo_nodes.py delete PATH HOST...             deletes PATH and all below it.
kazoo_nodes.py count PATH HOST...              prints as JSON how many znodes each HOST alone has below PATH.
"""

import json
import os
import sys

from kazoo.client import KazooClient


def connected(hosts):
    client = KazooClient(",".join(hosts), connection_retry={"max_tries": -1, "delay": 0.1, "max_delay": 1})
    client.start(timeout=120)
    return client


def write(path, count, size, *hosts):
    client = connected(hosts)
    client.create(path)
    for number in range(int(count)):
        client.create(f"{path}/{number}", os.urandom(int(size)))
    client.stop()


def delete(path, *hosts):
    client = connected(hosts)
    client.delete(path, recursive=True)
    client.stop()


def count_on(host, path):
    client = connected([host])
    client.sync("/")
    found = len(client.get_children(path)) if client.exists(path) else 0
    client.stop()
    return found


if sys.argv[1] == "write":
    write(*sys.argv[2:])
elif sys.argv[1] == "delete":
    delete(*sys.argv[2:])
else:
    print(json.dumps([count_on(host, sys.argv[2]) for host in sys.argv[3:]]))
