package raft

// Persister holds the bytes that outlast a crash.
type Persister struct{ bytes []byte }

// Save replaces them.
func (disk *Persister) Save(state []byte, _ []byte) { disk.bytes = state }

// ReadRaftState returns them.
func (disk *Persister) ReadRaftState() []byte { return disk.bytes }

// ReadSnapshot returns nothing, since the stand-in takes no snapshots.
func (disk *Persister) ReadSnapshot() []byte { return nil }
