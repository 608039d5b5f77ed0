"""Keeps a model of the tree below /m while it writes there with kazoo. Each line of the input gets one line of JSON.

write HOSTS COUNT   makes random writes, and deletes one subtree. Answer: the moments before them
compare HOST ZXID   answer: the paths at which that server differs from the model before this zxid
"""

import json
import random
import sys
import time

from kazoo.client import KazooClient
from kazoo.retry import KazooRetry
from kazoo.security import make_acl

chance = random.Random(int(sys.argv[1]))
ANYONE = make_acl("world", "anyone", all=True)
tree = {}
# For each write: its zxid, and the tree after it.
history = [(0, {})]


def connect(hosts):
    made = KazooClient(hosts, timeout=30, connection_retry=KazooRetry(max_tries=600, delay=0.05, max_delay=0.1))
    made.start(60)
    return made


def count_up(path, counter, **changes):
    if path:
        tree[path] = dict(tree[path], **changes, **{counter: tree[path][counter] + 1})


def create(to, path, size=20):
    value = chance.randbytes(size)
    to.create(path, value)
    tree[path] = dict(value=value, acl=[ANYONE], version=0, cversion=0, aversion=0)
    count_up(path.rpartition("/")[0], "cversion")


def delete(to, path):
    to.delete(path)
    del tree[path]
    count_up(path.rpartition("/")[0], "cversion")


def write(hosts, count):
    client, moments = connect(hosts), []

    def record(work, *arguments, **about):
        if chance.random() < 0.05:
            time.sleep(0.003)
            about["at"] = int(time.time() * 1000)
            time.sleep(0.003)
        work(client, *arguments)
        history.append((client.last_zxid, dict(tree)))
        moments.append(dict(about, zxid=hex(client.last_zxid)))

    if not tree:
        record(create, "/m")
        # These make a snapshot so slow that later writes get into it.
        for index in range(8):
            record(create, "/m/%s" % "aceglqvz"[index], 400_000)
    top = "/m/doomed%d" % len(history)
    doomed = [top] + ["%s/%d%s" % (top, index, leaf) for index in range(20) for leaf in ["", "/leaf"]]
    for path in doomed:
        record(create, path)
    # A run of deletions or access lists leaves no zxid in a snapshot.
    while len(moments) < count:
        kind = chance.choice(["create", "create", "set", "acl", "delete", "multi"])
        for _ in range(chance.randint(1, 15)):
            record(write_once, kind)
    record(delete, doomed.pop(), deletes=top)
    while doomed:
        record(delete, doomed.pop())
    client.stop()
    return moments


def write_once(client, kind):
    leaves = [path for path in tree if "/n" in path]
    new = "/m/%s/n%d" % (chance.choice("aceglqvz"), chance.randrange(40))
    if not leaves or (kind == "create" and new not in tree):
        return create(client, new)
    path, value = chance.choice(leaves), chance.randbytes(30)
    if kind == "delete":
        delete(client, path)
    elif kind == "acl":
        acl = [ANYONE, make_acl("ip", "192.0.2.%d" % chance.randrange(4), read=True)]
        client.set_acls(path, acl)
        count_up(path, "aversion", acl=acl)
    elif kind == "multi":
        multi = client.transaction()
        delete(multi, path)
        create(multi, path)
        assert multi.commit() == [True, path]
    else:
        client.set(path, value)
        count_up(path, "version", value=value)


def compare(host, before):
    model = [state for zxid, state in history if zxid < before][-1]
    reader = connect(host)
    reader.sync("/")
    served, level = {}, ["/m"] if reader.exists("/m") else []
    while level:
        answers = [(p, reader.get_async(p), reader.get_acls_async(p), reader.get_children_async(p)) for p in level]
        for path, data, acl, _ in answers:
            value, stat = data.get()
            served[path] = dict(
                value=value, acl=acl.get()[0], version=stat.version, cversion=stat.cversion, aversion=stat.aversion
            )
        level = [path + "/" + name for path, _, _, names in answers for name in names.get()]
    reader.stop()
    return [
        "%s %s: %.80s, not %.80s" % (path, key, served.get(path, {}).get(key), model.get(path, {}).get(key))
        for path in sorted({*served, *model})
        for key in ["value", "acl", "version", "cversion", "aversion"]
        if served.get(path, {}).get(key) != model.get(path, {}).get(key)
    ]


for line in sys.stdin:
    request, where, number = line.split()
    print(json.dumps({"write": write, "compare": compare}[request](where, int(number, 0))), flush=True)
