"""Writes until its input has a line of hosts. Then it looks on each of them for all writes that were ever acknowledged."""
import json, select, sys, time
from kazoo.client import KazooClient

hosts, record = sys.argv[1:]
client = KazooClient(hosts, timeout=10, connection_retry=dict(max_tries=-1, max_delay=0.3))
states = []
client.add_listener(states.append)
client.start_async()
written, last, longest = 0, time.time(), 0
with open(record, 'a') as names:
    def write():
        global written, last, longest
        try:
            print(client.create_async('/judge-%d' % time.time_ns()).get(timeout=2)[1:], file=names)
        except Exception:
            return False
        written, last, longest = written + 1, time.time(), max(longest, time.time() - last)
        return True

    while not select.select([sys.stdin], [], [], 0.2)[0]:
        write()
    writable = any(write() or time.sleep(0.5) for _ in range(20))
result = dict(written=written, writable=writable, lostSessions=states.count('LOST'), longestWaitSeconds=round(longest, 1), missing=0)
client.stop()
for host in input().split():
    reader = KazooClient(host)
    reader.start(30)
    reader.sync('/')
    result['missing'] += len(set(open(record).read().split()) - set(reader.get_children('/')))
    reader.stop()
print(json.dumps(result))
