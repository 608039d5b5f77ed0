"""Creates PARENT/D/N with kazoo, as a script would that has all values already. Arguments: HOST:PORT PARENT FOLDERS EACH BYTES

It keeps 1,000 requests under way, and restores no versions, counters or access lists.
"""

import collections
import sys

from kazoo.client import KazooClient

server, parent = sys.argv[1:3]
folders, each, size = map(int, sys.argv[3:6])
client = KazooClient(server)
client.start(30)
waiting = collections.deque()


def create(path):
    waiting.append(client.create_async(path, b"v" * size))
    if len(waiting) >= 1000:
        waiting.popleft().get()


create(parent)
for folder in range(folders):
    create(f"{parent}/{folder}")
    for number in range(each):
        create(f"{parent}/{folder}/{number}")
for request in waiting:
    request.get()
client.stop()
