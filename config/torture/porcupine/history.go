package main

import (
	"bufio"
	"errors"
	"fmt"
	"io"
	"math"
	"strconv"
	"strings"
)

// never is the return time of an operation with an unknown outcome, which may take effect at any later time.
const never = math.MaxInt64

// An object is checked by itself: a history is linearizable if that of each object is.
type object struct{ model, name string }

type operation struct {
	verb                                    string
	client, call, returned, argument, reply int64
}

func (op operation) isUnknown() bool { return op.returned == never }

// readHistory parses lines of tab-separated fields: model, object, verb, client, call time, return time, argument
// and reply.
func readHistory(input io.Reader) (map[object][]operation, error) {
	history := map[object][]operation{}
	lines := bufio.NewScanner(input)
	for number := 1; lines.Scan(); number++ {
		fields := strings.Split(lines.Text(), "\t")
		if len(fields) != 8 || models[fields[0]] == nil {
			return nil, fmt.Errorf("line %d: expected a model and 7 more fields, got %q", number, lines.Text())
		}
		op := operation{verb: fields[2]}
		for i, field := range []*int64{&op.client, &op.call, &op.returned, &op.argument, &op.reply} {
			var err error
			if *field, err = strconv.ParseInt(fields[3+i], 10, 64); err != nil {
				return nil, fmt.Errorf("line %d: %w", number, err)
			}
		}
		key := object{fields[0], fields[1]}
		history[key] = append(history[key], op)
	}
	if lines.Err() == nil && len(history) == 0 {
		return nil, errors.New("the history is empty")
	}
	return history, lines.Err()
}
