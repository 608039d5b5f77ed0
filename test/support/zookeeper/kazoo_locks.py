"""Clients of kazoo that keep running, and take locks. Each line of the input is a request, and gets one line of JSON.

connect NAME HOSTS   opens a session that outlasts a recovery
lock NAME PATH       tries the lock once. Answer: whether the client has got it
release NAME PATH
contend NAME PATH    tries the lock again and again, until the client has it
events               answer: for each client its states, and "got PATH beside NAMES": the clients that then had that lock
                     and were connected with the session in which they had taken it
"""

import json
import sys
import threading
import time

from kazoo.client import KazooClient
from kazoo.exceptions import KazooException
from kazoo.retry import KazooRetry

clients, locks, events = {}, {}, {}


def connect(name, hosts):
    retry = KazooRetry(max_tries=-1, delay=0.05, max_delay=0.2)
    # It also limits the wait for a server that has accepted the connection while it started.
    clients[name] = KazooClient(hosts, timeout=40, connection_retry=retry)
    clients[name].start(60)
    events[name] = []
    clients[name].add_listener(lambda state: events[name].append(str(state)))


def lock(name, path):
    taken = clients[name].Lock(path)
    if not taken.acquire(blocking=False):
        return False
    locks[name, path] = taken, clients[name].client_id
    return True


def release(name, path):
    locks.pop((name, path))[0].release()


def contend(name, path):
    def until_taken():
        while True:
            try:
                if lock(name, path):
                    break
            except KazooException:
                pass
            time.sleep(0.2)
        beside = [
            other
            for (other, held), (_, session) in list(locks.items())
            if held == path and other != name and clients[other].client_id == session
        ]
        events[name].append("got %s beside %s" % (path, ",".join(beside) or "nobody"))

    threading.Thread(target=until_taken, daemon=True).start()


requests = {"connect": connect, "lock": lock, "release": release, "contend": contend, "events": lambda: events}
for line in sys.stdin:
    request, *words = line.split()
    print(json.dumps(requests[request](*words)), flush=True)
