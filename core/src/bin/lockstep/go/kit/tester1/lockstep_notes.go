//go:build go1.24

// Package tester stands in for the course's tester, of which only the Persister is kept. The
// annotations that a solution makes go to the console.
package tester

import (
	"fmt"
	"os"
	"time"
)

func printNote(parts ...any) { fmt.Fprintln(os.Stderr, parts...) }

// These names take the arguments of the course's functions.
var (
	Annotate, AnnotatePoint, AnnotatePointColor = printNote, printNote, printNote
	AnnotateInterval, AnnotateIntervalColor     = printNote, printNote
	AnnotateInfo, AnnotateInfoInterval          = printNote, printNote
	AnnotateContinuous, AnnotateContinuousColor = printNote, printNote
	AnnotateContinuousEnd                       = printNote
)

// GetAnnotateTimestamp returns the node's clock.
func GetAnnotateTimestamp() int64 { return time.Now().UnixNano() }
