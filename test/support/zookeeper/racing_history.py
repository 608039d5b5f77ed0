"""Writes a seeded history with a mistaken deletion, and dumps subtrees. It uses kazoo, and no code of Succession.

Several sessions take turns in one thread. So the dump of a znode just before its deletion is exact.

    racing_history.py SERVER write TOP SEED    prints each recursive deletion, with its first zxid and its znodes
    racing_history.py SERVER dump TOP
"""

import json
import random
import sys

from kazoo.client import KazooClient
from kazoo.exceptions import NoNodeError, NotEmptyError
from kazoo.security import OPEN_ACL_UNSAFE, make_acl

server, job, top = sys.argv[1:4]
sessions = []


def session():
    client = KazooClient(server)
    client.start()
    sessions.append(client)
    return client


reader = session()
reader.sync("/")


def state(path):
    value, stat = reader.get(path)
    acl = sorted([entry.perms, entry.id.scheme, entry.id.id] for entry in reader.get_acls(path)[0])
    counter = (stat.cversion + stat.numChildren) // 2
    return {"value": value.hex(), "version": stat.version, "counter": counter, "acl": acl}


def paths(path=top):
    try:
        return [path] + [below for name in sorted(reader.get_children(path)) for below in paths(f"{path}/{name}")]
    except NoNodeError:
        return []


def write(dice):
    app, consumer = session(), session()
    folders = [f"{top}/f{index}" for index in range(dice.randint(3, 12))]
    queue = f"{top}/{dice.choice(['a', 'z'])}-queue"

    def skeleton():
        for path in [top, queue]:
            app.create(path)

    def fill():
        skeleton()
        for folder in folders:
            for path in [folder] + [f"{folder}/n{index}" for index in range(dice.randint(2, 9))]:
                app.create(path, dice.randbytes(4))
        for _ in range(dice.randint(0, 12)):
            app.create(f"{queue}/item-", dice.randbytes(4), sequence=True)

    def work():
        """One write of the application or of its consumer, if its znode still exists."""
        kind, folder = dice.randrange(6), dice.choice(folders)
        try:
            if kind == 0:
                app.create(f"{queue}/item-", dice.randbytes(4), sequence=True)
            elif kind == 1:
                for name in sorted(consumer.get_children(queue))[:1]:
                    consumer.delete(f"{queue}/{name}")
            elif kind == 2:
                app.create(f"{folder}/new{dice.getrandbits(40):x}x", dice.randbytes(4))
            elif kind == 3:
                app.set_acls(f"{folder}/n0", OPEN_ACL_UNSAFE + [make_acl("ip", f"127.0.0.{dice.randint(1, 9)}", read=True)])
            else:
                app.set(f"{folder}/n{dice.randrange(2)}", dice.randbytes(4))
        except NoNodeError:
            pass

    def delete_all(writes_for_each):
        """As `deleteall`, which the operator repeats after an error, in the same session or in a new one."""
        operator, znodes, first = session(), {}, None
        while listed := paths():
            for path in reversed(listed):
                for _ in range(dice.choice(writes_for_each)):
                    work()
                try:
                    before = state(path)
                    operator.delete(path)
                except NoNodeError:
                    continue
                except NotEmptyError:
                    operator = dice.choice([lambda: operator, session])()
                    break
                znodes[path], first = before, first or operator.last_zxid
            writes_for_each = dice.choice([writes_for_each, [0]])
        return {"zxid": hex(first), "znodes": znodes}

    deletions = []
    if dice.random() < 0.25:
        fill()
        deletions.append(delete_all([0]))
    fill()
    for _ in range(dice.randint(0, 60)):
        work()
    deletions.append({**delete_all(dice.choice([[0], [0, 0, 1], [0, 1, 3]])), "isMistake": True})
    if dice.random() < 0.5:
        skeleton()
        if dice.random() < 0.5:
            deletions.append(delete_all([0]))
    return deletions


print(json.dumps(write(random.Random(int(sys.argv[4]))) if job == "write" else {path: state(path) for path in paths()}))
for one in sessions:
    one.stop()
