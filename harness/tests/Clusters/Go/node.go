// A program that takes a node's flags, answers on its ports, and misbehaves when it is told to.
package main

import (
	"bufio"
	"fmt"
	"log"
	"net"
	"os"
	"os/signal"
	"regexp"
	"runtime"
	"sync"
	"syscall"
)

type store struct {
	mutex sync.Mutex
	lease int
}

func (s *store) renew() { s.lease++ }

func (s *store) expire() { s.lease = 0 }

// race lets two goroutines write the lease without synchronization. They take turns through the file system, which
// the race detector does not see.
func race(first, second func()) {
	mark := fmt.Sprintf("%s/turn-%d", os.TempDir(), os.Getpid())
	done := make(chan bool)
	go func() {
		first()
		done <- syscall.Mkdir(mark, 0o700) == nil
	}()
	for syscall.Rmdir(mark) != nil {
	}
	second()
	<-done
}

// deadlock returns once five goroutines wait for a mutex that is never unlocked.
func (s *store) deadlock() {
	s.mutex.Lock()
	for i := 0; i < 5; i++ {
		go s.apply()
	}
	stacks := make([]byte, 1<<20)
	for len(waiting.FindAll(stacks[:runtime.Stack(stacks, true)], -1)) < 5 {
		runtime.Gosched()
	}
}

var waiting = regexp.MustCompile(`\[(semacquire|sync\.Mutex\.Lock)`)

func (s *store) apply() { s.mutex.Lock() }

func (s *store) answer(client net.Conn) {
	defer client.Close()
	line, _, _ := bufio.NewReader(client).ReadLine()
	switch string(line) {
	case "renew first":
		race(s.renew, s.expire)
	case "expire first":
		race(s.expire, s.renew)
	case "hang":
		signal.Ignore(syscall.SIGTERM)
		s.deadlock()
	}
	fmt.Fprintln(client, "done")
}

func (s *store) serve(address string) {
	listener, err := net.Listen("tcp", address)
	for err == nil {
		var client net.Conn
		if client, err = listener.Accept(); err == nil {
			go s.answer(client)
		}
	}
	log.Fatal(err)
}

func main() {
	if os.Args[len(os.Args)-1] == "--help" {
		os.Exit(2)
	}
	log.Print("starting")
	stop := make(chan os.Signal, 1)
	signal.Notify(stop, syscall.SIGTERM)
	s := new(store)
	for i, argument := range os.Args {
		if argument == "--address" || argument == "--redisAddress" {
			go s.serve(os.Args[i+1])
		}
	}
	<-stop
}
