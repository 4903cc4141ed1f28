// Package raft is a small Raft (Ongaro and Ousterhout 2014), into which the tests put bugs. It is no
// solution of a course's lab: its commands are single words, and it has no Kill.
package raft

import (
	"fmt"
	"math/rand"
	"slices"
	"strings"
	"sync"
	"time"

	"6.824/labrpc"
)

const heartbeat = 100 * time.Millisecond

// ApplyMsg is a committed command, or a snapshot.
type ApplyMsg struct {
	CommandValid, SnapshotValid bool
	Command                     any
	CommandIndex, SnapshotIndex int
	Snapshot                    []byte
}

// Entry is an entry of the log.
type Entry struct {
	Term    int
	Command string
}

// VoteArgs is a candidate's request.
type VoteArgs struct{ Term, Candidate, LastIndex, LastTerm int }

// CopyArgs is a leader's call. With a snapshot, that ends at PrevIndex.
type CopyArgs struct {
	Term, PrevIndex, PrevTerm, Commit int
	Entries                           []Entry
	Snapshot                          []byte
}

// Reply answers both. After a mismatch, Commit is the index up to which the logs agree.
type Reply struct {
	Term, Commit int
	OK           bool
}

// Raft is one server. log[0] stands for the last entry of the snapshot, whose index is offset.
type Raft struct {
	mu                                    sync.Mutex
	peers                                 []*labrpc.ClientEnd
	disk                                  *Persister
	timer                                 *time.Timer
	committed                             *sync.Cond
	me, term, vote, offset, commit, given int
	leads                                 bool
	log                                   []Entry
	snapshot                              []byte
	next, match                           []int
}

// Make starts a server.
func Make(peers []*labrpc.ClientEnd, me int, disk *Persister, applies chan ApplyMsg) *Raft {
	rf := &Raft{peers: peers, disk: disk, me: me, vote: -1, log: []Entry{{0, "-"}}, snapshot: disk.ReadSnapshot()}
	if saved := strings.NewReader(string(disk.ReadRaftState())); saved.Len() > 0 {
		fmt.Fscan(saved, &rf.term, &rf.vote, &rf.offset)
		for rf.log = nil; saved.Len() > 0; {
			var entry Entry
			fmt.Fscan(saved, &entry.Term, &entry.Command)
			rf.log = append(rf.log, entry)
		}
	}
	rf.commit, rf.given, rf.committed = rf.offset, rf.offset, sync.NewCond(&rf.mu)
	rf.timer = time.AfterFunc(time.Hour, rf.expire)
	rf.awaitLeader()
	go rf.apply(applies)
	return rf
}

func (rf *Raft) last() int            { return rf.offset + len(rf.log) - 1 }
func (rf *Raft) termAt(index int) int { return rf.log[index-rf.offset].Term }
func (rf *Raft) awaitLeader()         { rf.timer.Reset(time.Duration(400+rand.Intn(400)) * time.Millisecond) }

func (rf *Raft) save() {
	state := fmt.Append(nil, rf.term, rf.vote, rf.offset)
	for _, entry := range rf.log {
		state = fmt.Appendf(state, " %d %s", entry.Term, entry.Command)
	}
	rf.disk.SaveStateAndSnapshot(state, rf.snapshot)
}

// observe makes the server a follower in a higher term (§5.1).
func (rf *Raft) observe(term int) {
	if term > rf.term {
		if rf.leads {
			rf.awaitLeader()
		}
		rf.term, rf.vote, rf.leads = term, -1, false
		rf.save()
	}
}

// GetState returns the term, and whether the server leads it.
func (rf *Raft) GetState() (int, bool) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	return rf.term, rf.leads
}

// Start appends a command, if the server leads.
func (rf *Raft) Start(command any) (int, int, bool) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	if rf.leads {
		rf.log = append(rf.log, Entry{rf.term, command.(string)})
		rf.save()
	}
	return rf.last(), rf.term, rf.leads
}

// Snapshot discards the entries up to index (§7).
func (rf *Raft) Snapshot(index int, snapshot []byte) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	if index > rf.offset {
		rf.log, rf.offset, rf.snapshot = rf.log[index-rf.offset:], index, snapshot
		rf.save()
	}
}

// ask calls every other server, and passes on the replies that come in this term.
func (rf *Raft) ask(method string, argsFor func(peer int) (args any, onReply func(Reply))) {
	for peer := range rf.peers {
		if peer == rf.me {
			continue
		}
		args, onReply := argsFor(peer)
		go func(end *labrpc.ClientEnd, term int) {
			var reply Reply
			if end.Call(method, args, &reply) {
				rf.mu.Lock()
				defer rf.mu.Unlock()
				if rf.observe(reply.Term); term == rf.term {
					onReply(reply)
				}
			}
		}(rf.peers[peer], rf.term)
	}
}

