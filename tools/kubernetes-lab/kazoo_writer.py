"""A client that Succession has not written: kazoo_writer.py HOST,HOST... JUDGED,JUDGED... [CLIENTS]

It writes 20 znodes a second until its input ends. Then it looks for each acknowledged write on each JUDGED alone, and prints
one line of JSON. The epochs of the writes show the elections. Each further client changes one znode five times a second.
"""

import json
import sys
import threading
import time

from kazoo.client import KazooClient

hosts, judged = sys.argv[1], sys.argv[2].split(",")
retry = {"max_tries": -1, "delay": 0.1, "backoff": 1}
client = KazooClient(hosts, timeout=10, connection_retry=retry)
client.start(timeout=120)
root = client.create("/kazoo-", sequence=True)
first_session = client.client_id[0]
ended = threading.Event()
threading.Thread(target=lambda: (sys.stdin.read(), ended.set()), daemon=True).start()
longest_waits, kept = [], []


def change_node(other):
    session, longest, last = other.client_id[0], 0, time.monotonic()
    while time.monotonic() - last < 120:
        is_last = ended.wait(0.2)
        try:
            other.set_async(root, b"").get(timeout=2)
        except Exception:
            continue
        longest, last = max(longest, time.monotonic() - last), time.monotonic()
        if is_last:
            break
    longest_waits.append(max(longest, time.monotonic() - last))
    kept.append((other.client_id or [None])[0] == session)
    other.stop()


threads = []
for _ in range(int(sys.argv[3]) - 1 if len(sys.argv) > 3 else 0):
    other = KazooClient(hosts, timeout=10, connection_retry=retry)
    other.start(timeout=120)
    threads.append(threading.Thread(target=change_node, args=[other]))
    threads[-1].start()
print("writing", file=sys.stderr, flush=True)

acknowledged, epochs, gaps = set(), set(), []
number, last = 0, time.monotonic()
# After the end of the input, one more write shows the last epoch.
is_last = False
while not is_last:
    is_last = ended.wait(0.05)
    number += 1
    try:
        _, stat = client.create_async(f"{root}/{number}", include_data=True).get(timeout=2)
    except Exception:
        is_last = is_last and time.monotonic() - last > 60
        continue
    acknowledged.add(str(number))
    epochs.add(stat.czxid >> 32)
    gaps.append(time.monotonic() - last)
    last = time.monotonic()


def lost_on(host):
    reader = KazooClient(host, connection_retry=retry)
    reader.start(timeout=120)
    reader.sync("/")
    found = reader.get_children(root) if reader.exists(root) else []
    reader.stop()
    return len(acknowledged - set(found))


for thread in threads:
    thread.join()
kept.append((client.client_id or [None])[0] == first_session)
print(json.dumps({
    "acknowledged": len(acknowledged),
    "lost": [lost_on(host) for host in judged],
    "elections": max(epochs) - min(epochs),
    "secondsWithoutWrites": round(sum(gap for gap in gaps if gap > 0.5), 1),
    "sessionsLost": kept.count(False),
    "longestWaitSeconds": round(max(gaps + longest_waits), 1),
}))
client.stop()
