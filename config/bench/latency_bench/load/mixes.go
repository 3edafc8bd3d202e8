package main

import (
	"math/rand"
	"strconv"
	"strings"
)

const (
	keyCount    = 20000
	rateLimiter = "local n=redis.call('incr',KEYS[1]) if n==1 then redis.call('expire',KEYS[1],10) end return n"
)

var mixes = map[string]func(*rand.Rand) []string{"app": app, "unseen": unseen}

// app is a cache with sessions, a queue, a leaderboard and a rate limiter in Lua.
func app(random *rand.Rand) []string {
	id, value := strconv.Itoa(random.Intn(keyCount)), strings.Repeat("v", 50+random.Intn(400))
	switch random.Intn(10) {
	case 0:
		return []string{"SET", "k" + id, value, "EX", "30"}
	case 1:
		return []string{"HSET", "h" + id, "seen", id}
	case 2:
		return []string{"HGET", "h" + id, "seen"}
	case 3:
		return []string{"LPUSH", "queue", value}
	case 4:
		return []string{"RPOP", "queue"}
	case 5:
		return []string{"ZINCRBY", "board", "1", id}
	case 6:
		return []string{"EVAL", rateLimiter, "1", "r" + id}
	default:
		return []string{"GET", "k" + id}
	}
}

// unseen has only commands that neither the JIT warm-up nor the AOT training sends. Keep it that way.
func unseen(random *rand.Rand) []string {
	id, group := strconv.Itoa(random.Intn(keyCount)), strconv.Itoa(random.Intn(1000))
	switch random.Intn(10) {
	case 0:
		return []string{"SETBIT", "b" + group, id, "1"}
	case 1:
		return []string{"BITCOUNT", "b" + group}
	case 2:
		return []string{"PFADD", "p" + group, id}
	case 3:
		return []string{"GEOADD", "g" + group, "13." + id[:1], "52." + id, id[:1]}
	case 4:
		return []string{"GEOPOS", "g" + group, id[:1]}
	case 5:
		return []string{"SETRANGE", "s" + id, group, "text"}
	case 6:
		return []string{"GETRANGE", "s" + id, "0", "99"}
	case 7:
		return []string{"HINCRBYFLOAT", "f" + id, "sum", "0." + group}
	case 8:
		return []string{"HRANDFIELD", "f" + id, "2", "WITHVALUES"}
	default:
		return []string{"BITFIELD", "c" + group, "INCRBY", "u16", "#" + id[:1], "1"}
	}
}
