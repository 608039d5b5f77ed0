"""Two applications that use kazoo, and keep running. Argument: the servers. Each line of the input gets one line of JSON.

put COUNT    puts so many further numbers into the queue /queue. Answer: the name of its last znode
take COUNT   answer: the next numbers of that queue
check        stops the other application, which has written all the time. Answer: its counts and the states of its session
"""

import json
import sys
import threading

from kazoo.client import KazooClient


def connected():
    client = KazooClient(sys.argv[1], timeout=40)
    client.start(60)
    return client


producer, other = connected(), connected()
queue, states, acknowledged, failed = producer.Queue("/queue"), [], [], []
other.add_listener(lambda state: states.append(str(state)))
stop = threading.Event()


def write():
    while not stop.wait(0.1):
        try:
            acknowledged.append(other.create("/other/n-", sequence=True, makepath=True))
        except Exception as error:
            failed.append(repr(error))


writer = threading.Thread(target=write, daemon=True)
writer.start()
numbers = iter(range(10**6))
for line in sys.stdin:
    request, *words = line.split()
    if request == "put":
        for _ in range(int(words[0])):
            queue.put(str(next(numbers)).encode())
        answer = max(producer.get_children("/queue"))
    elif request == "take":
        answer = [int(queue.get()) for _ in range(int(words[0]))]
    else:
        stop.set()
        writer.join()
        present = {f"/other/{name}" for name in other.get_children("/other")}
        lost = len(set(acknowledged) - present)
        answer = {"hasWritten": len(acknowledged) > 0, "lost": lost, "failed": failed, "states": states}
    print(json.dumps(answer), flush=True)
