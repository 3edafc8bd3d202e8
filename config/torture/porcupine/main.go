// Command porcupine checks the torture history on standard input for linearizability.
//
// It prints "Illegal" or "Unknown" and the name of each object that did not pass. The exit code is 0 if all passed,
// 1 if not, and 2 on an error.
package main

import (
	"flag"
	"fmt"
	"os"

	"github.com/anishathalye/porcupine"
)

// stateBytes estimates what Porcupine stores for each state of its search, besides one bit per operation.
const stateBytes = 128

// prepare returns Porcupine's input for one object. Each state that the search visits is charged to the budget, and
// the search ends when that is negative. Unlike a timeout, this gives the same verdict on every machine.
func prepare(of model, history []operation, budget *int) (porcupine.Model, []porcupine.Operation) {
	next, history := of(history)
	operations := make([]porcupine.Operation, len(history))
	for i, op := range history {
		operations[i] = porcupine.Operation{ClientId: int(op.client), Input: op, Call: op.call, Return: op.returned}
	}
	return porcupine.Model{
		Init: func() any { return state{} },
		Step: func(before, input, _ any) (bool, any) {
			ok, after := next(before.(state), input.(operation))
			if ok {
				*budget -= stateBytes + len(history)/8
			}
			return ok && *budget >= 0, after
		},
		DescribeOperation: func(input, _ any) string {
			op := input.(operation)
			return fmt.Sprintf("%s(%d) -> %d", op.verb, op.argument, op.reply)
		},
	}, operations
}

func check(of model, history []operation, budget int) porcupine.CheckResult {
	if porcupine.CheckOperations(prepare(of, history, &budget)) {
		return porcupine.Ok
	}
	if budget < 0 {
		return porcupine.Unknown
	}
	return porcupine.Illegal
}

func visualize(of model, history []operation, budget int, path string) error {
	specification, operations := prepare(of, history, &budget)
	_, info := porcupine.CheckOperationsVerbose(specification, operations, 0)
	return porcupine.VisualizePath(specification, info, path)
}

func exitOn(err error) {
	if err != nil {
		fmt.Fprintln(os.Stderr, "porcupine:", err)
		os.Exit(2)
	}
}

func main() {
	budget := flag.Int("max-bytes", 1<<30, "the memory for the search of one object")
	page := flag.String("html", "", "a file in which to draw the shortest history that did not pass")
	flag.Parse()
	history, err := readHistory(os.Stdin)
	exitOn(err)
	var shortest *object
	for key, operations := range history {
		if verdict := check(models[key.model], operations, *budget); verdict != porcupine.Ok {
			fmt.Println(verdict, key.name)
			if shortest == nil || len(operations) < len(history[*shortest]) {
				shortest = &key
			}
		}
	}
	if shortest == nil {
		return
	}
	if *page != "" {
		exitOn(visualize(models[shortest.model], history[*shortest], *budget, *page))
	}
	os.Exit(1)
}
