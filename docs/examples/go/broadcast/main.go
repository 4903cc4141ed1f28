// A node for the challenge broadcast. It passes each new value on to all peers, and repeats it until
// they have acknowledged it. Test it with:
//
//	lockstep go docs/examples/go/broadcast --challenge broadcast
package main

import (
	"encoding/json"
	"log"
	"os"
	"sync"
	"time"
)

const retryInterval = 200 * time.Millisecond

type message struct {
	Src  string `json:"src"`
	Dest string `json:"dest"`
	Body body   `json:"body"`
}

type body struct {
	Type    string   `json:"type"`
	Value   string   `json:"value,omitempty"`
	NodeID  string   `json:"node_id,omitempty"`
	NodeIDs []string `json:"node_ids,omitempty"`
}

// receipt says that a peer has a value.
type receipt struct{ peer, value string }

type node struct {
	mutex    sync.Mutex
	output   *json.Encoder
	me       string
	servers  []string
	seen     map[string]bool
	receipts map[receipt]bool
}

func main() {
	log.SetFlags(0)
	node := node{output: json.NewEncoder(os.Stdout), seen: map[string]bool{}, receipts: map[receipt]bool{}}
	input := json.NewDecoder(os.Stdin)
	for {
		var message message
		if err := input.Decode(&message); err != nil {
			log.Fatal(err)
		}
		node.handle(message.Src, message.Body)
	}
}

func (node *node) handle(from string, received body) {
	node.mutex.Lock()
	defer node.mutex.Unlock()
	switch received.Type {
	case "init":
		node.me, node.servers = received.NodeID, received.NodeIDs
	case "request":
		node.learn(received.Value)
	case "gossip":
		node.receipts[receipt{from, received.Value}] = true
		node.output.Encode(message{node.me, from, body{Type: "gossip_ok", Value: received.Value}})
		node.learn(received.Value)
	case "gossip_ok":
		node.receipts[receipt{from, received.Value}] = true
	}
}

// learn delivers a new value and passes it on, because its origin may die before all have it.
func (node *node) learn(value string) {
	if node.seen[value] {
		return
	}
	node.seen[value] = true
	log.Println("learned", value)
	node.output.Encode(map[string]any{"deliver": value, "show": map[string]int{"seen": len(node.seen)}})
	go func() {
		for node.gossip(value) {
			time.Sleep(retryInterval)
		}
	}()
}

// gossip sends a value to the peers that may lack it, and tells whether there are any.
func (node *node) gossip(value string) (hasSent bool) {
	node.mutex.Lock()
	defer node.mutex.Unlock()
	for _, peer := range node.servers {
		if peer != node.me && !node.receipts[receipt{peer, value}] {
			node.output.Encode(message{node.me, peer, body{Type: "gossip", Value: value}})
			hasSent = true
		}
	}
	return hasSent
}
