"""A leader election among three nodes, with a bug: a node forgets that it has voted.

python3 election.py > election.jsonl
lockstep trace election.jsonl
"""

import itertools
import time
from collections import deque
from dataclasses import dataclass

from lockstep_trace import trace

NAMES = ["n1", "n2", "n3"]


@dataclass
class Message:
    id: int
    sender: str
    receiver: str
    kind: str
    term: int


network: deque[Message] = deque()
ids = itertools.count(1)


class Node:
    def __init__(self, name: str) -> None:
        self.name = name
        self.votes = 0
        self.voted_for: str | None = None
        self.become("follower", 0)

    def become(self, state: str, term: int) -> None:
        self.state, self.term = state, term
        trace(self.name, "state", state=state, term=term)

    def send(self, to: str, kind: str) -> None:
        message = Message(next(ids), self.name, to, kind, self.term)
        trace(self.name, "sent", message=message.id, to=to, kind=kind, term=self.term)
        network.append(message)

    def time_out(self) -> None:
        self.become("candidate", self.term + 1)
        self.votes, self.voted_for = 1, self.name
        for other in NAMES:
            if other != self.name:
                self.send(other, "vote_request")

    def receive(self, message: Message) -> None:
        trace(self.name, "delivered", message=message.id)
        if message.term > self.term:
            self.become("follower", message.term)
            self.voted_for = None
        if message.term < self.term:
            return
        if message.kind == "vote_request" and self.voted_for is None:
            # The bug: `self.voted_for = message.sender` is missing here.
            self.send(message.sender, "vote_granted")
        elif message.kind == "vote_granted" and self.state == "candidate":
            self.votes += 1
            if self.votes > len(NAMES) // 2:
                self.become("leader", self.term)


nodes = {name: Node(name) for name in NAMES}
# One node times out first. Later, the other two time out at the same moment.
for candidates in (["n1"], ["n2", "n3"]):
    time.sleep(0.02)
    for name in candidates:
        nodes[name].time_out()
    while network:
        time.sleep(0.002)
        next_message = network.popleft()
        nodes[next_message.receiver].receive(next_message)
time.sleep(0.02)
for name in NAMES:
    trace(name, "alive")
