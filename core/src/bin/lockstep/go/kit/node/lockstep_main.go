//go:build go1.24

// A node on top of a Raft with the interface of MIT 6.5840. In a part of the lab it passes the test's
// commands to Start, and otherwise it serves the store of the challenge raft-store.
//
// Goroutines switch only when they wait, so nothing here has a lock.
package main

import (
	"encoding/json"
	"fmt"
	"os"
	"reflect"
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

type node struct {
	raft raft
	// part is the letter of the part that is tested, or empty.
	part string
	// made is closed when Make has returned.
	made  chan struct{}
	disk  disk
	store store
	view  view
}

func main() {
	labrpc.Package = "6.5840/raft"
	node, applies := node{store: newStore(), made: make(chan struct{})}, channelFor(solution.Make)
	go func() {
		for message := range applies {
			if message.CommandValid {
				node.apply(int(message.CommandIndex), message.Command)
			} else if node.hasSnapshots() {
				node.install(reflect.ValueOf(message))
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
		switch {
		case body["type"] == "init":
			start(&node, body, applies, solution.Make)
		case from == "user":
			go node.offer(body["commands"].([]any))
		case body["type"] == "request":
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
func start[Storage any, ApplyMsg any, Raft raft](
	node *node, init labrpc.Body, applies chan ApplyMsg,
	makeRaft func([]*labrpc.ClientEnd, int, *Storage, chan ApplyMsg) Raft,
) {
	saved, names := init["disk"].(labrpc.Body), init["node_ids"].([]any)
	starts := labrpc.Integer(saved["starts"])
	labrpc.LastID = starts * callsPerStart
	labrpc.Emit(fmt.Sprintf(`{"save":{"starts":%d}}`, starts+1))
	labrpc.Emit(`{"show":{"role":"follower","term":0,"applied":0}}`)
	if node.part, _ = init["part"].(string); node.part == "A" || node.part == "B" {
		labrpc.WaitLong()
	}

	storage := new(Storage)
	node.disk.load(storage, saved)
	if len(node.disk.snapshot) > 0 {
		node.restore("null", node.disk.snapshot)
	}
	var peers []*labrpc.ClientEnd
	for _, name := range names {
		peers = append(peers, &labrpc.ClientEnd{Name: name.(string)})
	}
	labrpc.Watch("Make", func() { node.raft = makeRaft(peers, slices.Index(names, init["node_id"]), storage, applies) })
	close(node.made)
}

// offer passes commands to Start, and states each result.
func (node *node) offer(commands []any) {
	method, _ := reflect.TypeOf(node.raft).MethodByName("Start")
	labrpc.Enter(method.Func)
	for _, command := range commands {
		labrpc.Watch("Start", func() {
			index, term, isLeader := node.raft.Start(command)
			labrpc.State("started", commandJSON(command), index, term, isLeader)
		})
	}
}

// apply reports an entry to the checks, and passes it on.
func (node *node) apply(index int, command any) {
	labrpc.Emit(fmt.Sprintf(`{"apply":{"index":%d,"command":%s},"show":{"applied":%[1]d}}`, index, commandJSON(command)))
	if node.part == "" {
		node.store.apply(command)
	} else if node.hasSnapshots() && index > 0 && index%snapshotEvery == 0 {
		node.takeSnapshot(index)
	}
}

// report saves and shows what an event has changed.
func (node *node) report() {
	// This goroutine runs once GetState has returned, or has begun to wait.
	go labrpc.ReportUnreturned()
	node.disk.sync()
	// Make may still be sleeping.
	if node.raft != nil {
		node.showLog()
		node.view.showFields(node.raft)
		node.view.askRole(node.raft)
	}
}

// commandJSON returns a command of the test as JSON, and null for the solution's own. Those can differ
// between servers without harm, for example in a field that gob does not send.
func commandJSON(command any) string {
	if text, isText := command.(string); isText {
		return labrpc.Quote(text)
	}
	return "null"
}
