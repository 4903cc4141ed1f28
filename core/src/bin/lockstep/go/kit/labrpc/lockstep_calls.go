//go:build go1.24

// Package labrpc stands in for the course's package of that name. A call and its reply each travel
// as one line of JSON.
//
// WebAssembly has one thread, and goroutines switch only when they wait. So nothing here has a lock.
package labrpc

import (
	"fmt"
	"os"
	"path"
	"reflect"
	"runtime"
	"slices"
	"strconv"
	"strings"
	"time"
)

// The times after which a call without a reply returns false, in turn. The course's network reports
// a lost message soon, and a cut link after up to 7 s. The length is prime, so that each peer gets
// all of them.
var (
	timeoutsMs     = [...]time.Duration{150, 2500, 300, 150, 1200, 200, 2500}
	longTimeoutsMs = [...]time.Duration{3500, 7000, 1300, 5200, 2400, 6100, 700}
)

// WaitLong selects the timeouts of a network whose only fault is a cut link.
func WaitLong() { timeoutsMs = longTimeoutsMs }

// Body is a decoded message. Its numbers are of type json.Number.
type Body = map[string]any

var (
	// LastID is the id of the latest call.
	LastID int64
	// LastMethod is the method of the latest call.
	LastMethod string
	// Wrappers holds the places, as JSON, at which a function only returns the result of Call.
	Wrappers []string

	output    = os.Stdout
	openCalls = map[int64]chan Body{}
	methods   = map[string]reflect.Value{}
	places    = map[uintptr]string{}
)

// init sends the solution's own prints to the console, so that none is taken for a message.
func init() { os.Stdout = os.Stderr }

// Emit writes the parts as one line for Lockstep.
func Emit(parts ...string) { output.WriteString(strings.Join(parts, "") + "\n") }

// State tells Lockstep a fact about the solution: its kind, and its values as JSON.
func State(kind string, values ...any) {
	line := `{"adapter":["` + kind + `"`
	for _, value := range values {
		line += "," + fmt.Sprint(value)
	}
	Emit(line, "]}")
}

// ClientEnd is the connection to one server.
type ClientEnd struct{ Name string }

// Call sends a request, and waits for its reply. It returns false if none comes in time.
func (end *ClientEnd) Call(method string, args any, reply any) bool {
	LastID++
	LastMethod = method[strings.LastIndex(method, ".")+1:]
	id, answer := LastID, make(chan Body, 1)
	openCalls[id] = answer
	defer delete(openCalls, id)
	place := callerPlace()
	send(end.Name, place, LastMethod, encodeBody(reflect.ValueOf(args)), "msg_id", id)

	timeout := time.NewTimer(timeoutsMs[id%int64(len(timeoutsMs))] * time.Millisecond)
	defer timeout.Stop()
	select {
	case body := <-answer:
		Emit(`{"handler":`, place, "}")
		decodeBody(body, reflect.ValueOf(reply))
		return true
	case <-timeout.C:
		return false
	}
}

// Receive passes a reply to its caller, or serves a request by a method of server.
func Receive(server any, from string, body Body) {
	if id, isReply := body["in_reply_to"]; isReply {
		if answer := openCalls[Integer(id)]; answer != nil && len(answer) == 0 {
			answer <- body
		}
		return
	}
	name, _ := body["type"].(string)
	method := methodNamed(server, name)
	place := Enter(method)
	go func() {
		args, reply := reflect.New(method.Type().In(1)), reflect.New(method.Type().In(2).Elem())
		decodeBody(body, args)
		request := describeRequest(args.Elem())
		Watch(name, func() { method.Call([]reflect.Value{reflect.ValueOf(server), args.Elem(), reply}) })
		send(from, place, name+"Reply", encodeBody(reply)+request, "in_reply_to", Integer(body["msg_id"]))
	}()
}

// Enter names a method as the handler of this event, and returns its place.
func Enter(method reflect.Value) string {
	place := placeOf(method.Pointer() + 1)
	Emit(`{"handler":`, place, "}")
	return place
}

// methodNamed returns the handler of an RPC, as a function whose first argument is the server.
func methodNamed(server any, name string) reflect.Value {
	if _, isKnown := methods[name]; !isKnown {
		method, exists := reflect.TypeOf(server).MethodByName(name)
		if !exists || method.Type.NumIn() != 3 || method.Type.In(2).Kind() != reflect.Pointer {
			panic(fmt.Sprintf("%T has no method %s(args, *reply)", server, name))
		}
		methods[name] = method.Func
	}
	return methods[name]
}

func send(to, place, kind, members, idName string, id int64) {
	Emit(`{"dest":"`, to, `","at":`, place, `,"body":{"type":`, Quote(kind), ",", members,
		`"`, idName, `":`, strconv.FormatInt(id, 10), "}}")
}

// callerPlace returns the place from which Call was called. It skips a wrapper that only forwards
// to Call, as the course's sendRequestVote does, because the reply is handled by its caller.
func callerPlace() string {
	var callers [2]uintptr
	runtime.Callers(3, callers[:])
	if slices.Contains(Wrappers, placeOf(callers[0])) && callers[1] != 0 {
		return placeOf(callers[1])
	}
	return placeOf(callers[0])
}

// placeOf returns the file and line before a program counter, as JSON such as "raft.go:12".
func placeOf(counter uintptr) string {
	if _, isKnown := places[counter]; !isKnown {
		frame, _ := runtime.CallersFrames([]uintptr{counter}).Next()
		places[counter] = Quote(path.Base(frame.File) + ":" + strconv.Itoa(frame.Line))
	}
	return places[counter]
}
