package main

import (
	"bytes"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
)

const runtimePackage = "jepsenpoints"

// overlay is the input of go build -overlay: rewritten files, and the runtime package with the table.
type overlay struct {
	work    string
	module  module
	replace map[string]string
	// files are the names of the rewritten files.
	files  []string
	points int
}

// writeOverlay rewrites all files that are not in leftOut, and adds those that it cannot rewrite to leftOut.
func writeOverlay(work string, source module, names []string, leftOut map[string]string) (*overlay, error) {
	o := &overlay{work: work, module: source, replace: map[string]string{}}
	var table strings.Builder
	for _, name := range names {
		if _, ok := leftOut[name]; ok {
			continue
		}
		original, err := os.ReadFile(filepath.Join(source.Dir, name))
		if err != nil {
			return nil, err
		}
		text, points, err := rewrite(name, original, source.importPath(runtimePackage), o.points)
		if err != nil {
			leftOut[name] = err.Error()
		}
		if err != nil || len(points) == 0 {
			continue
		}
		writeRows(&table, name, original, points)
		o.files, o.points = append(o.files, name), o.points+len(points)
		if err := o.add(name, text); err != nil {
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

func (o *overlay) copyOf(name string) string { return filepath.Join(o.work, "_src", name) }

func (o *overlay) add(name string, text []byte) error {
	file := o.copyOf(name)
	o.replace[filepath.Join(o.module.Dir, name)] = file
	return errors.Join(os.MkdirAll(filepath.Dir(file), 0o755), os.WriteFile(file, text, 0o644))
}

func (o *overlay) addRuntime(table string) error {
	runtime, err := os.ReadFile(filepath.Join(o.work, "runtime", "points.go"))
	if err != nil {
		return err
	}
	constants := fmt.Sprintf("package %s\n\nconst count, digest, table = %d, \"%x\", %q\n",
		runtimePackage, o.points, sha256.Sum256([]byte(table)), table)
	return errors.Join(
		o.add(runtimePackage+"/points.go", runtime),
		o.add(runtimePackage+"/table.go", []byte(constants)))
}

func writeRows(table *strings.Builder, name string, source []byte, points []point) {
	lines := bytes.Split(source, []byte("\n"))
	for _, p := range points {
		line := sha256.Sum256(bytes.Trim(lines[p.from.Line-1], " \t\r"))
		fmt.Fprintf(table, "%s\t%s\t%s\t%s\t%d.%d,%d.%d\t%x\n", name, p.function, p.label, strings.Join(p.tags, ","),
			p.from.Line, p.from.Column, p.to.Line, p.to.Column, line[:4])
	}
}
