"""Writes and reads znodes below /h with kazoo. Each line of the input is a request, and gets one line of JSON.

write HOSTS COUNT   makes random writes. Answer: [zxid, path, value or null] for each znode that they have changed
close               ends the session, so that the next write opens another one
read HOST           answer: the value of each path on that server
"""

import json
import random
import sys

from kazoo.client import KazooClient
from kazoo.exceptions import ConnectionLoss, SessionExpiredError
from kazoo.retry import KazooRetry

chance = random.Random(int(sys.argv[1]))
retry = KazooRetry(max_tries=600, delay=0.05, max_delay=0.1)
client = None
leaves = []
parents = []
number = 0


def connect(hosts):
    made = KazooClient(hosts, timeout=30, connection_retry=retry)
    made.start(60)
    return made


def new_value():
    global number
    number += 1
    return "v%d-%s" % (number, "%x" % chance.getrandbits(chance.choice([8, 400, 8000])))


def write_once():
    """Returns the changes."""
    value, kind = new_value(), chance.random()
    if len(parents) < 3:
        path = "/h/p%d" % number if parents else "/h"
        client.create(path, value.encode())
        parents.append(path)
        return [(path, value)]
    path = "%s/n%d" % (chance.choice(parents), number)
    if kind < 0.5 or not leaves:
        client.create(path, value.encode())
        leaves.append(path)
        return [(path, value)]
    old = chance.choice(leaves)
    if kind < 0.75:
        client.set(old, value.encode())
        return [(old, value)]
    if kind < 0.88:
        client.delete(old)
        leaves.remove(old)
        return [(old, None)]
    fails = kind > 0.96
    multi = client.transaction()
    multi.create(path, value.encode())
    multi.set_data(old, value.encode(), version=10**6 if fails else -1)
    multi.commit()
    if fails:
        return []
    leaves.append(path)
    return [(path, value), (old, value)]


def write(hosts, count):
    global client
    client = client or connect(hosts)
    for _ in range(100):
        try:
            client.sync("/")
            break
        except (ConnectionLoss, SessionExpiredError):
            client.handler.sleep_func(0.1)
    return [[str(client.last_zxid), *change] for _ in range(count) for change in write_once()]


def read(host):
    reader = connect(host)
    reader.sync("/")
    tree, level = {}, ["/h"] if reader.exists("/h") else []
    while level:
        answers = [(path, reader.get_async(path), reader.get_children_async(path)) for path in level]
        tree.update((path, value.get()[0].decode()) for path, value, _ in answers)
        level = [path + "/" + name for path, _, names in answers for name in names.get()]
    reader.stop()
    return tree


for line in sys.stdin:
    request, *words = line.split()
    if request == "close" and client:
        client.stop()
        client = None
    answer = write(words[0], int(words[1])) if request == "write" else read(words[0]) if request == "read" else None
    print(json.dumps(answer), flush=True)
