//go:build go1.24

// This file copies the contents of the solution's Persister to and from the node's disk.

package main

import (
	"bytes"
	"encoding/base64"
	"slices"

	"6.5840/labrpc"
)

type persister interface {
	ReadRaftState() []byte
	ReadSnapshot() []byte
}

// The method that saves, from 2023 on and before.
type (
	saver    interface{ Save(state, snapshot []byte) }
	oldSaver interface{ SaveStateAndSnapshot(state, snapshot []byte) }
)

type disk struct {
	persister persister
	// The contents as of the last event.
	state, snapshot []byte
}

// load fills a new Persister with the keys of the disk.
func (disk *disk) load(storage any, saved labrpc.Body) {
	decoded := func(key string) []byte {
		text, _ := saved[key].(string)
		contents, _ := base64.StdEncoding.DecodeString(text)
		return contents
	}
	disk.state, disk.snapshot = decoded("state"), decoded("snapshot")
	var save func(state, snapshot []byte)
	switch storage := storage.(type) {
	case saver:
		save = storage.Save
	case oldSaver:
		save = storage.SaveStateAndSnapshot
	}
	if disk.persister, _ = storage.(persister); disk.persister == nil || save == nil {
		panic("the Persister needs the course's methods ReadRaftState, ReadSnapshot, and Save or SaveStateAndSnapshot")
	}
	if len(disk.state)+len(disk.snapshot) > 0 {
		save(slices.Clone(disk.state), slices.Clone(disk.snapshot))
	}
}

// sync writes what the solution has saved in this event.
func (disk *disk) sync() {
	hasState := write("state", &disk.state, disk.persister.ReadRaftState())
	if write("snapshot", &disk.snapshot, disk.persister.ReadSnapshot()) || hasState {
		labrpc.State("saved", len(disk.state), len(disk.snapshot))
	}
}

// write saves the contents under a key, and tells whether they differ from the old ones.
func write(key string, old *[]byte, contents []byte) bool {
	if bytes.Equal(*old, contents) {
		return false
	}
	*old = slices.Clone(contents)
	labrpc.Emit(`{"save":{"`, key, `":"`, base64.StdEncoding.EncodeToString(contents), `"}}`)
	return true
}
