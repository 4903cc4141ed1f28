//go:build go1.24

// This file reports the calls into the solution that do not return, and where its goroutines wait.

package labrpc

import (
	"fmt"
	"path"
	"runtime"
	"slices"
	"strings"
	"time"
)

const (
	// The goroutines are listed when a call has been open for firstWait, and after each doubling of
	// that time up to lastWait.
	firstWait, lastWait = time.Second, 8 * time.Second
	maxStackBytes       = 512 << 10
	maxPlaces           = 8
)

// watched is a call into the solution.
type watched struct {
	id   int
	name string
}

var (
	// Package is the import path of the solution.
	Package string

	// unreturned holds the open calls, the oldest first.
	unreturned  []watched
	lastWatched int
	reported    string
	// oldest is the id of the call for which the timer runs.
	oldest int
	timer  *time.Timer
)

// Watch makes a call into the solution.
func Watch(name string, call func()) {
	lastWatched++
	own := watched{lastWatched, name}
	unreturned = append(unreturned, own)
	call()
	unreturned = slices.DeleteFunc(unreturned, func(other watched) bool { return other == own })
}

// ReportUnreturned states the oldest open call of each name, if those have changed. Call it when all
// goroutines wait.
func ReportUnreturned() {
	var names, members []string
	for _, call := range unreturned {
		if !slices.Contains(names, call.name) {
			names, members = append(names, call.name), append(members, fmt.Sprintf("[%q,%d]", call.name, call.id))
		}
	}
	if now := strings.Join(members, ","); now != reported {
		reported = now
		State("unreturned", "["+now+"]")
	}
	if timer != nil && (len(unreturned) == 0 || unreturned[0].id != oldest) {
		timer.Stop()
		timer = nil
	}
	if timer == nil && len(unreturned) > 0 {
		oldest = unreturned[0].id
		listAfter(firstWait)
	}
}

func listAfter(wait time.Duration) {
	timer = time.AfterFunc(wait, func() {
		stacks := make([]byte, maxStackBytes)
		State("waits", "["+strings.Join(waits(string(stacks[:runtime.Stack(stacks, true)])), ",")+"]")
		if wait < lastWait {
			listAfter(2 * wait)
		}
	})
}

// waits lists the places in the solution at which goroutines wait, each once, as JSON.
func waits(stacks string) []string {
	var places []string
	for _, stack := range strings.Split(stacks, "\n\n") {
		if place := waitOf(strings.Split(stack, "\n")); place != "" && !slices.Contains(places, place) {
			places = append(places, place)
		}
	}
	slices.SortStableFunc(places, func(one, other string) int { return rank(one) - rank(other) })
	return places[:min(len(places), maxPlaces)]
}

// rank orders the places. A goroutine that is blocked in a send may hold the lock, and one that waits
// for anything but a send or a lock is usually idle.
func rank(place string) int {
	switch {
	case strings.HasSuffix(place, `"chan send"]`):
		return 0
	case strings.Contains(place, "Mutex"):
		return 1
	}
	return 2
}

// waitOf returns the innermost function of the solution in a stack, its place and the operation that
// blocks there. A stack is a line such as "goroutine 7 [chan send]:", and two lines for each frame.
func waitOf(lines []string) string {
	_, operation, _ := strings.Cut(strings.TrimSuffix(lines[0], "]:"), "[")
	operation, _, _ = strings.Cut(operation, ",")
	for index := 1; index+1 < len(lines); index += 2 {
		function := lines[index][:max(strings.LastIndex(lines[index], "("), 0)]
		if strings.HasSuffix(function, ".(*ClientEnd).Call") {
			operation = "Call"
		}
		if name, isOwn := strings.CutPrefix(function, Package+"."); isOwn {
			place, _, _ := strings.Cut(path.Base(lines[index+1]), " ")
			name = name[strings.LastIndex(name, ")")+1:]
			return fmt.Sprintf("[%s,%s,%s]", Quote(strings.TrimPrefix(name, ".")), Quote(place), Quote(operation))
		}
	}
	return ""
}
