//go:build go1.24

// The challenge raft-store on top of a Raft with the interface of MIT 6.5840.
//
// Goroutines switch only when they wait, so nothing here has a lock.
package main

import (
	"bytes"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"os"
	"slices"

	"6.5840/labrpc"
	solution "6.5840/raft"
)

// callsPerStart separates the ids of calls, so that a reply from before a crash matches no new call.
const callsPerStart = 1_000_000

type raft interface {
	Start(command any) (index int, term int, isLeader bool)
	GetState() (term int, isLeader bool)
}

type persister interface {
	Save(state []byte, snapshot []byte)
	ReadRaftState() []byte
}

type node struct {
	raft      raft
	persister persister
	saved     []byte
	store     store
	view      view
}

func main() {
	node, applies := node{store: newStore()}, channelFor(solution.Make)
	go func() {
		for message := range applies {
			if message.CommandValid {
				node.store.apply(int(message.CommandIndex), message.Command)
			}
		}
	}()
	lockstepAfterEvent = node.report
	input := json.NewDecoder(os.Stdin)
	input.UseNumber()
	for {
		var line any
		if err := input.Decode(&line); err != nil {
			panic(err)
		}
		envelope := line.(labrpc.Body)
		from, body := envelope["src"].(string), envelope["body"].(labrpc.Body)
		switch body["type"] {
		case "init":
			start(&node, body, applies, solution.Make)
		case "request":
			go node.store.request(node.raft, from, body)
		default:
			node.view.noteMessage(body)
			labrpc.Receive(node.raft, from, body)
		}
	}
}

// channelFor creates the channel that a Make takes. Its types are parameters, here and in start, because
// their packages differ from year to year.
func channelFor[Persister, ApplyMsg, Raft any](func([]*labrpc.ClientEnd, int, Persister, chan ApplyMsg) Raft) chan ApplyMsg {
	return make(chan ApplyMsg)
}

// start reads the disk, and calls the solution's Make.
func start[Storage any, Persister interface {
	*Storage
	persister
}, ApplyMsg any, Raft raft](
	node *node, init labrpc.Body, applies chan ApplyMsg,
	makeRaft func([]*labrpc.ClientEnd, int, Persister, chan ApplyMsg) Raft,
) {
	disk, names := init["disk"].(labrpc.Body), init["node_ids"].([]any)
	starts := labrpc.Integer(disk["starts"])
	labrpc.LastID = starts * callsPerStart
	labrpc.Emit(fmt.Sprintf(`{"save":{"starts":%d}}`, starts+1))
	labrpc.Emit(`{"show":{"role":"follower","term":0,"applied":0}}`)

	storage := Persister(new(Storage))
	if state, isSaved := disk["state"].(string); isSaved {
		node.saved, _ = base64.StdEncoding.DecodeString(state)
		storage.Save(slices.Clone(node.saved), nil)
	}
	var peers []*labrpc.ClientEnd
	for _, name := range names {
		peers = append(peers, &labrpc.ClientEnd{Name: name.(string)})
	}
	node.persister = storage
	node.raft = makeRaft(peers, slices.Index(names, init["node_id"]), storage, applies)
}

// report saves and shows what an event has changed.
func (node *node) report() {
	if state := node.persister.ReadRaftState(); !bytes.Equal(state, node.saved) {
		node.saved = slices.Clone(state)
		labrpc.Emit(`{"save":{"state":"`, base64.StdEncoding.EncodeToString(state), `"}}`)
	}
	// Make may still be sleeping.
	if node.raft != nil {
		node.view.show(node.raft)
	}
}
