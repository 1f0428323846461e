package main

import (
	"bytes"
	"cmp"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"regexp"
	"slices"
	"strings"
)

// The rewrite only inserts text, and never a newline. So lines, comments, build tags and directives stay as they are.
// It declares no variable in a body and wraps nothing in a function, so goto, defer and recover keep their meaning.
const alias = "_jepsen"

// A call in such a function may overflow its stack or run where it must not.
var untouchable = regexp.MustCompile(
	`^//go:(nosplit|norace|systemstack|nowritebarrier|nowritebarrierrec|cgo_unsafe_args|uintptrkeepalive)\b`)

type point struct {
	from, to        token.Position
	function, label string
	tags            []string
}

type insertion struct {
	offset int
	text   string
}

type rewriter struct {
	file       *token.File
	firstID    int
	points     []point
	insertions []insertion
}

// scope is what a statement inherits from the code around it.
type scope struct {
	function string
	onError  bool
	body     *ast.BlockStmt
}

// rewrite returns the source with a call before each statement. A generated file gets none.
func rewrite(name string, source []byte, runtime string, firstID int) ([]byte, []point, error) {
	set := token.NewFileSet()
	tree, err := parser.ParseFile(set, name, source, parser.ParseComments|parser.SkipObjectResolution)
	if err != nil || ast.IsGenerated(tree) {
		return nil, nil, err
	}
	if bytes.Contains(source, []byte(alias+".")) {
		return nil, nil, fmt.Errorf("it uses the name %s", alias)
	}
	r := &rewriter{file: set.File(tree.Pos()), firstID: firstID}
	r.insert(tree.Name.End(), fmt.Sprintf("; import %s %q", alias, runtime))
	for _, declaration := range tree.Decls {
		function, ok := declaration.(*ast.FuncDecl)
		if !ok {
			r.literals(declaration, scope{function: "var"})
		} else if function.Body != nil && !hasDirective(function) {
			r.function(function.Type, function.Body, scope{function: nameOf(function)})
		}
	}

	slices.SortStableFunc(r.insertions, func(a, b insertion) int { return cmp.Compare(a.offset, b.offset) })
	var text []byte
	done := 0
	for _, in := range r.insertions {
		text = append(append(text, source[done:in.offset]...), in.text...)
		done = in.offset
	}
	text = append(text, source[done:]...)
	_, err = parser.ParseFile(token.NewFileSet(), name, text, parser.SkipObjectResolution)
	return text, r.points, err
}

func hasDirective(function *ast.FuncDecl) bool {
	return function.Doc != nil &&
		slices.ContainsFunc(function.Doc.List, func(c *ast.Comment) bool { return untouchable.MatchString(c.Text) })
}

func nameOf(function *ast.FuncDecl) string {
	if function.Recv == nil || len(function.Recv.List) == 0 {
		return function.Name.Name
	}
	receiver, _, _ := strings.Cut(types.ExprString(function.Recv.List[0].Type), "[")
	return strings.Trim(receiver, "*()") + "." + function.Name.Name
}

func (r *rewriter) insert(at token.Pos, text string) {
	r.insertions = append(r.insertions, insertion{r.file.Offset(at), text})
}

// hit inserts a call at where, which stands for the source between from and to.
func (r *rewriter) hit(where, from, to token.Pos, in scope, label string, tags ...string) {
	if in.onError {
		tags = append(tags, "onerror")
	}
	r.insert(where, fmt.Sprintf("%s.Hit(%d); ", alias, r.firstID+len(r.points)))
	r.points = append(r.points,
		point{r.file.PositionFor(from, false), r.file.PositionFor(to, false), in.function, label, tags})
}

func (r *rewriter) endTag(end token.Pos) string {
	return fmt.Sprintf("end=%d", r.file.PositionFor(end, false).Line)
}

func (r *rewriter) function(signature *ast.FuncType, body *ast.BlockStmt, in scope) {
	r.hit(body.Lbrace+1, signature.Pos(), body.Lbrace+1, in, "entry", r.endTag(body.End()))
	in.body = body
	r.statements(body.List, in)
}

func (r *rewriter) statements(list []ast.Stmt, in scope) {
	for _, statement := range list {
		r.statement(statement, statement.Pos(), in)
	}
}