// expire sends a leader's heartbeat, and makes any other server a candidate (§5.2).
func (rf *Raft) expire() {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	if rf.leads {
		rf.replicate()
		return
	}
	rf.term, rf.vote = rf.term+1, rf.me
	rf.save()
	rf.awaitLeader()
	votes := 1
	count := func(reply Reply) {
		if reply.OK {
			votes++
		}
		if !rf.leads && votes > len(rf.peers)/2 {
			rf.leads, rf.next, rf.match = true, nil, make([]int, len(rf.peers))
			for range rf.peers {
				rf.next = append(rf.next, rf.last()+1)
			}
			rf.replicate()
		}
	}
	rf.ask("Raft.RequestVote", func(int) (any, func(Reply)) {
		return &VoteArgs{rf.term, rf.me, rf.last(), rf.termAt(rf.last())}, count
	})
}

// RequestVote gives one vote in each term, to a log that is at least as up to date (§5.4.1).
func (rf *Raft) RequestVote(args *VoteArgs, reply *Reply) {
	rf.mu.Lock()
	rf.observe(args.Term)
	lastTerm := rf.termAt(rf.last())
	isUpToDate := args.LastTerm > lastTerm || args.LastTerm == lastTerm && args.LastIndex >= rf.last()
	if args.Term == rf.term && (rf.vote < 0 || rf.vote == args.Candidate) && isUpToDate {
		rf.vote, reply.OK = args.Candidate, true
		rf.save() // The vote.
		rf.awaitLeader()
	}
	reply.Term = rf.term
	rf.mu.Unlock() // The end of RequestVote.
}

func (rf *Raft) replicate() {
	rf.timer.Reset(heartbeat)
	rf.ask("Raft.AppendEntries", func(peer int) (any, func(Reply)) {
		prev := max(rf.next[peer]-1, rf.offset)
		args := &CopyArgs{rf.term, prev, rf.termAt(prev), rf.commit, slices.Clone(rf.log[prev-rf.offset+1:]), nil}
		if rf.next[peer] <= rf.offset {
			args.Snapshot = rf.snapshot
		}
		return args, func(reply Reply) {
			if !reply.OK {
				rf.next[peer] = max(reply.Commit, rf.match[peer]) + 1
				return
			}
			rf.match[peer] = max(rf.match[peer], prev+len(args.Entries))
			rf.next[peer], rf.match[rf.me] = rf.match[peer]+1, rf.last()
			sorted := slices.Clone(rf.match)
			slices.Sort(sorted)
			// Counting commits only an entry of the leader's own term (§5.4.2).
			if held := sorted[len(sorted)/2]; held > rf.commit && rf.termAt(held) == rf.term {
				rf.commitTo(held)
			}
		}
	})
}

// AppendEntries takes a leader's snapshot and entries (§5.3, §7).
func (rf *Raft) AppendEntries(args *CopyArgs, reply *Reply) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	rf.observe(args.Term)
	if reply.Term, reply.Commit = rf.term, rf.commit; args.Term < rf.term {
		return
	}
	rf.awaitLeader() // The leader lives.
	index := args.PrevIndex
	if index > rf.commit && (index > rf.last() || rf.termAt(index) != args.PrevTerm) {
		if args.Snapshot == nil {
			return
		}
		rf.log, rf.offset, rf.snapshot = []Entry{{args.PrevTerm, "-"}}, index, args.Snapshot
	}
	for _, entry := range args.Entries {
		// Only a conflict removes entries.
		if index++; index > rf.last() || index > rf.offset && rf.termAt(index) != entry.Term {
			rf.log = append(rf.log[:index-rf.offset], entry)
		}
	}
	if len(args.Entries) > 0 || args.Snapshot != nil {
		rf.save()
	}
	rf.commitTo(min(args.Commit, index))
	reply.OK = true
}

func (rf *Raft) commitTo(index int) {
	rf.commit = max(rf.commit, index)
	rf.committed.Signal()
}

// apply gives the service each committed entry, or a snapshot in place of those that are gone.
func (rf *Raft) apply(applies chan ApplyMsg) {
	rf.mu.Lock()
	for {
		for rf.given >= rf.commit {
			rf.committed.Wait()
		}
		message := ApplyMsg{SnapshotValid: true, SnapshotIndex: rf.offset, Snapshot: rf.snapshot}
		if rf.given >= rf.offset {
			message = ApplyMsg{CommandValid: true, CommandIndex: rf.given + 1, Command: rf.log[rf.given+1-rf.offset].Command}
		}
		rf.given = max(rf.given+1, rf.offset)
		rf.mu.Unlock()
		applies <- message
		rf.mu.Lock()
	}
}
