package main

import (
	"go/ast"
	"go/token"
	"go/types"
	"regexp"
	"strings"
)

// There are no types, so a call that writes to disk is recognized by its name.
var diskCall = regexp.MustCompile(`^(` +
	fileSystem + `\.(Rename\w*|Exchange|Remove|RemoveAll|WriteFile|Create|CreateTemp|OpenFile|Link|Mkdir\w*)|` +
	`(.*\.)?(Sync|\w*[sS]ync\w*(Dir|File)\w*|WriteAt|Truncate|Ingest|Checkpoint|Save|SaveSnap|SaveSnapshot)|` +
	`wal\.(Create|Repair)|pebble\.Open|vfs\.\w+\.(Create|Link|Remove|RemoveAll|Rename)|(.*\.)?persist\.Release|` +
	`.*[bB](atch)?\.Commit|` +
	fileName + `\.(Write|WriteString|Flush)|` +
	`.*(\bdb|DB)\.(Set|Delete|DeleteRange|Apply|Flush|Compact|Close))$`)

// fileSystem matches os and unix, the usual names of an os.Root, and packages that wrap one, such as atomicdir.
const fileSystem = `(os|unix|(\w+\.)*(\w*[rR]oot|\w*dir|parent))`

// fileName matches the usual names of an open file, and of a buffer in front of one.
const fileName = `(\w+\.)*(f|file|\w+File|tmp|bw|writer)`

// These write to their first argument.
var (
	copyCall   = regexp.MustCompile(`^(io\.(Copy|CopyN|CopyBuffer|WriteString)|binary\.Write)$`)
	fileTarget = regexp.MustCompile(`^(io\.MultiWriter\()?` + fileName + `(,|$)`)
)

func writesToDisk(call *ast.CallExpr) bool {
	callee := types.ExprString(call.Fun)
	argument := func(at int) string {
		if at >= len(call.Args) {
			return ""
		}
		return types.ExprString(call.Args[at])
	}
	switch {
	case strings.HasSuffix(callee, ".OpenFile") && strings.Contains(argument(1), "O_RDONLY"):
		return strings.Contains(argument(1), "O_CREATE")
	case strings.HasSuffix(callee, ".Save"):
		// One with a context goes through the node's store, whose own disk calls have points.
		return argument(0) != "ctx"
	case copyCall.MatchString(callee):
		return fileTarget.MatchString(argument(0))
	}
	return diskCall.MatchString(callee)
}

type description struct {
	// label is the statement's disk call, or else its first call, or else its keyword.
	label string
	tags  []string
	// end is before the first function literal, whose statements have points of their own.
	end token.Pos
}

func inspect(parts []ast.Node, keyword string, end token.Pos) description {
	found := description{label: keyword, end: end}
	var deferred *ast.CallExpr
	for _, part := range parts {
		ast.Inspect(part, func(node ast.Node) bool {
			switch n := node.(type) {
			case *ast.FuncLit:
				found.end = min(found.end, n.Pos())
				return false
			case *ast.DeferStmt:
				deferred = n.Call
			case *ast.CallExpr:
				name := shortName(n.Fun)
				if found.tags == nil && name != "" && n != deferred && writesToDisk(n) {
					found.label, found.tags = name, []string{"disk"}
				} else if found.label == keyword && name != "" {
					found.label = name
				}
			}
			return true
		})
	}
	return found
}

// shortName is the last two names of a callee, such as db.Close for s.db.Close.
func shortName(callee ast.Expr) string {
	switch c := callee.(type) {
	case *ast.Ident:
		return c.Name
	case *ast.SelectorExpr:
		switch owner := c.X.(type) {
		case *ast.Ident:
			return owner.Name + "." + c.Sel.Name
		case *ast.SelectorExpr:
			return owner.Sel.Name + "." + c.Sel.Name
		}
		return c.Sel.Name
	}
	return ""
}

func testsError(condition ast.Expr) bool {
	test, ok := condition.(*ast.BinaryExpr)
	if !ok || test.Op != token.NEQ || types.ExprString(test.Y) != "nil" {
		return false
	}
	tested := strings.ToLower(types.ExprString(test.X))
	return strings.HasSuffix(tested, "err") || strings.HasSuffix(tested, ".err()")
}

var (
	errorName    = regexp.MustCompile(`^(\w+\.)?[eE]rr[A-Z]\w*$`)
	errorMaker   = regexp.MustCompile(`^((fmt|\w*errors)\.Errorf|\w*errors\.Newf?|\w*status\.Errorf?)$`)
	errorWrapper = regexp.MustCompile(`^\w*errors\.(Wrapf?|With\w+|Mark)$`)
)

// isError recognizes a value that is certainly an error: a new one, a sentinel, or a wrapper around either.
func isError(value ast.Expr) bool {
	call, ok := value.(*ast.CallExpr)
	if !ok {
		return errorName.MatchString(types.ExprString(value))
	}
	callee := types.ExprString(call.Fun)
	return errorMaker.MatchString(callee) ||
		(errorWrapper.MatchString(callee) && len(call.Args) > 0 && isError(call.Args[0]))
}
