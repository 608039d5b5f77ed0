"""Writes and reads marked values. Each line of standard input is a request, and gets one line of JSON: a list of marks.

open HOSTS        end the session, if there is one, and begin another one
write NAME COUNT  create znodes, and wait until each one is acknowledged
send NAME COUNT   create znodes, and do not wait
close             end the session
read HOST         the values that this server has, through a session of its own
"""

import json
import sys

from kazoo.client import KazooClient
from kazoo.exceptions import NodeExistsError
from kazoo.retry import KazooRetry

LIMIT_S = 30
session = None


def connect(hosts):
    client = KazooClient(hosts, connection_retry=KazooRetry(max_tries=-1, max_delay=0.2))
    client.start(LIMIT_S)
    return client


def end(client):
    client.stop()
    client.close()


def retry(work, *arguments):
    return KazooRetry(max_tries=-1, max_delay=0.2, deadline=LIMIT_S)(work, *arguments)


def create(mark):
    return session.create_async(f"/marked-{mark}", f"<mark {mark}>".encode())


def write(mark):
    try:
        create(mark).get(timeout=LIMIT_S)
    except NodeExistsError:
        pass  # The connection broke after an earlier try had succeeded.


def read(client):
    client.sync_async("/").get(timeout=LIMIT_S)
    names = client.get_children_async("/").get(timeout=LIMIT_S)
    answers = [client.get_async(f"/{name}") for name in names if name.startswith("marked-")]
    return [answer.get(timeout=LIMIT_S)[0].decode()[len("<mark ") : -1] for answer in answers]


for line in sys.stdin:
    verb, *words = line.split()
    marks = []
    if verb in ("open", "close"):
        if session is not None:
            end(session)
        session = connect(words[0]) if verb == "open" else None
    elif verb == "read":
        reader = connect(words[0])
        marks = retry(read, reader)
        end(reader)
    else:
        marks = [f"{words[0]}-{index}" for index in range(int(words[1]))]
        for one in marks:
            retry(write if verb == "write" else create, one)
    print(json.dumps(marks), flush=True)
