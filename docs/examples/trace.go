// This program prints a short Lockstep trace. Copy the function trace into your own.
package main

import (
	"encoding/json"
	"fmt"
	"time"
)

// trace prints one line of a Lockstep trace.
func trace(node, event string, fields map[string]any) {
	fields["time_us"], fields["node"], fields["event"] = time.Now().UnixMicro(), node, event
	line, err := json.Marshal(fields)
	if err != nil {
		panic(err)
	}
	fmt.Println(string(line))
}

func main() {
	trace("n1", "state", map[string]any{"state": "candidate", "term": 3})
	trace("n1", "sent", map[string]any{"message": "n1-17", "to": "n2", "kind": "vote_request", "term": 3})
	trace("n2", "delivered", map[string]any{"message": "n1-17"})
}
