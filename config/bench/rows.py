"""What `throughput` can measure: commands over many keys, or over one large collection."""
import typing

from servers import RANDOM

MILLION = 1_000_000
LISTS = 10_000  # of 100 elements each
STREAMS = 100_000  # of which each takes 4 KiB of a redis-server from its first entry on
MOST_BYTES = 1 << 29  # of data that a server is filled with: large values get fewer keys
VALUE = "<value>"

SCRIPT = """local count = redis.call('INCR', KEYS[1])
if count % 2 == 0 then redis.call('SET', KEYS[2], ARGV[1]) end
return redis.call('GET', KEYS[2])"""


class Row(typing.NamedTuple):
    """A command, and the one that puts into the server what it will find: for each of so many numbers."""
    text: str
    command: tuple
    filling: tuple
    count: int = MILLION
    has_replica: bool = False


def numbered(prefix):
    return f"{prefix}:{RANDOM}"


def changes(text, *command, count=MILLION):
    """A command that also does its own filling."""
    return Row(text, command, command, count)


SET = ("SET", numbered("key"), VALUE)

ROWS = {
    "get": Row("GET", ("GET", numbered("key")), SET),
    "set": Row("SET", SET, SET),
    "set-replica": Row("SET, with a replica", SET, SET, has_replica=True),
    "mset": Row("MSET of 10 keys", ("MSET", *SET[1:] * 10), SET),
    "eval": Row("EVAL: INCR, GET, half a SET", ("EVAL", SCRIPT, "2", numbered("counter"), *SET[1:]), SET),
    "incr": changes("INCR", "INCR", numbered("counter")),
    "lpush": changes("LPUSH", "LPUSH", numbered("list"), VALUE),
    "lpush-one": changes("LPUSH, one list", "LPUSH", "list", VALUE),
    "lrange": Row("LRANGE of 100 elements", ("LRANGE", numbered("list"), "0", "99"),
                  ("RPUSH", numbered("list"), *[VALUE] * 100), LISTS),
    "hset": changes("HSET", "HSET", numbered("hash"), numbered("field"), VALUE),
    "hset-one": changes("HSET, one hash", "HSET", "hash", numbered("field"), VALUE),
    "sadd": changes("SADD", "SADD", numbered("set"), numbered("member")),
    "sadd-one": changes("SADD, one set", "SADD", "set", numbered("member")),
    "zadd": changes("ZADD", "ZADD", numbered("zset"), RANDOM, numbered("member")),
    "zadd-one": changes("ZADD, one sorted set", "ZADD", "zset", RANDOM, numbered("member")),
    "xadd": changes("XADD", "XADD", numbered("stream"), "*", "field", VALUE, count=STREAMS),
}

HEADLINES = ("get", "set")


class Point(typing.NamedTuple):
    """One line of the table."""
    row: Row
    clients: int
    value: int
    pipeline: int
    rounds: int


def usual_points(rounds):
    """Without options: all rows at two pipelines; for GET and SET one thing after the other is also varied."""
    points = []
    for name, row in ROWS.items():
        most = rounds or (9 if name in HEADLINES else 3)
        points += [Point(row, 50, 64, pipeline, most) for pipeline in (1, 16)]
        if name in HEADLINES:
            points.append(Point(row, 50, 64, 64, rounds or 3))
            points += [Point(row, clients, 64, 1, rounds or 3) for clients in (1, 500)]
    # Other values are other data.
    for value in (16, 1024, 65536):
        points += [Point(ROWS[name], 50, value, 1, rounds or 3) for name in HEADLINES]
    return points


def chosen_points(names, clients, values, pipelines, rounds):
    """Everything with everything."""
    return [
        Point(ROWS[name], some, value, pipeline, rounds or (9 if name in HEADLINES else 3))
        for value in values for name in names for some in clients for pipeline in pipelines]
