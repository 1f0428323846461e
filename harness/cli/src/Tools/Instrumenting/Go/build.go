package main

import (
	"errors"
	"fmt"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
)

// Each build shows the errors of one more layer of packages.
const maxBuilds = 10

var compilerError = regexp.MustCompile(`(?m)^(.+\.go):\d+(?::\d+)?: (.*)$`)

// build does what go build does with these arguments, and adds the points.
func (j job) build(arguments []string) error {
	env, err := j.readSettings()
	if err != nil {
		return err
	}
	words := env.withDefaults(arguments)
	if err := refuseCoverage(words); err != nil {
		return err
	}
	overlayFile, _ := cutFlag(words, "overlay")
	given, err := readOverlay(overlayFile)
	if err != nil {
		return err
	}
	p, err := j.listProgram(env, arguments)
	if err != nil {
		return err
	}
	_, arguments = cutFlag(arguments, "overlay")
	if moduleFile, _ := cutFlag(words, "modfile"); moduleFile != "" && len(p.links) > 0 {
		if moduleFile, err = j.settleLinks(env, p, moduleFile, given); err != nil {
			return err
		}
		_, arguments = cutFlag(arguments, "modfile")
		arguments = append([]string{"-modfile", moduleFile}, arguments...)
	}
	if j.Skip != "" {
		skipped := regexp.MustCompile(j.Skip)
		p.files = slices.DeleteFunc(p.files, func(file sourceFile) bool { return skipped.MatchString(file.name) })
	}
	if len(given) > 0 {
		fmt.Println("keeping the build's own overlay")
	}
	return j.compile(p, given, arguments)
}

// compile repeats the build without the files that do not compile with points.
func (j job) compile(p program, given replacements, arguments []string) error {
	leftOut := map[string]string{}
	var log []byte
	for builds := 0; builds < maxBuilds; builds++ {
		built, err := writeOverlay(j.Work, p, given, leftOut)
		if err != nil {
			return err
		}
		if built.points == 0 {
			break
		}
		fmt.Printf("building with %d points in %d files\n", built.points, len(built.files))
		build := append([]string{"build", "-overlay", built.path(), "-o", j.Output}, arguments...)
		if log, err = exec.Command(j.Go, build...).CombinedOutput(); err == nil {
			warn(p.files, leftOut)
			return nil
		}
		if !leaveOutFailed(built, string(log), leftOut) {
			break
		}
	}
	if log == nil && len(leftOut) == 0 {
		return errors.New("there is no statement to instrument: check the package and --skip")
	}
	if log == nil {
		warn(p.files, leftOut)
	}
	fmt.Print(string(log))
	return errors.New("the build failed, see above: check that go build works with the same arguments")
}

func warn(files []sourceFile, leftOut map[string]string) {
	for _, file := range files {
		if reason, ok := leftOut[file.name]; ok {
			fmt.Printf("warning: %s has no points: %s\n", file.name, reason)
		}
	}
}

// leaveOutFailed adds the rewritten files that the compiler complains about, and reports whether there were any.
func leaveOutFailed(built *overlay, log string, leftOut map[string]string) bool {
	before := len(leftOut)
	for _, match := range compilerError.FindAllStringSubmatch(log, -1) {
		path, _ := filepath.Abs(match[1])
		for _, file := range built.files {
			if path == built.copyOf(file) || path == file.path {
				leftOut[file.name] = "it does not compile with them: " + match[2]
			}
		}
	}
	return len(leftOut) > before
}
