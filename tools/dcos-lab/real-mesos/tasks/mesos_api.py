"""The HTTP APIs of Mesos: a call is JSON, and each event of a stream is a line with its length, and then JSON."""

import http.client
import json
from collections.abc import Iterator
from typing import Any

Message = dict[str, Any]

# What a call or a stream raises if the other side is down, is not the leader, or ends in the middle of an event.
FAILURES = (OSError, http.client.HTTPException, ValueError)
CONNECT_LIMIT_S = 2


def post(
    address: str, path: str, call: Message, headers: dict[str, str] | None = None, silence_s: float | None = 5
) -> http.client.HTTPResponse:
    """Sends a call to HOST:PORT, and follows no redirect. `silence_s` limits each read of the answer."""
    connection = http.client.HTTPConnection(address, timeout=CONNECT_LIMIT_S)
    connection.connect()
    connection.sock.settimeout(silence_s)
    connection.request('POST', path, json.dumps(call), {'Content-Type': 'application/json', **(headers or {})})
    answer = connection.getresponse()
    if answer.status not in (200, 202):
        raise ValueError(f'{address} answers {call["type"]} with {answer.status}: {answer.read(200)!r}')
    return answer


def events(stream: http.client.HTTPResponse) -> Iterator[Message]:
    while length := stream.readline():
        yield json.loads(stream.read(int(length)))
