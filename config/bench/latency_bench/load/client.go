package main

import (
	"bufio"
	"crypto/tls"
	"fmt"
	"net"
	"strconv"
	"strings"
	"sync"
	"time"
)

const (
	maxPending   = 1 << 16
	replyTimeout = 30 * time.Second
)

type sampleLog struct {
	lock    sync.Mutex
	out     *bufio.Writer
	writers sync.WaitGroup
}

func (log *sampleLog) add(start time.Time, micros int64) {
	log.lock.Lock()
	defer log.lock.Unlock()
	fmt.Fprintln(log.out, start.UnixMicro(), micros)
}

// client is one connection. After an I/O error, all its requests count as failed.
type client struct {
	socket  net.Conn // nil if it could not connect
	pending chan time.Time
}

func connect(address string, security *tls.Config, samples *sampleLog) *client {
	c := &client{pending: make(chan time.Time, maxPending)}
	dialer := &net.Dialer{Timeout: replyTimeout}
	if security == nil {
		c.socket, _ = dialer.Dial("tcp", address)
	} else if socket, err := tls.DialWithDialer(dialer, "tcp", address, security); err == nil {
		c.socket = socket
	}
	samples.writers.Go(func() { c.receive(samples) })
	return c
}

func (c *client) send(request []byte, start time.Time) {
	c.pending <- start
	if c.socket != nil {
		_, _ = c.socket.Write(request) // receive sees the same error
	}
}

func (c *client) receive(samples *sampleLog) {
	if c.socket != nil {
		defer c.socket.Close()
		replies := bufio.NewReader(c.socket)
		for start := range c.pending {
			_ = c.socket.SetReadDeadline(start.Add(replyTimeout))
			refused, err := skipReply(replies)
			if refused || err != nil {
				samples.add(start, failed)
			} else {
				samples.add(start, time.Since(start).Microseconds())
			}
			if err != nil {
				c.socket.Close()
				break
			}
		}
	}
	for start := range c.pending {
		samples.add(start, failed)
	}
}

// skipReply reads one RESP2 reply, and returns whether it is or contains an error.
func skipReply(replies *bufio.Reader) (bool, error) {
	line, err := replies.ReadString('\n')
	if err != nil || (line[0] != '$' && line[0] != '*') {
		return err == nil && line[0] == '-', err
	}
	length, err := strconv.Atoi(strings.TrimSpace(line[1:]))
	if err != nil || length < 0 {
		return false, err
	}
	if line[0] == '$' {
		_, err = replies.Discard(length + 2)
		return false, err
	}
	refused := false
	for i := 0; i < length && err == nil; i++ {
		var inner bool
		inner, err = skipReply(replies)
		refused = refused || inner
	}
	return refused, err
}

func frame(words []string) []byte {
	out := fmt.Appendf(nil, "*%d\r\n", len(words))
	for _, word := range words {
		out = fmt.Appendf(out, "$%d\r\n%s\r\n", len(word), word)
	}
	return out
}
