// The instrumenter of elastickv-jepsen instrument. It builds the program in the current folder with a point before
// every statement, through go build -overlay. Progress goes to standard output, and an error to standard error.
//
//	usage: instrumenter WORK OUTPUT SKIP [ARGUMENTS OF GO BUILD]
//
// WORK is a scratch folder that holds runtime/points.go. SKIP matches the files to leave alone, unless it is empty.
package main

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
)

// Each build shows the errors of one more layer of packages.
const maxBuilds = 10

var compilerError = regexp.MustCompile(`(?m)^(.+\.go):\d+(?::\d+)?: (.*)$`)

// Go ignores the overlay in covered packages, so their points would never fire.
var coverFlag = regexp.MustCompile(`^--?(cover|covermode|coverpkg)(=|$)`)

type module struct {
	Path, Dir, Version string
	Main               bool
	Replace            *module
}

// isLocal reports whether the module is a folder of the user's, through go.work or a replace directive.
func (m *module) isLocal() bool {
	return m != nil && (m.Main || m.Replace != nil && m.Replace.Version == "")
}

func (m module) importPath(folder string) string {
	if m.Path == "std" {
		return folder
	}
	return m.Path + "/" + folder
}

type listedPackage struct {
	Dir               string
	GoFiles, CgoFiles []string
	Module            *module
}

func main() {
	if err := run(os.Args[1], os.Args[2], os.Args[3], os.Args[4:]); err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

func run(work, output, skip string, arguments []string) error {
	skipped, err := regexp.Compile(skip)
	if err != nil {
		return fmt.Errorf("--skip is not a regular expression: %w", err)
	}
	if err := refuseCoverage(arguments); err != nil {
		return err
	}
	source, names, err := listFiles(arguments)
	if err != nil {
		return err
	}
	names = slices.DeleteFunc(names, func(name string) bool { return skip != "" && skipped.MatchString(name) })
	leftOut := map[string]string{}
	var log []byte
	for builds := 0; builds < maxBuilds; builds++ {
		built, err := writeOverlay(work, source, names, leftOut)
		if err != nil {
			return err
		}
		if built.points == 0 {
			break
		}
		fmt.Printf("building with %d points in %d files\n", built.points, len(built.files))
		build := append([]string{"build", "-overlay", built.path(), "-o", output}, arguments...)
		if log, err = exec.Command("go", build...).CombinedOutput(); err == nil {
			warn(names, leftOut)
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
		warn(names, leftOut)
	}
	fmt.Print(string(log))
	return errors.New("the build failed, see above: check that go build works with the same arguments")
}

func refuseCoverage(arguments []string) error {
	defaults, err := exec.Command("go", "env", "GOFLAGS").Output()
	if err != nil {
		return fmt.Errorf("go env failed (%w): check that go build works", err)
	}
	for _, word := range append(strings.Fields(string(defaults)), arguments...) {
		if match := coverFlag.FindStringSubmatch(word); match != nil {
			return fmt.Errorf("-%s cannot be passed to go build, nor be in GOFLAGS: "+
				"leave it out; a campaign writes a coverage profile from the points", match[1])
		}
	}
	return nil
}

func warn(names []string, leftOut map[string]string) {
	for _, name := range names {
		if reason, ok := leftOut[name]; ok {
			fmt.Printf("warning: %s has no points: %s\n", name, reason)
		}
	}
}

// leaveOutFailed adds the rewritten files that the compiler complains about, and reports whether there were any.
func leaveOutFailed(built *overlay, log string, leftOut map[string]string) bool {
	before := len(leftOut)
	for _, match := range compilerError.FindAllStringSubmatch(log, -1) {
		path, _ := filepath.Abs(match[1])
		for _, name := range built.files {
			if path == built.copyOf(name) || path == filepath.Join(built.module.Dir, name) {
				leftOut[name] = "it does not compile with them: " + match[2]
			}
		}
	}
	return len(leftOut) > before
}

// listFiles returns the module of the package to build, and those of its files that the build compiles.
func listFiles(arguments []string) (module, []string, error) {
	packages, err := list[listedPackage](append([]string{"-deps", "-json=Dir,GoFiles,CgoFiles,Module"}, arguments...))
	if err != nil {
		return module{}, nil, err
	}
	modules, err := list[module]([]string{"-m", "-json"})
	if err != nil {
		return module{}, nil, err
	}
	if len(packages) == 0 || len(modules) == 0 {
		return module{}, nil, errors.New("there is no package to build: name a Go module with --source")
	}

	// The package to build comes last. A workspace has several modules, and the standard library's packages name none.
	source := modules[0]
	if own := packages[len(packages)-1].Module; own != nil {
		source = *own
	}
	var names []string
	seen := map[string]bool{source.Path: true}
	for _, listed := range packages {
		if other := listed.Module; other.isLocal() && !seen[other.Path] {
			seen[other.Path] = true
			fmt.Printf("warning: %s has no points: it is another module than %s\n", other.Path, source.Path)
		}
		folder, err := filepath.Rel(source.Dir, listed.Dir)
		if err != nil || !filepath.IsLocal(folder) || (listed.Module != nil && listed.Module.Path != source.Path) {
			continue
		}
		for _, name := range append(listed.GoFiles, listed.CgoFiles...) {
			names = append(names, filepath.ToSlash(filepath.Join(folder, name)))
		}
	}
	slices.Sort(names)
	return source, names, nil
}

func list[T any](arguments []string) ([]T, error) {
	var complaint bytes.Buffer
	command := exec.Command("go", append([]string{"list"}, arguments...)...)
	command.Stderr = &complaint
	listing, err := command.Output()
	if err != nil {
		lines := slices.DeleteFunc(strings.Split(complaint.String(), "\n"), func(line string) bool {
			return strings.HasPrefix(line, "go: downloading")
		})
		return nil, fmt.Errorf("go list failed (%s): check --source and the arguments for go build", lines[0])
	}
	var items []T
	for decoder := json.NewDecoder(bytes.NewReader(listing)); decoder.More(); {
		var item T
		if err := decoder.Decode(&item); err != nil {
			return nil, err
		}
		items = append(items, item)
	}
	return items, nil
}
