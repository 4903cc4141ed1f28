// A node for the challenge blank. The value of a request selects what it tries.
package main

import (
	"encoding/json"
	"fmt"
	"log"
	"math"
	"math/rand"
	"os"
	"sync"
	"time"
)

var (
	kept [][]byte
	zero float64
)

func main() {
	log.SetFlags(0)
	for input := json.NewDecoder(os.Stdin); ; {
		var line struct {
			Body struct {
				Type  string
				Value int
				Disk  struct{ Starts int }
			}
		}
		input.Decode(&line)
		switch body := line.Body; body.Type {
		case "init":
			fmt.Printf("{\"save\": {\"starts\": %d}}\n", body.Disk.Starts+1)
			log.Println("earlier starts:", body.Disk.Starts)
		case "request":
			go try(body.Value)
		}
	}
}

func try(number int) {
	switch number {
	case 0:
		start := time.Now()
		time.Sleep(50 * time.Millisecond)
		fmt.Println("slept:", time.Since(start).Milliseconds(), time.Since(start) > 50*time.Millisecond)
		_, err := os.ReadFile("go.mod")
		fmt.Println("has files:", err == nil, "variables:", len(os.Environ()))
		fmt.Printf("nan: %x\n", math.Float64bits(zero/zero))
		fmt.Printf("{\"dest\": \"n2\", \"body\": {\"type\": \"luck\", \"n\": %d}}\n", rand.Int()^int(start.UnixNano()))
	case 1:
		println(kept[number]) // The index is out of range.
	case 2:
		new(sync.Mutex).Unlock() // The mutex is not locked.
	case 3:
		log.Fatal("no more")
	case 4:
		for {
		}
	case 5:
		for {
			kept = append(kept, make([]byte, 20<<20)) // The memory is full.
		}
	case 6:
		try(number)
	case 7:
		os.Stdout.Write(make([]byte, 1<<20))
	case 8:
		fmt.Println(`{"dest": "n9", "body": {"type": "lost"}}`)
	}
}
