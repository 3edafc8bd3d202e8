package main

import (
	"bufio"
	"cmp"
	"encoding/json"
	"fmt"
	"os"
	"slices"
	"strconv"
	"strings"
	"time"

	hdrhistogram "github.com/HdrHistogram/hdrhistogram-go"
)

type sample struct{ start, micros int64 }

// summary has latencies in milliseconds.
type summary struct {
	Answered int64   `json:"answered"`
	Failed   int64   `json:"failed"`
	P50      float64 `json:"p50"`
	P99      float64 `json:"p99"`
	P999     float64 `json:"p999"`
	Longest  float64 `json:"longest"`
}

// percentiles reads a JSON array of windows [FROM, TO] in Unix seconds, and prints an array with a summary of the
// requests that started in each.
func percentiles(path string) error {
	samples, err := readSamples(path)
	if err != nil {
		return err
	}
	var windows [][2]float64
	if err := json.NewDecoder(os.Stdin).Decode(&windows); err != nil {
		return err
	}
	indexOf := func(seconds float64) int {
		index, _ := slices.BinarySearchFunc(samples, int64(seconds*1e6), func(each sample, start int64) int {
			return cmp.Compare(each.start, start)
		})
		return index
	}
	summaries := []summary{}
	for _, window := range windows {
		summaries = append(summaries, summarize(samples[indexOf(window[0]):indexOf(window[1])]))
	}
	return json.NewEncoder(os.Stdout).Encode(summaries)
}

func summarize(samples []sample) summary {
	histogram := hdrhistogram.New(1, time.Hour.Microseconds(), 3)
	var failures int64
	for _, each := range samples {
		if each.micros == failed || histogram.RecordValue(each.micros) != nil {
			failures++
		}
	}
	at := func(percent float64) float64 { return float64(histogram.ValueAtPercentile(percent)) / 1000 }
	return summary{histogram.TotalCount(), failures, at(50), at(99), at(99.9), at(100)}
}

func readSamples(path string) ([]sample, error) {
	file, err := os.Open(path)
	if err != nil {
		return nil, err
	}
	defer file.Close()
	var samples []sample
	lines := bufio.NewScanner(file)
	for lines.Scan() {
		first, second, _ := strings.Cut(lines.Text(), " ")
		start, startErr := strconv.ParseInt(first, 10, 64)
		micros, microsErr := strconv.ParseInt(second, 10, 64)
		if startErr != nil || microsErr != nil {
			return nil, fmt.Errorf("%s: expected two integers, got %q", path, lines.Text())
		}
		samples = append(samples, sample{start, micros})
	}
	slices.SortFunc(samples, func(a, b sample) int { return cmp.Compare(a.start, b.start) })
	return samples, lines.Err()
}
