// A small key-value server for the tests and the benchmark of points. It takes a node's flags, and answers lines
// on the node's ports.
package main

import (
	"bufio"
	"fmt"
	"log"
	"net"
	"os"
	"slices"
	"strings"

	"example.test/server/store"
)

func main() {
	if slices.Contains(os.Args, "--help") {
		os.Exit(2)
	}
	rows, err := store.Open(argument("--raftDataDir"))
	if err != nil {
		log.Fatal(err)
	}
	go listen(argument("--address"), rows)
	listen(argument("--redisAddress"), rows)
}

func argument(name string) string {
	return os.Args[slices.Index(os.Args, name)+1]
}

func listen(address string, rows *store.Store) {
	listener, err := net.Listen("tcp", address)
	if err != nil {
		log.Fatal(err)
	}
	for {
		connection, err := listener.Accept()
		if err != nil {
			log.Fatal(err)
		}
		go serve(connection, rows)
	}
}

func serve(connection net.Conn, rows *store.Store) {
	defer connection.Close()
	for lines := bufio.NewScanner(connection); lines.Scan(); {
		words := append(strings.Fields(lines.Text()), "", "", "")
		fmt.Fprintln(connection, answer(rows, words[0], words[1], words[2]))
	}
}

func answer(rows *store.Store, command, key, value string) string {
	switch command {
	case "SET":
		rows.Set(key, value)
	case "GET":
		return rows.Get(key)
	case "SAVE":
		if err := rows.Persist(); err != nil {
			return err.Error()
		}
	default:
		return "unknown command"
	}
	return "OK"
}
