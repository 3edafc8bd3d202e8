// The load generator of config/bench/latency.
//
//	latency-load send -rate 3000 [-mix app|unseen] [-ca FILE] >SAMPLES
//	latency-load percentiles SAMPLES <WINDOWS
//
// A sample is a line "START LATENCY" in microseconds, with START in Unix time and a LATENCY of -1 for a failed request.
package main

import (
	"fmt"
	"os"
)

const failed = -1

func main() {
	var err error
	switch {
	case len(os.Args) >= 2 && os.Args[1] == "send":
		err = send(os.Args[2:])
	case len(os.Args) == 3 && os.Args[1] == "percentiles":
		err = percentiles(os.Args[2])
	default:
		err = fmt.Errorf("expected `send OPTION...` or `percentiles SAMPLES`, got %q", os.Args[1:])
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, "latency-load:", err)
		os.Exit(1)
	}
}
