"""Prints one line of a Lockstep trace for each event."""

import json
import time


def trace(node: str, event: str, **fields: object) -> None:
    line = {"time_us": time.time_ns() // 1000, "node": node, "event": event, **fields}
    print(json.dumps(line) + "\n", end="", flush=True)


# trace("n1", "state", state="leader", term=3)
# trace("n1", "sent", message="n1-17", to="n2", kind="vote_request", term=3)
# trace("n2", "delivered", message="n1-17")
