// Package store keeps sorted rows. Persist has a bug: a crash between its two renames loses them.
package store

import (
	"encoding/json"
	"errors"
	"os"
	"path/filepath"
	"slices"
	"sync"
)

type row struct{ Key, Value string }

type Store struct {
	mutex sync.Mutex
	path  string
	rows  []row
}

func Open(folder string) (*Store, error) {
	s := &Store{path: filepath.Join(folder, "rows")}
	text, err := os.ReadFile(s.path)
	if errors.Is(err, os.ErrNotExist) {
		return s, os.WriteFile(s.path, []byte("[]"), 0o600)
	} else if err != nil {
		return nil, err
	}
	return s, json.Unmarshal(text, &s.rows)
}

func (s *Store) Set(key, value string) {
	s.mutex.Lock()
	defer s.mutex.Unlock()
	if at, found := s.find(key); found {
		s.rows[at].Value = value
	} else {
		s.rows = slices.Insert(s.rows, at, row{key, value})
	}
}

func (s *Store) Get(key string) string {
	s.mutex.Lock()
	defer s.mutex.Unlock()
	if at, found := s.find(key); found {
		return s.rows[at].Value
	}
	return "none"
}

func (s *Store) find(key string) (int, bool) {
	low, high := 0, len(s.rows)
search:
	for low < high {
		switch middle := (low + high) / 2; {
		case s.rows[middle].Key < key:
			low = middle + 1
		case s.rows[middle].Key > key:
			high = middle
		default:
			low = middle
			break search
		}
	}
	return low, low < high
}

func (s *Store) Persist() error {
	s.mutex.Lock()
	defer s.mutex.Unlock()
	text, _ := json.Marshal(s.rows)
	if err := os.WriteFile(s.path+".new", text, 0o600); err != nil {
		return err
	}
	if err := os.Rename(s.path, s.path+".old"); err != nil {
		return err
	}
	return os.Rename(s.path+".new", s.path)
}
