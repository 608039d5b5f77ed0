#!/usr/bin/python3 -B
"""Stand-in for a framework such as Marathon: keeps tasks running on each agent of real Mesos.

Differences: it stores nothing, and does not use ZooKeeper. It finds the leader by asking all masters, and does not end when
it loses one. So it is back sooner than Marathon. It never gives up an unreachable task.

Prints one line of JSON for each thing that Mesos tells it. SIGTERM removes the framework and its tasks from Mesos.
"""

import argparse
import contextlib
import itertools
import json
import queue
import random
import signal
import sys
import threading
import time
from pathlib import Path
from typing import NoReturn

from mesos_api import FAILURES, Message, events, post

# The masters and spare hosts of the lab. `up` writes the file.
MASTERS_FILE = Path('/etc/succession-lab/mesos-masters')
API = '/api/v1/scheduler'
RETRY_S = 0.2
# A master sends a heartbeat every 15 s.
SILENCE_S = 20
RESOURCES = [{'name': name, 'type': 'SCALAR', 'scalar': {'value': value}} for name, value in (('cpus', 0.01), ('mem', 8))]
LIVE_STATES = ('TASK_STAGING', 'TASK_STARTING', 'TASK_RUNNING', 'TASK_UNREACHABLE')


def parse_options() -> argparse.Namespace:
    parser = argparse.ArgumentParser(prog='tasks.sh start', description=__doc__)
    parser.add_argument('name')
    amount = parser.add_mutually_exclusive_group()
    amount.add_argument('--count', type=int, default=2, help='tasks to keep on each agent (default: 2)')
    amount.add_argument('--on-each-offer', action='store_true', help='start one task whenever Mesos sends offers')
    parser.add_argument('--command', default='exec sleep infinity', help='shell command of a task')
    parser.add_argument('--no-checkpoint', action='store_true', help='let the tasks end when their agent restarts')
    parser.add_argument('--partition-aware', action='store_true', help='declare the capability PARTITION_AWARE')
    parser.add_argument('--check', action='store_true', help='only check the options')
    return parser.parse_args()


def say(event: str, **fields: object) -> None:
    print(json.dumps({'event': event, **fields}), flush=True)


def find_leader() -> str:
    """Waits for a master that has read its registry. Each has a thread, so that a dead host delays no other."""
    leaders: queue.Queue[str] = queue.Queue()
    found = threading.Event()

    def ask(master: str) -> None:
        while not found.wait(RETRY_S):
            with contextlib.suppress(*FAILURES):
                post(master, '/api/v1', {'type': 'GET_HEALTH'})
                leaders.put(master)

    for host in MASTERS_FILE.read_text().split():
        threading.Thread(target=ask, args=(f'{host}:5050',), daemon=True).start()
    leader = leaders.get()
    found.set()
    return leader


class Framework:
    def __init__(self, options: argparse.Namespace) -> None:
        self.options = options
        self.info: Message = {
            'user': 'root',
            'name': options.name,
            'checkpoint': not options.no_checkpoint,
            'failover_timeout': 7 * 24 * 3600,
            'capabilities': [{'type': 'PARTITION_AWARE'}] if options.partition_aware else [],
        }
        self.agent_of_task: dict[str, Message] = {}
        self.unconfirmed: set[str] = set()
        self.numbers = itertools.count(1)
        self.leader = ''
        self.stream_id = ''

    def run(self) -> NoReturn:
        while True:
            self.leader = find_leader()
            try:
                self.follow_leader()
            except FAILURES as failure:
                say('disconnected', master=self.leader, reason=repr(failure))

    def follow_leader(self) -> None:
        known = {'framework_id': self.info['id']} if 'id' in self.info else {}
        subscribe = {**known, 'type': 'SUBSCRIBE', 'subscribe': {'framework_info': self.info}}
        with post(self.leader, API, subscribe, silence_s=SILENCE_S) as stream:
            self.stream_id = stream.getheader('Mesos-Stream-Id', '')
            for event in events(stream):
                self.handle(event)

    def call(self, kind: str, **body: object) -> None:
        call = {'framework_id': self.info['id'], 'type': kind.upper(), **({kind: body} if body else {})}
        post(self.leader, API, call, {'Mesos-Stream-Id': self.stream_id})

    def handle(self, event: Message) -> None:
        match event['type']:
            case 'SUBSCRIBED':
                self.info['id'] = event['subscribed']['framework_id']
                self.unconfirmed = set(self.agent_of_task)
                say('subscribed', master=self.leader)
            case 'HEARTBEAT':
                self.reconcile()
            case 'OFFERS':
                self.answer_offers(event['offers'].get('offers', []))
            case 'UPDATE':
                self.note_status(event['update']['status'])
            case 'FAILURE' if 'executor_id' not in event['failure']:
                say('agent-lost', agent=event['failure']['agent_id']['value'])
            case 'ERROR':
                raise ValueError(event['error']['message'])

    def reconcile(self) -> None:
        """A new leader does not answer for a task until its agent has registered, so each heartbeat asks again."""
        tasks = [{'task_id': {'value': task}, 'agent_id': self.agent_of_task[task]} for task in self.unconfirmed]
        if tasks:
            self.call('reconcile', tasks=tasks)

    def answer_offers(self, offers: list[Message]) -> None:
        random.shuffle(offers)
        for index, offer in enumerate(offers):
            if self.options.on_each_offer:
                self.launch(offer, count=1 if index == 0 else 0, refuse_s=0)
            else:
                present = list(self.agent_of_task.values()).count(offer['agent_id'])
                # Without a filter, the framework with the smallest share would get all offers, and the others none.
                self.launch(offer, count=self.options.count - present, refuse_s=5)

    def launch(self, offer: Message, count: int, refuse_s: int) -> None:
        names = [f'{self.options.name}.{next(self.numbers)}' for _ in range(count)]
        self.agent_of_task.update(dict.fromkeys(names, offer['agent_id']))
        common = {'agent_id': offer['agent_id'], 'resources': RESOURCES, 'command': {'value': self.options.command}}
        tasks = [{'name': name, 'task_id': {'value': name}, **common} for name in names]
        operations = [{'type': 'LAUNCH', 'launch': {'task_infos': tasks}}]
        self.call('accept', offer_ids=[offer['id']], operations=operations, filters={'refuse_seconds': refuse_s})

    def note_status(self, status: Message) -> None:
        task = status['task_id']['value']
        at_ms = round(status['timestamp'] * 1000)
        say('update', task=task, state=status['state'], source=status['source'], reason=status.get('reason'), atMs=at_ms)
        self.unconfirmed.discard(task)
        if status['state'] not in LIVE_STATES:
            self.agent_of_task.pop(task, None)
        if 'uuid' in status:
            self.call('acknowledge', **{key: status[key] for key in ('agent_id', 'task_id', 'uuid')})

    def tear_down(self) -> NoReturn:
        try:
            if 'id' in self.info:
                self.call('teardown')
        except FAILURES as failure:
            say('not-removed', master=self.leader, reason=repr(failure))
        sys.exit()


def main() -> None:
    options = parse_options()
    if options.check:
        return
    framework = Framework(options)
    signal.signal(signal.SIGTERM, lambda *_: framework.tear_down())
    framework.run()


main()
