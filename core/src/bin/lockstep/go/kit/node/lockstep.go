//go:build wasip1 && go1.24

// This file lets Lockstep run a main package, one event at a time. Build the package with:
//
//	GOOS=wasip1 GOARCH=wasm go build -buildmode=c-shared -o node.wasm

package main

import (
	"os"
	"sync"
)

var (
	// lockstepIdle becomes readable when all goroutines wait.
	lockstepIdle = os.NewFile(3, "idle")
	// lockstepAfterEvent is called at the end of each event, if the program sets it.
	lockstepAfterEvent func()
	lockstepStart      sync.Once
)

// lockstepStep runs the program until all goroutines wait.
//
//go:wasmexport lockstep_step
func lockstepStep() {
	lockstepStart.Do(func() {
		go func() {
			main()
			os.Exit(0)
		}()
	})
	var signal [1]byte
	lockstepIdle.Read(signal[:])
	if lockstepAfterEvent != nil {
		go lockstepAfterEvent()
		lockstepIdle.Read(signal[:])
	}
}
