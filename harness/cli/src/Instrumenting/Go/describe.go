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
	`os\.(Rename|Remove|RemoveAll|WriteFile|Create|CreateTemp|OpenFile|Link|Mkdir|MkdirAll|MkdirTemp|Truncate)|` +
	`(.*\.)?(Sync|[fF]?[sS]ync(Dir|File)\w*|WriteAt|Truncate|Ingest|Checkpoint|Save|SaveSnap|SaveSnapshot)|` +
	`.*[bB](atch)?\.Commit|` +
	`.*\bdb\.(Set|Delete|DeleteRange|Apply|Flush|Compact))$`)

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
				if found.tags == nil && name != "" && n != deferred && diskCall.MatchString(types.ExprString(n.Fun)) {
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
