// Package raft has the interface of the course's Raft, and is no Raft: the first server always leads,
// and copies its whole log to the others.
package raft

import (
	"fmt"
	"reflect"
	"sort"
	"strings"
	"sync"
	"time"

	"6.5840/labrpc"
)

// ApplyMsg is a committed command.
type ApplyMsg struct {
	CommandValid bool
	Command      interface{}
	CommandIndex int
}

// Sample has the kinds of values that encoding/json would change.
type Sample struct {
	Type   uint64 `json:"-"`
	Number interface{}
	Empty  []int
	Nested *[]string
}

// CopyArgs is the leader's state.
type CopyArgs struct {
	Log    []string
	Commit int
	Sample Sample
}

// Raft is one server.
type Raft struct {
	mutex   sync.Mutex
	me      int
	disk    *Persister
	applies chan ApplyMsg
	log     []string
	lengths []int
	commit  int
}

// Make starts a server.
func Make(peers []*labrpc.ClientEnd, me int, disk *Persister, applies chan ApplyMsg) *Raft {
	rf := &Raft{me: me, disk: disk, applies: applies, lengths: make([]int, len(peers))}
	rf.log = strings.FieldsFunc(string(disk.ReadRaftState()), func(it rune) bool { return it == '\n' })
	go func() {
		for me == 0 {
			time.Sleep(200 * time.Millisecond)
			for peer := 1; peer < len(peers); peer++ {
				go rf.copyTo(peers[peer], peer)
			}
		}
	}()
	return rf
}

// GetState returns the only term, and whether the server leads.
func (rf *Raft) GetState() (int, bool) { return 1, rf.me == 0 }

// Start appends a command, if the server leads.
func (rf *Raft) Start(command interface{}) (int, int, bool) {
	rf.mutex.Lock()
	defer rf.mutex.Unlock()
	if rf.me == 0 {
		fmt.Println("starting", command)
		rf.store(append(rf.log, command.(string)))
	}
	return len(rf.log), 1, rf.me == 0
}

// Copy takes the leader's state.
func (rf *Raft) Copy(args *CopyArgs, length *int) {
	rf.mutex.Lock()
	defer rf.mutex.Unlock()
	if !reflect.DeepEqual(args.Sample, Sample{1 << 63, 0, nil, &[]string{"", "a"}}) {
		panic(fmt.Sprintf("%#v has arrived", args.Sample))
	}
	if len(args.Log) > len(rf.log) {
		rf.store(args.Log)
	}
	rf.apply(args.Commit)
	*length = len(args.Log)
}

func (rf *Raft) copyTo(end *labrpc.ClientEnd, peer int) {
	rf.mutex.Lock()
	args, length := CopyArgs{rf.log, rf.commit, Sample{1 << 63, 0, []int{}, &[]string{"", "a"}}}, 0
	rf.mutex.Unlock()
	end.Call("Raft.Copy", &args, &length)
	rf.mutex.Lock()
	defer rf.mutex.Unlock()
	rf.lengths[0], rf.lengths[peer] = len(rf.log), length
	sorted := append([]int(nil), rf.lengths...)
	sort.Ints(sorted)
	rf.apply(sorted[(len(sorted)-1)/2])
}

func (rf *Raft) store(log []string) {
	rf.log = log
	rf.disk.Save([]byte(strings.Join(log, "\n")), nil)
}

func (rf *Raft) apply(commit int) {
	for ; rf.commit < commit; rf.commit++ {
		rf.applies <- ApplyMsg{true, rf.log[rf.commit], rf.commit + 1}
	}
}
