//go:build go1.24

// This file is the key-value store. Every request goes through the log, reads too, as a command such
// as "c1 7 put x a12;".

package main

import (
	"encoding/json"
	"fmt"
	"strconv"
	"strings"

	"6.5840/labrpc"
)

// session is the record of one client.
type session struct {
	// The id of its latest applied request, and the answer to that.
	appliedID int64
	answer    string
	// The id of its latest request to this server, and the term in which Start accepted that.
	askedID     int64
	startedTerm int
}

type store struct {
	values   map[string]string
	sessions map[string]*session
}

func newStore() store { return store{map[string]string{}, map[string]*session{}} }

func (store store) session(client string) *session {
	if store.sessions[client] == nil {
		store.sessions[client] = &session{}
	}
	return store.sessions[client]
}

// request passes a client's request to Start. A server that does not lead stays silent, and the client
// then asks the next.
func (store store) request(raft raft, client string, body labrpc.Body) {
	id, session := labrpc.Integer(body["id"]), store.session(client)
	if id == session.appliedID {
		session.reply(client)
	}
	if id <= session.appliedID || id < session.askedID {
		return
	}
	if id > session.askedID {
		session.askedID, session.startedTerm = id, -1
	}
	// A repeat is started again only in a new term, whose leader may lack the first entry, or be unable
	// to commit it without a new one (Raft §5.4.2).
	if term, _ := raft.GetState(); term == session.startedTerm {
		return
	}
	value, _ := body["value"].(string)
	command := strings.TrimSpace(fmt.Sprintln(client, id, body["op"], body["key"], value))
	if _, term, isLeader := raft.Start(command); isLeader && id == session.askedID {
		session.startedTerm = term
	}
}

// apply executes a command.
func (store store) apply(command any) {
	text, _ := command.(string)
	words := append(strings.Fields(text), "")
	if len(words) < 5 {
		// The solution's own entry, such as a no-op.
		return
	}
	client, id, op, key, value := words[0], labrpc.Integer(json.Number(words[1])), words[2], words[3], words[4]
	session := store.session(client)
	// A request can be in the log twice: execute it once (Raft §8).
	if id <= session.appliedID {
		return
	}
	switch op {
	case "put":
		store.values[key] = value
	case "append":
		store.values[key] += value
	}
	session.appliedID, session.answer = id, store.values[key]
	if id == session.askedID {
		session.reply(client)
	}
}

func (session *session) reply(client string) {
	labrpc.Emit(`{"dest":"`, client, `","body":{"type":"reply","id":`, strconv.FormatInt(session.appliedID, 10),
		`,"value":`, labrpc.Quote(session.answer), "}}")
}
