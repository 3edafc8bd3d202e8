package main

import (
	"bufio"
	"crypto/tls"
	"crypto/x509"
	"flag"
	"fmt"
	"math/rand"
	"os"
	"runtime"
	"sync"
	"syscall"
	"time"
)

const clients = 20

// send runs an open loop: requests leave at random times, whether or not earlier ones have been answered. So a stall
// counts against every request that it delays.
//
// Each line of standard input is the loopback port of a new master, to which all clients reconnect. An empty line
// pauses the load, and the end of the input ends it.
func send(arguments []string) error {
	options := flag.NewFlagSet("send", flag.ExitOnError)
	rate := options.Float64("rate", 3000, "requests a second")
	mixName := options.String("mix", "app", "app or unseen")
	authority := options.String("ca", "", "connect with TLS, and trust this certificate")
	if err := options.Parse(arguments); err != nil {
		return err
	}
	mix, known := mixes[*mixName]
	if !known {
		return fmt.Errorf("-mix: expected app or unseen, got %q", *mixName)
	}
	security, err := trusting(*authority)
	if err != nil {
		return err
	}
	ports := make(chan string)
	go func() {
		defer close(ports)
		for lines := bufio.NewScanner(os.Stdin); lines.Scan(); {
			ports <- lines.Text()
		}
	}()
	load := generator{rate: *rate, mix: mix, random: rand.New(rand.NewSource(1))}
	samples := &sampleLog{out: bufio.NewWriterSize(os.Stdout, 1<<16)}
	runtime.LockOSThread()
	for port, more := <-ports; more; {
		if port == "" {
			port, more = <-ports
			continue
		}
		began := time.Now()
		pool := connectAll(port, security, samples)
		port, more = load.run(pool, began, ports)
		for _, each := range pool {
			close(each.pending)
		}
	}
	samples.writers.Wait()
	return samples.out.Flush()
}

func trusting(authority string) (*tls.Config, error) {
	if authority == "" {
		return nil, nil
	}
	pem, err := os.ReadFile(authority)
	roots := x509.NewCertPool()
	roots.AppendCertsFromPEM(pem)
	return &tls.Config{RootCAs: roots}, err
}

func connectAll(port string, security *tls.Config, samples *sampleLog) []*client {
	pool := make([]*client, clients)
	var dialing sync.WaitGroup
	for i := range pool {
		dialing.Go(func() { pool[i] = connect("127.0.0.1:"+port, security, samples) })
	}
	dialing.Wait()
	return pool
}

type generator struct {
	rate   float64
	mix    func(*rand.Rand) []string
	random *rand.Rand
}

// run sends until it receives from ports. A request's latency counts from when it was due, so it includes the time
// for connecting and for blocked writes. Only the time by which this thread overslept is left out.
func (g generator) run(pool []*client, due time.Time, ports <-chan string) (string, bool) {
	var woke time.Time
	for {
		select {
		case port, more := <-ports:
			return port, more
		default:
		}
		request := frame(g.mix(g.random))
		due = due.Add(time.Duration(g.random.ExpFloat64() / g.rate * float64(time.Second)))
		for time.Until(due) > 0 {
			// time.Sleep is too coarse. An error is an interruption, after which the loop sleeps again.
			pause := syscall.NsecToTimespec(int64(time.Until(due)))
			_ = syscall.Nanosleep(&pause, nil)
			woke = time.Now()
		}
		start := due
		if woke.After(due) {
			start = woke
		}
		pool[g.random.Intn(len(pool))].send(request, start)
	}
}
