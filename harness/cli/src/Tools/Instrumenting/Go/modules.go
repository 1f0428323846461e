package main

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"slices"
	"strings"
)

// The folder in Go's build cache with links to cached modules. BuildKey.cs knows this name.
const linkFolder = "elastickv-jepsen-modules"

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

// sourceFile is a file that the build compiles. Its name is relative to the main module, or else begins with the path
// of its own module.
type sourceFile struct{ name, path string }

// program is what a build compiles of the user's own code.
type program struct {
	main  module
	files []sourceFile
	// links are the dependencies that a link to their own folder in the module cache replaces. Go accepts an overlay
	// for a dependency only through such a link. They get no points.
	links map[string]module
}

func (j job) listProgram(env settings, arguments []string) (program, error) {
	packages, err := list[listedPackage](j, append([]string{"-deps", "-json=Dir,GoFiles,CgoFiles,Module"}, arguments...))
	if err != nil {
		return program{}, err
	}
	modules, err := list[module](j, []string{"-m", "-json"})
	if err != nil {
		return program{}, err
	}
	if len(packages) == 0 || len(modules) == 0 {
		return program{}, errors.New("there is no package to build: name a Go module with --source")
	}

	// The package to build comes last. A workspace has several modules, and the standard library's packages name none.
	p := program{main: modules[0], links: map[string]module{}}
	if own := packages[len(packages)-1].Module; own != nil {
		p.main = *own
	}
	for _, listed := range packages {
		other := listed.Module
		if other != nil && !other.isLocal() {
			continue
		}
		if other != nil && isInside(resolve(env.GOMODCACHE), resolve(other.Dir)) {
			p.links[other.Path] = *other
		} else if folder, ok := p.nameFolder(listed); ok {
			for _, name := range append(listed.GoFiles, listed.CgoFiles...) {
				p.files = append(p.files, sourceFile{path.Join(folder, name), filepath.Join(listed.Dir, name)})
			}
		}
	}
	slices.SortFunc(p.files, func(a, b sourceFile) int { return strings.Compare(a.name, b.name) })
	return p, nil
}

func (p program) nameFolder(listed listedPackage) (string, bool) {
	if isInside(p.main.Dir, listed.Dir) {
		return relative(p.main.Dir, listed.Dir), true
	}
	if listed.Module == nil {
		return "", false
	}
	return path.Join(listed.Module.Path, relative(listed.Module.Dir, listed.Dir)), true
}

// settleLinks writes a module file whose links have lasting paths, and moves the overlay's files there. A binary
// records the path of each replacement, so links in a temporary folder would make every build of a commit differ.
func (j job) settleLinks(env settings, p program, moduleFile string, given replacements) (string, error) {
	settled := filepath.Join(j.Work, "settled.mod")
	for _, extension := range []string{".mod", ".sum"} {
		text, err := os.ReadFile(strings.TrimSuffix(moduleFile, ".mod") + extension)
		if err == nil {
			err = os.WriteFile(filepath.Join(j.Work, "settled"+extension), text, 0o644)
		}
		if err != nil && !errors.Is(err, os.ErrNotExist) {
			return "", err
		}
	}
	for _, linked := range p.links {
		target := resolve(linked.Dir)
		link := filepath.Join(env.GOCACHE, linkFolder, target)
		err := errors.Join(os.MkdirAll(filepath.Dir(link), 0o755), os.Symlink(target, link))
		if err != nil && !errors.Is(err, os.ErrExist) {
			return "", err
		}
		edit := exec.Command(j.Go, "mod", "edit", "-modfile="+settled, "-replace="+linked.Path+"="+link)
		if log, err := edit.CombinedOutput(); err != nil {
			return "", fmt.Errorf("go mod edit failed (%s): check the replacement of %s", bytes.TrimSpace(log), linked.Path)
		}
		for file, content := range given {
			if isInside(linked.Dir, file) {
				given[filepath.Join(link, relative(linked.Dir, file))] = content
			}
		}
	}
	return settled, nil
}

func relative(root, file string) string {
	name, _ := filepath.Rel(root, file)
	return name
}

func isInside(root, file string) bool { return root != "" && filepath.IsLocal(relative(root, file)) }

// resolve follows links. It returns an empty path for one that does not exist.
func resolve(folder string) string {
	target, _ := filepath.EvalSymlinks(folder)
	return target
}

func list[T any](j job, arguments []string) ([]T, error) {
	var complaint bytes.Buffer
	command := exec.Command(j.Go, append([]string{"list"}, arguments...)...)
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
