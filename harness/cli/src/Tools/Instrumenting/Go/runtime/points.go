// Package jepsenpoints exists only in the overlay of an instrumented build. The protocol is described in
// harness/src/Clusters/Points/README.md. The package is compiled with the language version of the user's module, so
// it uses no recent feature.
package jepsenpoints

import (
	"os"
	"sync/atomic"
	"syscall"
	"time"
	"unsafe"
)

const (
	variable                      = "JEPSEN_POINTS"
	unseen, executed, sleep, kill = 0, 1, 2, 3
	wrongFile, killed             = 97, 137
)

type layout struct {
	magic  [8]byte
	digest [64]byte
	millis uint32
	passes int32
	gates  [count]uint32
}

// Every instrumented package imports this one, so the file is mapped before their variables are initialized.
var shared = attach(os.Getenv(variable))

// Hit costs one load and one branch once the point has been executed.
func Hit(id uint32) {
	if atomic.LoadUint32(&shared.gates[id]) != executed {
		visit(id)
	}
}

//go:noinline
func visit(id uint32) {
	gate := &shared.gates[id]
	switch atomic.LoadUint32(gate) {
	case unseen:
		atomic.CompareAndSwapUint32(gate, unseen, executed)
	case sleep:
		if atomic.CompareAndSwapUint32(gate, sleep, executed) {
			time.Sleep(time.Duration(atomic.LoadUint32(&shared.millis)) * time.Millisecond)
		}
	case kill:
		if atomic.AddInt32(&shared.passes, -1) < 0 {
			report("killed at " + decimal(id))
			_ = syscall.Kill(syscall.Getpid(), syscall.SIGKILL)
			// The kernel ignores that signal if this is process 1 of a container.
			syscall.Exit(killed)
		}
	}
}

func attach(path string) *layout {
	switch path {
	case "-":
		_, _ = os.Stdout.WriteString(table)
		syscall.Exit(0)
	case "?":
		report("table " + digest)
		return mapMemory(-1, syscall.MAP_PRIVATE|syscall.MAP_ANON)
	case "":
		return mapMemory(-1, syscall.MAP_PRIVATE|syscall.MAP_ANON)
	}
	file, err := os.OpenFile(path, os.O_RDWR, 0)
	if err != nil {
		refuse(err.Error())
	}
	defer file.Close()
	if info, err := file.Stat(); err == nil && info.Size() == int64(unsafe.Sizeof(layout{})) {
		mapped := mapMemory(int(file.Fd()), syscall.MAP_SHARED)
		if string(mapped.magic[:]) == "JPOINTS2" && string(mapped.digest[:]) == digest {
			return mapped
		}
	}
	refuse(path + " is for another build: do not replace the binary during a run")
	return nil
}

// mapMemory also serves without a file, because the race detector would take atomics on Go's heap for synchronization.
func mapMemory(descriptor, flags int) *layout {
	memory, err := syscall.Mmap(descriptor, 0, int(unsafe.Sizeof(layout{})), syscall.PROT_READ|syscall.PROT_WRITE, flags)
	if err != nil {
		refuse(err.Error())
	}
	return (*layout)(unsafe.Pointer(&memory[0]))
}

func decimal(number uint32) string {
	digit := string(rune('0' + number%10))
	if number < 10 {
		return digit
	}
	return decimal(number/10) + digit
}

func report(text string) {
	_, _ = os.Stderr.WriteString(variable + ": " + text + "\n")
}

func refuse(reason string) {
	report(reason)
	syscall.Exit(wrongFile)
}
