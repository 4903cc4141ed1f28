package raft

// Persister holds the bytes that outlast a crash. It has the methods of 2022.
type Persister struct{ state, snapshot []byte }

// SaveStateAndSnapshot replaces both.
func (disk *Persister) SaveStateAndSnapshot(state, snapshot []byte) {
	disk.state, disk.snapshot = state, snapshot
}

// ReadRaftState returns the state.
func (disk *Persister) ReadRaftState() []byte { return disk.state }

// ReadSnapshot returns the snapshot.
func (disk *Persister) ReadSnapshot() []byte { return disk.snapshot }