// statement puts a point at where, which is the statement's start or that of its label.
func (r *rewriter) statement(statement ast.Stmt, where token.Pos, in scope) {
	head := func(end token.Pos, keyword string, parts ...ast.Node) {
		parts = slices.DeleteFunc(parts, func(part ast.Node) bool { return part == nil })
		found := inspect(parts, keyword, end)
		if found.end < end {
			found.tags = append(found.tags, r.endTag(end))
		}
		r.hit(where, statement.Pos(), found.end, in, found.label, found.tags...)
		for _, part := range parts {
			r.literals(part, in)
		}
	}
	switch s := statement.(type) {
	case *ast.EmptyStmt:
	case *ast.LabeledStmt:
		r.labeled(s, in)
	case *ast.BlockStmt:
		r.statements(s.List, in)
	case *ast.IfStmt:
		head(s.Body.Lbrace+1, "if", s.Init, s.Cond)
		r.statements(s.Body.List, scope{in.function, in.onError || testsError(s.Cond), in.body})
		if next, ok := s.Else.(*ast.IfStmt); ok {
			r.insert(next.Pos(), "{ ")
			r.statement(next, next.Pos(), in)
			r.insert(next.End(), " }")
		} else if s.Else != nil {
			r.statement(s.Else, s.Else.Pos(), in)
		}
	case *ast.ForStmt:
		head(s.Body.Lbrace+1, "for", s.Init, s.Cond, s.Post)
		r.statements(s.Body.List, in)
	case *ast.RangeStmt:
		head(s.Body.Lbrace+1, "for", s.Key, s.Value, s.X)
		r.statements(s.Body.List, in)
	case *ast.SwitchStmt:
		head(s.Body.Lbrace+1, "switch", s.Init, s.Tag)
		r.clauses(s.Body, in)
	case *ast.TypeSwitchStmt:
		head(s.Body.Lbrace+1, "switch", s.Init, s.Assign)
		r.clauses(s.Body, in)
	case *ast.SelectStmt:
		head(s.Body.Lbrace+1, "select")
		r.clauses(s.Body, in)
	case *ast.ReturnStmt:
		in.onError = in.onError || (len(s.Results) > 0 && isError(s.Results[len(s.Results)-1]))
		head(s.End(), "return", s)
	default:
		head(s.End(), "statement", s)
	}
}

// labeled puts the point after the label, so that a goto passes it. But break and continue need their label on the
// statement itself: then the point comes first, and each goto gets a new label before it.
func (r *rewriter) labeled(statement *ast.LabeledStmt, in scope) {
	var jumps []*ast.Ident
	breaks := false
	ast.Inspect(in.body, func(node ast.Node) bool {
		if branch, ok := node.(*ast.BranchStmt); ok && branch.Label != nil && branch.Label.Name == statement.Label.Name {
			if branch.Tok == token.GOTO {
				jumps = append(jumps, branch.Label)
			} else {
				breaks = true
			}
		}
		_, isLiteral := node.(*ast.FuncLit)
		return !isLiteral
	})
	if !breaks {
		r.statement(statement.Stmt, statement.Stmt.Pos(), in)
		return
	}
	if len(jumps) > 0 {
		r.insert(statement.Pos(), statement.Label.Name+alias+": ")
	}
	for _, label := range jumps {
		r.insert(label.End(), alias)
	}
	r.statement(statement.Stmt, statement.Pos(), in)
}

func (r *rewriter) clauses(body *ast.BlockStmt, in scope) {
	for _, clause := range body.List {
		switch c := clause.(type) {
		case *ast.CaseClause:
			for _, value := range c.List {
				r.literals(value, in)
			}
			r.hit(c.Colon+1, c.Pos(), c.Colon+1, in, "case")
			r.statements(c.Body, in)
		case *ast.CommClause:
			if c.Comm != nil {
				r.literals(c.Comm, in)
			}
			r.hit(c.Colon+1, c.Pos(), c.Colon+1, in, "case")
			r.statements(c.Body, in)
		}
	}
}

// literals instruments the function literals in a node.
func (r *rewriter) literals(node ast.Node, in scope) {
	ast.Inspect(node, func(n ast.Node) bool {
		literal, ok := n.(*ast.FuncLit)
		if ok {
			r.function(literal.Type, literal.Body, scope{function: in.function + ".func", onError: in.onError})
		}
		return !ok
	})
}
