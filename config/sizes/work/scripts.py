"""Scripts that read or change much at once."""

from ..case import Work
from ..data import KEY, Data

MOVE = """local t = redis.call(ARGV[1], KEYS[1], 0, -1)
redis.call('del', KEYS[1])
for _, job in ipairs(t) do redis.call('rpush', KEYS[2], job) end
return #t"""
READ = "return redis.call('lrange', KEYS[1], 0, -1)"
DRAIN = "local t = redis.call('lrange', KEYS[1], 0, -1) redis.call('del', KEYS[1]) return t"
WRITE = "for i = 1, tonumber(ARGV[1]) do redis.call('hset', KEYS[1], i, ARGV[2]) end return redis.call('hlen', KEYS[1])"
STORE = "redis.call('set', KEYS[1], ARGV[1]) return redis.call('get', KEYS[1])"


def move(data: Data) -> Work:
    request = ["EVAL", MOVE, 2, KEY, "ready", "zrange" if data.type == "zset" else "lrange"]
    return Work(f"a script moves {data}", lambda target: target.call("EVAL", request), data)


def read(data: Data) -> Work:
    return Work(f"a script returns {data}", lambda target: target.call("EVAL", ["EVAL", READ, 1, KEY]), data)


def drain(data: Data) -> Work:
    return Work(f"a script drains {data}", lambda target: target.call("EVAL", ["EVAL", DRAIN, 1, KEY]), data)


def write(data: Data) -> Work:
    """Declares no growth: a script that has written may exceed maxmemory."""
    return Work(
        f"a script writes {data}",
        lambda target: target.call("EVAL", ["EVAL", WRITE, 1, KEY, data.count, next(data.values())]),
    )


def store(data: Data) -> Work:
    return Work(
        f"a script stores and returns {data}",
        lambda target: target.call("EVAL", ["EVAL", STORE, 1, KEY, next(data.values())]),
        growth=data.stored_bytes,
    )
