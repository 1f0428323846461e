package main

import (
	"bytes"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"strings"
)

const runtimePackage = "jepsenpoints"

// replacements maps the absolute path of a source file to the file with its content, or to "" if it is deleted.
type replacements map[string]string

// readOverlay reads the overlay that the build has of its own, if file names one.
func readOverlay(file string) (replacements, error) {
	given := replacements{}
	if file == "" {
		return given, nil
	}
	var listing struct{ Replace replacements }
	text, err := os.ReadFile(file)
	if err == nil {
		err = json.Unmarshal(text, &listing)
	}
	if err != nil {
		return nil, fmt.Errorf("the overlay %s cannot be read (%w): correct -overlay or GOFLAGS", file, err)
	}
	for source, content := range listing.Replace {
		source, _ = filepath.Abs(source)
		given[source] = content
	}
	return given, nil
}

func (r replacements) read(file string) ([]byte, error) {
	if content, ok := r[file]; ok {
		file = content
	}
	return os.ReadFile(file)
}

// overlay is the input of go build -overlay: the build's own, rewritten files, and the runtime package with the table.
type overlay struct {
	work    string
	module  module
	replace replacements
	// files are the rewritten files.
	files  []sourceFile
	points int
}

// writeOverlay rewrites all files that are not in leftOut, and adds those that it cannot rewrite to leftOut.
func writeOverlay(work string, p program, given replacements, leftOut map[string]string) (*overlay, error) {
	o := &overlay{work: work, module: p.main, replace: maps.Clone(given)}
	var table strings.Builder
	for _, file := range p.files {
		if _, ok := leftOut[file.name]; ok {
			continue
		}
		original, err := given.read(file.path)
		if err != nil {
			return nil, err
		}
		text, points, err := rewrite(file.name, original, p.main.importPath(runtimePackage), o.points)
		if err != nil {
			leftOut[file.name] = err.Error()
		}
		if err != nil || len(points) == 0 {
			continue
		}
		writeRows(&table, file.name, original, points)
		o.files, o.points = append(o.files, file), o.points+len(points)
		if err := o.add(file, text); err != nil {
			return nil, err
		}
	}
	if o.points == 0 {
		return o, nil
	}
	if err := o.addRuntime(table.String()); err != nil {
		return nil, err
	}
	listing, err := json.Marshal(map[string]any{"Replace": o.replace})
	if err != nil {
		return nil, err
	}
	return o, os.WriteFile(o.path(), listing, 0o644)
}

func (o *overlay) path() string { return filepath.Join(o.work, "overlay.json") }

func (o *overlay) copyOf(source sourceFile) string { return filepath.Join(o.work, "_src", source.name) }

func (o *overlay) add(source sourceFile, text []byte) error {
	file := o.copyOf(source)
	o.replace[source.path] = file
	return errors.Join(os.MkdirAll(filepath.Dir(file), 0o755), os.WriteFile(file, text, 0o644))
}

func (o *overlay) addRuntime(table string) error {
	runtime, err := os.ReadFile(filepath.Join(o.work, "runtime", "points.go"))
	if err != nil {
		return err
	}
	constants := fmt.Sprintf("package %s\n\nconst count, digest, table = %d, \"%x\", %q\n",
		runtimePackage, o.points, sha256.Sum256([]byte(table)), table)
	add := func(name string, text []byte) error {
		name = filepath.Join(runtimePackage, name)
		return o.add(sourceFile{name, filepath.Join(o.module.Dir, name)}, text)
	}
	return errors.Join(add("points.go", runtime), add("table.go", []byte(constants)))
}

func writeRows(table *strings.Builder, name string, source []byte, points []point) {
	lines := bytes.Split(source, []byte("\n"))
	for _, p := range points {
		line := sha256.Sum256(bytes.Trim(lines[p.from.Line-1], " \t\r"))
		fmt.Fprintf(table, "%s\t%s\t%s\t%s\t%d.%d,%d.%d\t%x\n", name, p.function, p.label, strings.Join(p.tags, ","),
			p.from.Line, p.from.Column, p.to.Line, p.to.Column, line[:4])
	}
}
