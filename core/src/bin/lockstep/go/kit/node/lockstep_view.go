//go:build go1.24

// This file shows a server's fields. The checks read only what GetState and LockstepLog return.

package main

import (
	"bytes"
	"fmt"
	"reflect"
	"slices"
	"strconv"
	"strings"

	"6.5840/labrpc"
)

// maxFields is the most fields of the solution's struct that are shown.
const maxFields = 20

// logShower is a Raft that lists its entries from index 1 on, and returns its commit index.
type logShower interface {
	LockstepLog(entry func(term int, command any)) int
}

// tailShower is a Raft that lists the entries after an offset, which it returns too.
type tailShower interface {
	LockstepLog(entry func(term int, command any)) (commit, offset int)
}

type entry struct {
	term int
	// The command, if it is a text.
	command string
}

func (entry entry) json() string {
	command := "null"
	if entry.command != "" {
		command = labrpc.Quote(entry.command)
	}
	return fmt.Sprintf(`{"term":%d,"command":%s}`, entry.term, command)
}

// field is a field of the solution's struct.
type field struct {
	name  string
	value reflect.Value
	shown []byte
}

type view struct {
	role   string
	term   int
	log    []entry
	commit int
	hasLog bool
	fields []field
	// The entries that LockstepLog has listed last, and those that are known from snapshots.
	listed, compacted []entry
	// Whether a call of GetState has not returned yet.
	isAsking bool
	// Whether a server's message has come in this event.
	hasMessage bool
	// The method that the server has called when it raised its term by itself, until it follows or leads.
	campaign string
}

// noteMessage ends a campaign when the server is called by another method, and not from an earlier term.
func (view *view) noteMessage(body labrpc.Body) {
	view.hasMessage = true
	isStale := body["Term"] != nil && labrpc.Integer(body["Term"]) < int64(view.term)
	if body["msg_id"] != nil && body["type"] != view.campaign && !isStale {
		view.campaign = ""
	}
}

// askRole calls GetState. That takes the solution's lock, which a waiting goroutine may hold.
func (view *view) askRole(raft raft) {
	if !view.isAsking {
		view.isAsking = true
		labrpc.Watch("GetState", func() { view.showRole(raft.GetState()) })
		view.isAsking = false
	}
}

// showRole shows the result of GetState. That does not tell a candidate from a follower, so the
// difference is a guess. It colours the picture and aims faults, and no check reads it.
func (view *view) showRole(term int, isLeader bool) {
	if term != view.term || isLeader {
		view.campaign = ""
		if !isLeader && !view.hasMessage {
			view.campaign = labrpc.LastMethod
		}
	}
	role := "follower"
	if isLeader {
		role = "leader"
	} else if view.campaign != "" {
		role = "candidate"
	}
	if role != view.role || term != view.term {
		// Some solutions begin in term -1.
		labrpc.Emit(fmt.Sprintf(`{"show":{"role":%q,"term":%d}}`, role, max(term, 0)))
	}
	view.role, view.term, view.hasMessage = role, term, false
}

// showLog shows the entries that have changed. While a compacted entry is unknown, it shows no log.
func (view *view) showLog(list func(entry func(int, any)) (commit, offset int)) {
	view.listed = view.listed[:0]
	commit, offset := list(func(term int, command any) {
		// Skip a placeholder at index 0.
		if text, _ := command.(string); len(view.listed) > 0 || term > 0 {
			view.listed = append(view.listed, entry{term, text})
		}
	})
	if offset = max(offset, 0); offset > len(view.compacted) {
		if view.hasLog {
			labrpc.Emit(`{"show":{"log":false}}`)
		}
		view.hasLog = false
		return
	}
	log, kept := slices.Concat(view.compacted[:offset], view.listed), 0
	for kept < min(len(log), len(view.log)) && log[kept] == view.log[kept] {
		kept++
	}
	if !view.hasLog || kept != len(view.log) || kept != len(log) || commit != view.commit {
		var added []string
		for _, entry := range log[kept:] {
			added = append(added, entry.json())
		}
		labrpc.Emit(fmt.Sprintf(`{"show":{"commit":%d,"log":[%s]},"keep":%d}`, max(commit, 0), strings.Join(added, ","), kept))
	}
	view.log, view.commit, view.hasLog = log, commit, true
}

// showFields shows the fields of the solution's struct that have changed.
func (view *view) showFields(raft raft) {
	if view.fields == nil {
		view.fields = fieldsOf(reflect.Indirect(reflect.ValueOf(raft)))
	}
	var room [64]byte
	for index := range view.fields {
		field := &view.fields[index]
		if text := appendField(room[:0], field.value); !bytes.Equal(text, field.shown) {
			field.shown = slices.Clone(text)
			labrpc.Emit(`{"show":{"`, field.name, `":`, string(text), "}}")
		}
	}
}

// fieldsOf lists the numbers, flags, texts and slices in a struct, apart from its times.
func fieldsOf(server reflect.Value) []field {
	fields := []field{}
	for index := 0; server.Kind() == reflect.Struct && index < server.NumField(); index++ {
		name, value := server.Type().Field(index).Name, server.Field(index)
		isFixed := slices.Contains([]string{"me", "dead", "peers"}, name)
		if isFixed || value.Type().PkgPath() == "time" || appendField(nil, value) == nil {
			continue
		}
		// These names have a meaning for Lockstep.
		if slices.Contains([]string{"role", "term", "applied", "commit", "log"}, name) {
			name = "rf." + name
		}
		if value.Kind() == reflect.Slice && !holdsIntegers(value) {
			name += ".len"
		}
		fields = append(fields, field{name: name, value: value})
	}
	return fields[:min(len(fields), maxFields)]
}

func holdsIntegers(slice reflect.Value) bool {
	kind := slice.Type().Elem().Kind()
	return reflect.Int <= kind && kind <= reflect.Uint64 && kind != reflect.Uint8
}

// appendField appends a value as JSON, or nothing if it is not of a kind that is shown.
func appendField(text []byte, value reflect.Value) []byte {
	switch kind := value.Kind(); {
	case value.CanInt():
		return strconv.AppendInt(text, value.Int(), 10)
	case value.CanUint():
		return strconv.AppendUint(text, value.Uint(), 10)
	case kind == reflect.Bool:
		return strconv.AppendBool(text, value.Bool())
	case kind == reflect.String:
		return append(text, labrpc.Quote(value.String())...)
	case kind == reflect.Slice && holdsIntegers(value):
		text = append(text, '[')
		for index := range value.Len() {
			text = append(appendField(text, value.Index(index)), ',')
		}
		return append(bytes.TrimSuffix(text, []byte(",")), ']')
	case kind == reflect.Slice:
		return strconv.AppendInt(text, int64(value.Len()), 10)
	}
	return text
}
