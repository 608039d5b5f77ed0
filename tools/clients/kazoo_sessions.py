"""Sessions of kazoo with its default settings. sessions.ts describes the arguments, the commands and the events."""

import logging
import os
import sys
import threading
import time

from kazoo.client import KazooClient, KazooState
from kazoo.exceptions import KazooException
from kazoo.handlers.threading import KazooTimeoutError

PAUSE_SECONDS = 0.05
LOOKUP_SECONDS = 20
STATES = {KazooState.CONNECTED: "connected", KazooState.SUSPENDED: "disconnected", KazooState.LOST: "expired"}

output = threading.Lock()
stopping = threading.Event()


class Session(threading.Thread):
    def __init__(self, index, hosts, root, timeout_ms):
        super().__init__(daemon=True)
        self.index = index
        self.folder = f"{root}/{index}"
        self.client = KazooClient(hosts=hosts, timeout=timeout_ms / 1000)
        self.client.add_listener(lambda state: self.tell(STATES[state]))

    def tell(self, event, value=0):
        with output:
            print(self.index, event, round(time.time() * 1000), value, flush=True)

    def run(self):
        self.client.start(timeout=60)
        self.client.ensure_path(self.folder)
        written = set()
        while not stopping.wait(PAUSE_SECONDS):
            request = self.client.create_async(f"{self.folder}/n", sequence=True)
            # Without a connection, kazoo keeps the request until it has one again.
            while not request.wait(0.5):
                if stopping.is_set():
                    break
            if request.successful():
                written.add(request.value.rsplit("/", 1)[1])
                self.tell("acknowledged")
        self.look_up(written)

    def look_up(self, written):
        until = time.monotonic() + LOOKUP_SECONDS
        while time.monotonic() < until:
            try:
                self.client.sync_async(self.folder).get(timeout=2)
                found = self.client.get_children_async(self.folder).get(timeout=5)
            except (KazooException, KazooTimeoutError):
                time.sleep(PAUSE_SECONDS)
                continue
            self.tell("verified", len(written - set(found)))
            return


def fail(failure):
    print(f"{failure.exc_type.__name__}: {failure.exc_value}", file=sys.stderr, flush=True)
    os._exit(1)


def main(hosts, root, *timeouts_ms):
    logging.disable(logging.CRITICAL)
    threading.excepthook = fail
    sessions = [Session(index, hosts, root, int(ms)) for index, ms in enumerate(timeouts_ms)]
    for session in sessions:
        session.start()
    for line in sys.stdin:
        command, _, argument = line.strip().partition(" ")
        if command == "hosts":
            for session in sessions:
                session.client.set_hosts(argument)
                session.tell("hosts-set")
        elif command == "stop":
            stopping.set()
            for session in sessions:
                session.join()
            break
    # To close a session would report it as lost.
    os._exit(0)


main(*sys.argv[1:])
