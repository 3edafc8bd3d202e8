package main

import "slices"

type state struct {
	value int64
	// pending counts the increments of unknown outcome that were sent, and have not been seen to take effect.
	pending int64
}

// A step returns whether an operation's reply is possible in a state, and the next state.
type step func(state, operation) (bool, state)

// A model returns an object's sequential specification, and the operations to check against it. Each operation that
// never returns can double the search, so a model may restate those in an equivalent form.
type model func([]operation) (step, []operation)

var models = map[string]model{"element": element, "counter": counter, "register": register}

// element is a key, or a member of a collection. Its value is 1 while it is present.
func element(history []operation) (step, []operation) {
	return func(s state, op operation) (bool, state) {
		switch op.verb {
		case "add":
			return op.isUnknown() || s.value == 0, state{value: 1}
		case "remove":
			return op.isUnknown() || op.reply == s.value, state{}
		}
		return op.verb == "read" && op.reply == s.value, s
	}, history
}

// counter is a number, or the length of a list that only grows. Increments of unknown outcome are interchangeable:
// each becomes pending when it is sent, and can then explain one value that no acknowledged increment returned.
func counter(history []operation) (step, []operation) {
	history = slices.Clone(history)
	acknowledged := map[int64]bool{}
	for i, op := range history {
		if op.verb == "increment" && op.isUnknown() {
			history[i].verb, history[i].returned = "send", op.call
		} else if op.verb == "increment" {
			acknowledged[op.reply] = true
		}
	}
	catchUp := func(s state, value int64) (bool, state) {
		for s.value < value && s.pending > 0 && !acknowledged[s.value+1] {
			s = state{s.value + 1, s.pending - 1}
		}
		return s.value == value, s
	}
	return func(s state, op operation) (bool, state) {
		switch op.verb {
		case "send":
			return true, state{s.value, s.pending + 1}
		case "increment":
			ok, before := catchUp(s, op.reply-1)
			return ok, state{op.reply, before.pending}
		case "read":
			return catchUp(s, op.reply)
		}
		return false, s
	}, history
}

// register is written by compare-and-set, where the reply is the replaced value. Values are unique, so a swap of
// unknown outcome took effect if its value was seen, and can be left out otherwise.
func register(history []operation) (step, []operation) {
	unknown := map[int64]operation{}
	var applied []operation
	for _, op := range history {
		if op.isUnknown() {
			unknown[op.argument] = op
		} else {
			applied = append(applied, op)
		}
	}
	for i := 0; i < len(applied); i++ {
		if seen, ok := unknown[applied[i].reply]; ok {
			delete(unknown, seen.argument)
			applied = append(applied, seen)
		}
	}
	return func(s state, op operation) (bool, state) {
		if op.verb == "swap" {
			return op.reply == s.value, state{value: op.argument}
		}
		return op.verb == "read" && op.reply == s.value, s
	}, applied
}
