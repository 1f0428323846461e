// Command load compares the CPU time per request of two builds of the server. usage: load PLAIN INSTRUMENTED
package main

import (
	"bufio"
	"fmt"
	"log"
	"net"
	"os"
	"os/exec"
	"slices"
	"time"
)

const pairs, requests, keys, budgetPercent = 9, 30_000, 5_000, 15

func main() {
	var costs []float64
	for pair := 0; pair < pairs; pair++ {
		plain, instrumented := measure(os.Args[1]), measure(os.Args[2])
		costs = append(costs, 100*(instrumented.Seconds()/plain.Seconds()-1))
	}
	slices.Sort(costs)
	fmt.Printf("unarmed points: %+.1f %% CPU time per request (median of %d pairs, %+.1f to %+.1f); the budget is %d %%\n",
		costs[pairs/2], pairs, costs[0], costs[pairs-1], budgetPercent)
	if costs[pairs/2] > budgetPercent {
		os.Exit(1)
	}
}

func measure(binary string) time.Duration {
	folder := must(os.MkdirTemp("", "points-load-"))
	defer os.RemoveAll(folder)
	free := must(net.Listen("tcp", "127.0.0.1:0"))
	address := free.Addr().String()
	free.Close()
	server := exec.Command(binary, "--raftDataDir", folder, "--address", "127.0.0.1:0", "--redisAddress", address)
	must(0, server.Start())
	err := send(address)
	_ = server.Process.Kill()
	_ = server.Wait()
	return must(server.ProcessState.UserTime()+server.ProcessState.SystemTime(), err)
}

func send(address string) error {
	connection, err := net.Dial("tcp", address)
	for tries := 0; err != nil && tries < 500; tries++ {
		time.Sleep(20 * time.Millisecond)
		connection, err = net.Dial("tcp", address)
	}
	if err != nil {
		return err
	}
	defer connection.Close()
	replies := bufio.NewReader(connection)
	for request := 0; request < requests && err == nil; request++ {
		fmt.Fprintln(connection, []string{"SET", "GET"}[request%2], request/2*7919%keys, request)
		_, err = replies.ReadString('\n')
	}
	return err
}

func must[T any](value T, err error) T {
	if err != nil {
		log.Fatal(err)
	}
	return value
}
