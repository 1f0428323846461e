// The instrumenter of elastickv-jepsen instrument. It builds the program in the current folder with a point before
// every statement, through go build -overlay. Progress goes to standard output, and an error to standard error.
//
//	usage: instrumenter WORK OUTPUT SKIP COMMAND [ARGUMENTS OF GO BUILD]
//
// WORK is a scratch folder that holds runtime/points.go. SKIP matches the files to leave alone, unless it is empty.
// COMMAND is "go build", or a shell command that stands for it. A script may call go with flags and an overlay of its
// own, so this program takes the place of go on the command's PATH, and adds the points to the build of OUTPUT.
package main

import (
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"syscall"
)

// The variable through which the instrumenter hands its job to the copy that stands for go.
const jobVariable = "JEPSEN_INSTRUMENT"

type job struct {
	Work, Output, Skip string
	// Go is the real go command.
	Go string
}

// result is the file with the error of the build of the output. It is empty after a success.
func (j job) result() string { return filepath.Join(j.Work, "result") }

func main() {
	var err error
	if filepath.Base(os.Args[0]) == "go" {
		err = standInForGo(os.Args[1:])
	} else {
		err = runCommand(job{Work: os.Args[1], Output: os.Args[2], Skip: os.Args[3]}, os.Args[4], os.Args[5:])
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

func runCommand(j job, line string, arguments []string) (err error) {
	if _, err := regexp.Compile(j.Skip); err != nil {
		return fmt.Errorf("--skip is not a regular expression: %w", err)
	}
	if j.Go, err = exec.LookPath("go"); err != nil {
		return err
	}
	bin := filepath.Join(j.Work, "bin")
	if err := errors.Join(os.Mkdir(bin, 0o755), os.Symlink(os.Args[0], filepath.Join(bin, "go"))); err != nil {
		return err
	}
	text, err := json.Marshal(j)
	if err != nil {
		return err
	}
	command := exec.Command("/bin/sh", append([]string{"-c", line + ` "$@"`, "sh", "-o", j.Output}, arguments...)...)
	command.Env = append(os.Environ(), jobVariable+"="+string(text), "PATH="+bin+":"+os.Getenv("PATH"))
	command.Stdout, command.Stderr = os.Stdout, os.Stdout
	failure := command.Run()
	result, unread := os.ReadFile(j.result())
	switch {
	case len(result) > 0:
		return errors.New(string(result))
	case failure != nil:
		return fmt.Errorf("the build command failed (%w), see above: check that it works with -o FILE", failure)
	case unread != nil:
		return errors.New("the build command added no points: it must pass -o FILE on to the go on its PATH")
	}
	return nil
}

// standInForGo builds the job's output with points, and leaves every other call to the real go.
func standInForGo(arguments []string) error {
	var j job
	if err := json.Unmarshal([]byte(os.Getenv(jobVariable)), &j); err != nil {
		return fmt.Errorf("the build command has lost the variable %s: %w", jobVariable, err)
	}
	folder, rest := cutFlag(arguments, "C")
	output, rest := cutFlag(rest, "o")
	if !filepath.IsAbs(output) {
		output, _ = filepath.Abs(filepath.Join(folder, output))
	}
	if len(rest) == 0 || rest[0] != "build" || output != j.Output {
		return syscall.Exec(j.Go, append([]string{j.Go}, arguments...), os.Environ())
	}
	err := os.Chdir(filepath.Clean(folder))
	if err == nil {
		err = j.build(rest[1:])
	}
	if err == nil {
		return os.WriteFile(j.result(), nil, 0o644)
	}
	// The parent reports the error, after the command's own output.
	if err := os.WriteFile(j.result(), []byte(err.Error()), 0o644); err != nil {
		return err
	}
	os.Exit(1)
	return nil
}
