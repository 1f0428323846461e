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
	"runtime/pprof"
	"strings"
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

// leak leaves behind five goroutines, each with a descriptor and a buffer.
func leak() {
	var started sync.WaitGroup
	for i := 0; i < 5; i++ {
		started.Add(1)
		go hold(make([]byte, 2<<20), &started)
	}
	started.Wait()
}

func hold(buffer []byte, started *sync.WaitGroup) {
	syscall.Dup(2)
	started.Done()
	<-make(chan bool)
	runtime.KeepAlive(buffer)
}

var profileRequest = regexp.MustCompile(`^GET /debug/pprof/(heap|goroutine)\?`)

// profile serves the runtime's profiles without net/http, which takes long to compile.
func profile(client net.Conn) {
	defer client.Close()
	request := ""
	for lines := bufio.NewScanner(client); lines.Scan() && lines.Text() != ""; {
		request += lines.Text() + "\n"
	}
	name, token := profileRequest.FindStringSubmatch(request), option("--pprofToken")
	if name == nil || token != "" && !strings.Contains(request, "Authorization: Bearer "+token+"\n") {
		return
	}
	if strings.Contains(request, "gc=1") {
		runtime.GC()
	}
	fmt.Fprint(client, "HTTP/1.0 200 OK\r\n\r\n")
	pprof.Lookup(name[1]).WriteTo(client, strings.Count(request, "debug=1"))
}

func option(name string) string {
	for i, argument := range os.Args {
		if argument == name {
			return os.Args[i+1]
		}
	}
	return ""
}

func (s *store) answer(client net.Conn) {
	defer client.Close()
	line, _, _ := bufio.NewReader(client).ReadLine()
	switch string(line) {
	case "renew first":
		race(s.renew, s.expire)
	case "expire first":
		race(s.expire, s.renew)
	case "leak":
		leak()
	case "hang":
		signal.Ignore(syscall.SIGTERM)
		s.deadlock()
	}
	fmt.Fprintln(client, "done")
}

func serve(address string, answer func(net.Conn)) {
	listener, err := net.Listen("tcp", address)
	for err == nil {
		var client net.Conn
		if client, err = listener.Accept(); err == nil {
			go answer(client)
		}
	}
	log.Fatal(err)
}

func main() {
	if os.Args[len(os.Args)-1] == "--help" {
		fmt.Fprintln(os.Stderr, "  -pprofAddress string\n  -pprofToken string")
		os.Exit(2)
	}
	log.Print("starting")
	stop := make(chan os.Signal, 1)
	signal.Notify(stop, syscall.SIGTERM)
	s := new(store)
	go serve(option("--pprofAddress"), profile)
	go serve(option("--address"), s.answer)
	go serve(option("--redisAddress"), s.answer)
	<-stop
}
