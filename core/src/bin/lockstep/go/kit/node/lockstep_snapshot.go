//go:build go1.24

// This file is the service of part D. Its snapshot is a line with the last applied index. If the
// solution shows its log, a line for each entry follows, so that the whole log can still be shown.

package main

import (
	"fmt"
	"reflect"
	"strconv"
	"strings"
	"time"

	"6.5840/labrpc"
)

const (
	// snapshotEvery is the number of entries between two snapshots.
	snapshotEvery = 7
	// snapshotTime is the time that the service takes to make one, in which it does not read applyCh.
	snapshotTime = 120 * time.Millisecond
)

type snapshotter interface {
	Snapshot(index int, snapshot []byte)
}

// installer is a Raft of 2021 or 2022, which may refuse a snapshot that it has offered.
type installer interface {
	CondInstallSnapshot(term, index int, snapshot []byte) bool
}

func (node *node) hasSnapshots() bool { return node.part == "D" }

// takeSnapshot calls Snapshot from the goroutine that reads applyCh, as a service does.
func (node *node) takeSnapshot(index int) {
	time.Sleep(snapshotTime)
	<-node.made
	node.showLog()
	text := strconv.Itoa(index)
	if node.view.hasLog && index <= len(node.view.log) {
		for _, entry := range node.view.log[:index] {
			text += fmt.Sprintf("\n%d %s", entry.term, entry.command)
		}
	}
	node.keepEntries([]byte(text))
	labrpc.State("snapshot", index)
	if raft, hasMethod := node.raft.(snapshotter); hasMethod {
		method, _ := reflect.TypeOf(raft).MethodByName("Snapshot")
		labrpc.Enter(method.Func)
		labrpc.Watch("Snapshot", func() { raft.Snapshot(index, []byte(text)) })
	}
}

// install takes the snapshot in an ApplyMsg, if it has one.
func (node *node) install(message reflect.Value) {
	message = reflect.Indirect(message)
	if isValid := message.FieldByName("SnapshotValid"); !isValid.IsValid() || !isValid.Bool() {
		return
	}
	number := func(name string) int { return int(message.FieldByName(name).Convert(reflect.TypeFor[int]()).Int()) }
	index, snapshot, isTaken := number("SnapshotIndex"), message.FieldByName("Snapshot").Bytes(), true
	<-node.made
	if raft, hasMethod := node.raft.(installer); hasMethod {
		labrpc.Watch("CondInstallSnapshot", func() { isTaken = raft.CondInstallSnapshot(number("SnapshotTerm"), index, snapshot) })
	}
	if isTaken {
		node.restore(strconv.Itoa(index), snapshot)
	}
}

// restore continues from a snapshot. claimed is the index that came with it, or "null" at a start.
func (node *node) restore(claimed string, snapshot []byte) {
	held, _, _ := strings.Cut(string(snapshot), "\n")
	if _, err := strconv.ParseUint(held, 10, 31); err != nil {
		labrpc.State("restored", claimed, "null")
		return
	}
	node.keepEntries(snapshot)
	labrpc.State("restored", claimed, held)
	labrpc.Emit(`{"show":{"applied":`, held, "}}")
}

// keepEntries remembers the entries in a snapshot, if it has more than any before.
func (node *node) keepEntries(snapshot []byte) {
	lines := strings.Split(string(snapshot), "\n")[1:]
	for _, line := range lines[min(len(node.view.compacted), len(lines)):] {
		term, command, _ := strings.Cut(line, " ")
		number, _ := strconv.Atoi(term)
		node.view.compacted = append(node.view.compacted, entry{number, command})
	}
}

// showLog shows the log, if the solution lists it. With snapshots, it must name its offset.
func (node *node) showLog() {
	switch raft := node.raft.(type) {
	case logShower:
		if !node.hasSnapshots() {
			node.view.showLog(func(entry func(int, any)) (int, int) { return raft.LockstepLog(entry), 0 })
		}
	case tailShower:
		// The solution saves a leader's snapshot before it passes that to the service.
		node.keepEntries(node.disk.snapshot)
		node.view.showLog(raft.LockstepLog)
	}
}
