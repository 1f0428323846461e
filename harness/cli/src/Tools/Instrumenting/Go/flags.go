package main

import (
	"fmt"
	"os/exec"
	"regexp"
	"strings"
)

// Go ignores the overlay in covered packages, so their points would never fire.
var coverFlag = regexp.MustCompile(`^--?(cover|covermode|coverpkg)(=|$)`)

// A word of GOFLAGS, which may be quoted as a whole.
var defaultFlag = regexp.MustCompile(`"([^"]*)"|'([^']*)'|(\S+)`)

// settings are the values of go env.
type settings struct{ GOFLAGS, GOMODCACHE, GOCACHE string }

func (j job) readSettings() (settings, error) {
	text, err := exec.Command(j.Go, "env", "GOFLAGS", "GOMODCACHE", "GOCACHE").Output()
	if lines := strings.Split(string(text), "\n"); err == nil && len(lines) >= 3 {
		return settings{lines[0], lines[1], lines[2]}, nil
	}
	return settings{}, fmt.Errorf("go env failed (%v): check that go build works", err)
}

// withDefaults returns the flags of GOFLAGS and then the arguments, which override them.
func (s settings) withDefaults(arguments []string) []string {
	var words []string
	for _, match := range defaultFlag.FindAllStringSubmatch(s.GOFLAGS, -1) {
		words = append(words, strings.Join(match[1:], ""))
	}
	return append(words, arguments...)
}

// cutFlag returns the last value of a flag, and the other words.
func cutFlag(words []string, name string) (value string, rest []string) {
	for i := 0; i < len(words); i++ {
		flag, text, hasValue := strings.Cut(words[i], "=")
		switch {
		case flag != "-"+name && flag != "--"+name:
			rest = append(rest, words[i])
		case hasValue:
			value = text
		case i+1 < len(words):
			i++
			value = words[i]
		}
	}
	return value, rest
}

func refuseCoverage(words []string) error {
	for _, word := range words {
		if match := coverFlag.FindStringSubmatch(word); match != nil {
			return fmt.Errorf("-%s cannot be passed to go build, nor be in GOFLAGS: "+
				"leave it out; a campaign writes a coverage profile from the points", match[1])
		}
	}
	return nil
}
