"""The commands that `fuzz` draws: a method for each family.

To add a command, write its requests into the list of its family, right ones more often than wrong ones. A new family
is a method of its own, and a name in USUAL. Where a reply has no order, or tells of time, `comparable` in `fuzz` has to
know. A family returns one request, or `Several`.
"""
import random

import lua_text

USUAL = ("string", "generic", "hash", "set", "list", "sortedset", "lexical", "stream", "sort", "dump", "script", "bits",
         "hll", "geo", "acl", "admin", "transaction", "blocking", "scan", "function", "expiry")

TTL_STEP = 1000  # seconds: all times from now on are multiples of it


def words(*all_of):
    return [w if isinstance(w, bytes) else str(w).encode() for w in all_of]


class Several(list):
    """Requests between which no others come."""


class Commands:
    """Draws commands. Few keys, so that they meet; few elements, so that they are there."""

    def __init__(self, seed, families):
        self.r = random.Random(seed)
        self.families = [getattr(self, f) for f in families]
        self.payloads = []
        self.scripts = lua_text.Scripts(self.r, self.called)

    def pick(self, *choices):
        return self.r.choice(choices)

    def key(self):
        return b"k%d" % self.r.randrange(12)

    def element(self):
        r = self.r.random()
        if r < 0.45:
            return b"e%d" % self.r.randrange(30)
        if r < 0.75:
            return str(self.r.choice([self.r.randrange(-20, 40), self.r.randrange(-10**5, 10**5),
                                      self.r.randrange(-2**63, 2**63)])).encode()
        if r < 0.9:
            return bytes(self.r.randrange(256) for _ in range(self.r.randrange(0, 9)))
        return b"x" * self.r.choice([63, 64, 65, 130, 300, 5000]) + b"%d" % self.r.randrange(4)

    def elements(self, most=6):
        return [self.element() for _ in range(self.r.randrange(1, most))]

    def index(self):
        return self.pick(0, 1, 2, 5, -1, -2, -7, 100, -100, self.r.randrange(-9, 9), 2**62, b"x")

    def count(self):
        return self.pick(0, 1, 2, 3, 10, 1000, -1, -3, b"no")

    def score(self):
        return self.pick(0, 1, -1, 2, 3, 1.5, -2.25, b"inf", b"-inf", b"+inf", 1e20, b"1e-5", 3, 4, 5, b"nan", b"a",
                         0.1, self.r.randrange(-9, 9), 12345678901234567)

    def weight(self):
        """Not below 0 or 0: whether a score of -0 becomes 0 depends on how large the set was on the way there."""
        return self.pick(1, 2, 0.5, b"inf", b"a", b"nan")

    def bound(self):
        return self.pick(b"-inf", b"+inf", b"(1", b"(2.5", 0, 1, 2, 3, b"(0", -5, b"x", b"(")

    def lex(self):
        return self.pick(b"-", b"+", b"[e1", b"(e1", b"[e2", b"(e3", b"[", b"(", b"e", b"[5")

    def string(self):
        k, e = self.key(), self.element()
        return self.pick(
            words("SET", k, e), words("GET", k), words("APPEND", k, e), words("STRLEN", k), words("GETSET", k, e),
            words("INCRBY", k, self.index()), words("SETRANGE", k, self.r.randrange(20), e), words("SETNX", k, e),
            words("GETRANGE", k, self.index(), self.index()), words("MGET", k, self.key()),
            words("INCRBYFLOAT", k, 1.5), words("MSET", k, e, self.key(), e), words("GETDEL", k),
            words("SET", k, e, "XX", "GET"),
            words("LCS", k, self.key(),
                  *self.pick([], ["LEN"], ["IDX"], ["IDX", "WITHMATCHLEN"], ["IDX", "MINMATCHLEN", 2], ["no"])))

    def generic(self):
        k, o = self.key(), self.key()
        return self.pick(
            words("DEL", k), words("EXISTS", k, o), words("TYPE", k), words("RENAME", k, o), words("RENAMENX", k, o),
            words("COPY", k, o), words("COPY", k, o, "REPLACE"), words("OBJECT", "ENCODING", k), words("PERSIST", k),
            words("EXPIREAT", k, 4102444800), words("EXPIRETIME", k), words("DBSIZE"), words("MOVE", k, 3),
            words("UNLINK", k), words("TOUCH", k, o))

    def hash(self):
        k, f = self.key(), self.element()
        pairs = [w for _ in range(self.r.randrange(1, 5)) for w in (self.element(), self.element())]
        return self.pick(
            words("HSET", k, *pairs), words("HSET", k, *pairs), words("HSET", k, *pairs), words("HGET", k, f),
            words("HDEL", k, *self.elements()), words("HGETALL", k), words("HLEN", k), words("HKEYS", k),
            words("HVALS", k), words("HEXISTS", k, f), words("HSTRLEN", k, f), words("HMGET", k, *self.elements()),
            words("HSETNX", k, f, f), words("HINCRBY", k, f, self.index()),
            words("HINCRBYFLOAT", k, f, self.pick(1, 0.5, -3, b"x", b"1e3")), words("HMSET", k, *pairs),
            words("HRANDFIELD", k, 1000), words("HRANDFIELD", k, 1000, "WITHVALUES"), words("HSET", k, f),
            words("HMSET", k, f, f, f))

    def ending(self):
        """A time far ahead, one that is over, and what is none; mostly the first."""
        seconds = self.pick(4102444800, 4102444801, 4102444860)
        unit, time = self.pick(("EXAT", seconds), ("PXAT", seconds * 1000 + self.r.randrange(3)))
        return [unit, time if self.r.random() < 0.9 else self.pick(0, 1, -1, 2**46, 2**62, b"x")]

    def set(self):
        k, o, e = self.key(), self.key(), self.element()
        return self.pick(
            words("SADD", k, *self.elements()), words("SADD", k, *self.elements()),
            words("SADD", k, *range(self.r.randrange(9))), words("SADD", k, e), words("SREM", k, *self.elements()),
            words("SMEMBERS", k), words("SCARD", k), words("SISMEMBER", k, e), words("SMISMEMBER", k, *self.elements()),
            words("SMOVE", k, o, e), words("SINTER", k, o), words("SUNION", k, o), words("SDIFF", k, o, self.key()),
            words("SINTERSTORE", self.key(), k, o), words("SUNIONSTORE", self.key(), k, o),
            words("SDIFFSTORE", self.key(), k, o), words("SINTERCARD", self.count(), k, o), words("SPOP", k, 10000),
            words("SINTERCARD", 2, k, o, "LIMIT", self.count()), words("SRANDMEMBER", k, 10000), words("SPOP", k, 0))

    def list(self):
        """LSET gets no huge index: Redis 7.4 cuts it to 32 bits, and overwrites the wrong element."""
        k, o, e = self.key(), self.key(), self.element()
        side = self.pick("LEFT", "RIGHT", "left", "up")
        return self.pick(
            words("RPUSH", k, *self.elements(12)), words("LPUSH", k, *self.elements(12)), words("RPUSHX", k, e),
            words("LPUSHX", k, e), words("LPOP", k), words("RPOP", k), words("LPOP", k, self.count()),
            words("RPOP", k, self.count()), words("LLEN", k), words("LRANGE", k, self.index(), self.index()),
            words("LINDEX", k, self.index()), words("LSET", k, self.count(), e),
            words("LINSERT", k, self.pick("BEFORE", "AFTER", "IN"), e, self.element()),
            words("LREM", k, self.count(), e), words("LTRIM", k, self.index(), self.index()), words("LPOS", k, e),
            words("LPOS", k, e, "RANK", self.index(), "COUNT", 0), words("LPOS", k, e, "MAXLEN", self.count()),
            words("RPOPLPUSH", k, o), words("LMOVE", k, o, side, "RIGHT"), words("LMPOP", 2, k, o, side),
            words("LMPOP", 2, k, o, "RIGHT", "COUNT", self.count()), words("LRANGE", k, 0, -1),
            words("RPUSH", k, *self.elements(60)))

    def sortedset(self):
        k, o, e = self.key(), self.key(), self.element()
        pairs = [w for _ in range(self.r.randrange(1, 6)) for w in (self.score(), self.element())]
        good = [w for _ in range(self.r.randrange(1, 12))
                for w in (self.r.randrange(-9, 9) / self.pick(1, 2, 10), self.element())]
        limit = self.pick([], [], ["LIMIT", self.index(), self.count()])
        scores = self.pick([], ["WITHSCORES"])
        options = self.pick([], ["NX"], ["XX"], ["GT"], ["LT"], ["CH"], ["XX", "GT", "CH"], ["NX", "XX"])
        end = self.pick("MIN", "MAX")
        return self.pick(
            words("ZADD", k, *good), words("ZADD", k, *good), words("ZADD", k, *options, *good),
            words("ZADD", k, *pairs), words("ZADD", k, *options, "INCR", self.score(), e),
            words("ZINCRBY", k, self.score(), e), words("ZREM", k, *self.elements()), words("ZCARD", k),
            words("ZSCORE", k, e), words("ZMSCORE", k, *self.elements()), words("ZRANK", k, e), words("ZREVRANK", k, e),
            words("ZRANGE", k, self.index(), self.index(), *scores),
            words("ZREVRANGE", k, self.index(), self.index(), *scores),
            words("ZRANGEBYSCORE", k, self.bound(), self.bound(), *scores, *limit),
            words("ZRANGE", k, 0, -1, "WITHSCORES"),
            words("ZREVRANGEBYSCORE", k, self.bound(), self.bound(), *scores, *limit),
            words("ZCOUNT", k, self.bound(), self.bound()),
            words("ZRANGE", k, self.bound(), self.bound(), "BYSCORE", *self.pick([], ["REV"]), *limit, *scores),
            words("ZREMRANGEBYRANK", k, self.index(), self.index()),
            words("ZREMRANGEBYSCORE", k, self.bound(), self.bound()), words("ZPOPMIN", k, self.count()),
            words("ZPOPMAX", k), words("ZMPOP", 2, k, o, end, "COUNT", self.pick(1, 3, 0)),
            words("ZUNION", 2, k, o, "WITHSCORES"), words("ZINTER", 2, k, o, "WITHSCORES"),
            words("ZDIFF", 2, k, o, "WITHSCORES"),
            words("ZUNIONSTORE", self.key(), 2, k, o, "WEIGHTS", self.weight(), 2, "AGGREGATE",
                  self.pick("SUM", "MIN", "MAX")),
            words("ZINTERSTORE", self.key(), 2, k, o, "AGGREGATE", self.pick("SUM", "MIN", "MAX")),
            words("ZDIFFSTORE", self.key(), 2, k, o), words("ZINTERCARD", 2, k, o),
            words("ZRANGESTORE", o, k, self.index(), self.index()), words("ZRANDMEMBER", k, 10000),
            words("ZRANGESTORE", o, k, self.bound(), self.bound(), "BYSCORE", *limit))

    def lexical(self):
        """Ranges by member mean something only where all scores are the same."""
        k = b"lex%d" % self.r.randrange(3)
        return self.pick(
            words("ZADD", k, *[w for _ in range(5) for w in (0, self.element())]),
            words("ZRANGEBYLEX", k, self.lex(), self.lex()),
            words("ZREVRANGEBYLEX", k, self.lex(), self.lex(), "LIMIT", self.index(), self.count()),
            words("ZLEXCOUNT", k, self.lex(), self.lex()), words("ZREMRANGEBYLEX", k, self.lex(), self.lex()),
            words("ZRANGE", k, self.lex(), self.lex(), "BYLEX", "REV"))

    def id(self):
        return self.pick(b"%d-%d" % (self.r.randrange(60), self.r.randrange(4)), b"%d" % self.r.randrange(60), b"0",
                         b"0-0")

    def edge(self):
        return self.pick(b"-", b"+", self.id(), self.id(), self.id(), b"(" + self.id(), b"(", b"(-", b"x", b"1-x",
                         b"99999999999999999999")

    def trimming(self):
        sign = self.pick([], ["="], ["~"], ["~"])
        limit = ["LIMIT", self.pick(0, 1, 5, 150, -1)] if self.r.random() < 0.2 else []
        return self.pick(["MAXLEN", *sign, self.pick(0, 1, 10, 50, 150, 150, 400, -1, b"x"), *limit],
                         ["MINID", *sign, self.pick(self.id(), b"%d" % (self.stream_time - self.r.randrange(400))),
                          *limit])

    stream_time = 0

    def stream(self):
        """Ids are explicit, since the servers' clocks differ; mostly they rise. Groups are asked for no times."""
        k, o = self.pick(b"stream", b"stream", self.key()), self.key()
        group, consumer = self.pick(b"g1", b"g2", b"g2", b"none"), self.pick(b"ann", b"bob", b"12")
        strings = self.pick(["f", self.element(), "g", self.element()], [self.element(), self.element()], ["f", 1],
                            ["f", 1, "g"])
        self.stream_time += self.r.randrange(3)
        new = self.pick(b"%d-%d" % (self.stream_time, self.r.randrange(3)), b"%d-*" % self.stream_time,
                        b"%d" % self.stream_time)
        near = b"%d-%d" % (max(0, self.stream_time - self.r.randrange(400)), self.r.randrange(3))
        ids = [self.pick(near, near, self.id()) for _ in range(self.r.randrange(1, 5))]
        count = ["COUNT", self.pick(1, 2, 10, 10, 0, -1, b"x")] if self.r.random() < 0.7 else []
        claim = self.pick([], ["JUSTID"], ["FORCE"], ["RETRYCOUNT", 3], ["LASTID", near], ["FORCE", "JUSTID"],
                          ["TIME", 1000], ["IDLE"])
        if self.r.random() < 0.5:
            return words("XADD", k, *self.pick([], [], [], [], ["NOMKSTREAM"], self.trimming()),
                         self.pick(new, new, new, new, self.id()), *strings)
        return self.pick(
            words("XLEN", k), words("XRANGE", k, self.edge(), self.edge(), *count),
            words("XREVRANGE", k, self.edge(), self.edge(), *count), words("XRANGE", k, "-", "+"),
            words("XREVRANGE", k, "+", near, *count), words("XDEL", k, *ids), words("XDEL", k, *ids),
            words("XTRIM", k, *self.trimming()), words("XREAD", *count, "STREAMS", k, o, near, self.id()),
            words("XINFO", "STREAM", k),
            words("XGROUP", "CREATE", k, group, self.pick("0", "$", near),
                  *self.pick([], ["MKSTREAM"], ["ENTRIESREAD", 3])),
            words("XGROUP", "SETID", k, group, self.pick("0", "$", near, "-"),
                  *self.pick([], ["ENTRIESREAD", self.pick(0, 5, -2)])),
            words("XGROUP", "CREATECONSUMER", k, group, consumer), words("XINFO", "GROUPS", k),
            words("XINFO", "GROUPS", k),
            words(*self.pick(["XGROUP", "DELCONSUMER", k, group, consumer], ["XGROUP", "DESTROY", k, group],
                             ["XLEN", o])),
            words("XREADGROUP", "GROUP", group, consumer, *count, *self.pick([], [], ["NOACK"]), "STREAMS", k,
                  self.pick(">", ">", ">", "0", near)), words("XACK", k, group, *ids), words("XPENDING", k, group),
            words("XPENDING", k, group, self.edge(), self.edge(), self.count()),
            words("XPENDING", k, group, "-", "+", 1000, consumer), words("XCLAIM", k, group, consumer, 0, *ids, *claim),
            words("XAUTOCLAIM", k, group, consumer, 0, self.edge(), *count, *self.pick([], ["JUSTID"])),
            # A known difference: Redis 7.4 refuses an ID below max-deleted-entry-id, so none is drawn.
            words("XSETID", k, b"%d-9" % self.stream_time), words("COPY", k, o, "REPLACE"),
            words("XSETID", k, b"%d-9" % self.stream_time,
                  *self.pick(["ENTRIESADDED", 9999], ["MAXDELETEDID", near])))

    def sort(self):
        """Not BY anything with ALPHA, where equal weights leave the order open, and no set without an order."""
        k, o = b"n%d" % self.r.randrange(6), b"n%d" % self.r.randrange(6)
        numbers = [self.pick(self.r.randrange(-9, 99), self.r.randrange(12), 1.5, 2.25)
                   for _ in range(self.r.randrange(1, 9))]
        options = [w for option in self.r.sample([
            ["ASC"], ["DESC"], ["LIMIT", self.index(), self.count()],
            ["LIMIT", self.r.randrange(4), self.r.randrange(9)], ["GET", "#"], ["GET", "w_*"], ["GET", "h_*->f"],
            ["STORE", o], ["STORE", o], ["GET", "none"]], self.r.randrange(4)) for w in option]
        order = self.pick([], [], ["ALPHA"], ["BY", "w_*"], ["BY", "h_*->f"])
        return self.pick(
            words("RPUSH", k, *numbers), words("ZADD", k, *[w for n in numbers for w in (n, n)]),
            words("SADD", b"m", *numbers), words("SORT", k, *order, *options), words("SORT", k, *order, *options),
            words("SORT", b"m", *order, *options), words("SORT", k, "BY", "nosort", *options),
            words("SORT_RO", k, *order, *options), words("SORT", k, "STORE", o),
            words("SET", b"w_%d" % self.r.randrange(12), self.pick(*range(20), *range(20), b"x")), words("DEL", k),
            words("HSET", b"h_%d" % self.r.randrange(12), "f", self.r.randrange(30)),
            words("DEL", b"w_%d" % self.r.randrange(12)), words("LTRIM", k, 0, 20), words("LRANGE", k, 0, -1))

    def dump(self):
        """Values that either server has dumped before this batch go to both."""
        k = self.key()
        payload = self.pick(*self.payloads) if self.payloads else b"none"
        at = self.r.randrange(len(payload))
        damaged = payload[:at] + bytes([payload[at] ^ 1 << self.r.randrange(8)]) + payload[at + 1:]
        return self.pick(
            words("RESTORE", k, 0, payload, "REPLACE"), words("RESTORE", k, 0, payload, "REPLACE"),
            words("RESTORE", k, 0, payload), words("RESTORE", k, 4102444800000, payload, "ABSTTL", "REPLACE"),
            words("RESTORE", k, 1, payload, "ABSTTL", "REPLACE"), words("RESTORE", k, 0, damaged, "REPLACE"),
            words("RESTORE", k, self.index(), payload[:at], "REPLACE"), words("DEL", k))

    def unencoded(self):
        """A generic command for a script, in whose reply `fuzz` could not recognize the name of an encoding."""
        command = self.generic()
        return words("TYPE", command[2]) if command[0] == b"OBJECT" else command

    def called(self):
        """What a script calls. The order of hashes is open, so no script tells it."""
        command = self.pick(self.string, self.unencoded, self.hash, self.list)()
        return words("HLEN", command[1]) if command[0] in (b"HKEYS", b"HVALS", b"HGETALL", b"HRANDFIELD") else command

    def script(self):
        return words("EVAL", self.scripts.draw(), self.pick(0, 0, 0, 1), self.key())

    def bit(self):
        return self.pick(self.r.randrange(9), self.r.randrange(300), self.r.randrange(300), self.r.randrange(70_000),
                         -1, b"no", 2**32, 2**62)

    def field(self):
        return self.pick(b"u%d" % self.r.randrange(1, 64), b"i%d" % self.r.randrange(1, 65), b"u8", b"i8", b"u64",
                         b"i0", b"x")

    def fieldsteps(self):
        """Mostly right ones: a single mistake refuses all of them."""
        steps = []
        for _ in range(self.r.randrange(1, 6)):
            kind = self.pick(b"u%d" % self.r.randrange(1, 64), b"i%d" % self.r.randrange(1, 65))
            at = self.r.randrange(200)
            number = self.pick(0, 1, -1, 100, 255, -129, self.r.randrange(-2**63, 2**63), 2**63 - 1, -2**63)
            at = self.pick(at, b"#%d" % (at // 8))
            steps += self.pick(["GET", kind, at], ["SET", kind, at, number], ["INCRBY", kind, at, number],
                               ["INCRBY", kind, at, number], ["OVERFLOW", self.pick("WRAP", "SAT", "FAIL", "sat")])
        return steps

    def bits(self):
        k, o = self.key(), self.key()
        unit = self.pick([], ["BIT"], ["BYTE"], ["bit"], ["no"])
        return self.pick(
            words("SETBIT", k, self.bit(), self.pick(0, 1, 1, 1, 2)), words("SETBIT", k, self.r.randrange(300), 1),
            words("GETBIT", k, self.bit()), words("BITCOUNT", k),
            words("BITCOUNT", k, self.index(), self.index(), *unit), words("BITCOUNT", k, self.index()),
            words("BITPOS", k, self.pick(0, 1, 1, 2)), words("BITPOS", k, self.pick(0, 1), self.index()),
            words("BITPOS", k, self.pick(0, 1), self.index(), self.index(), *unit),
            words("BITOP", self.pick("AND", "OR", "XOR", "NOT", "no"), self.key(), k),
            words("BITOP", "NOT", self.key(), k, o),
            words("BITOP", self.pick("AND", "OR", "XOR"), self.key(), k, o,
                  *[self.key() for _ in range(self.r.randrange(3))]), words("BITFIELD", k, *self.fieldsteps()),
            words("BITFIELD", k, *self.fieldsteps()), words("BITFIELD_RO", k, *self.fieldsteps()),
            words("BITFIELD_RO", k, "GET", self.field(), self.bit()),
            words("BITFIELD", k, "SET", self.field(), self.bit(), self.index()), words("OBJECT", "ENCODING", k))

    def hll(self):
        k, o = (b"hll%d" % self.r.randrange(8) for _ in range(2))
        other = self.pick(o, o, o, self.key())
        return self.pick(
            words("PFADD", k, *self.elements()), words("PFADD", k), words("PFADD", k, *range(self.r.randrange(100))),
            words("PFADD", other, 1),
            words("PFADD", k, *[self.r.randrange(10**6) for _ in range(self.r.randrange(300))]), words("PFCOUNT", k),
            words("PFCOUNT", other), words("PFCOUNT", k, other), words("PFMERGE", k, other), words("PFMERGE", k),
            words("PFMERGE", o, k, self.pick(k, o)), words("PFDEBUG", self.pick("ENCODING", "DECODE", "no"), k),
            words("DEL", k), words("DEL", k), words("GET", k),
            words("PFDEBUG", self.pick("ENCODING", "ENCODING", "ENCODING", "GETREG", "TODENSE"), k),
            words("SET", k, "HYLL"))

    def place(self):
        wide = [self.r.uniform(-180, 180), self.r.uniform(-85, 85)]
        near = [self.r.uniform(10, 11), self.r.uniform(50, 51)]
        return self.pick(near, near, near, wide, wide,
                         self.pick([180, 85.05112878], [-180, -85.05112878], [181, 0], [0, 86], [0, b"x"]))

    def shape(self):
        unit = self.pick("m", "km", "KM", "km", "mi", "ft", "no") if self.r.random() < 0.3 else "km"
        size = (self.pick(0, 1, 10, 50, 100, 500, 3000, 20000, 1.5, -1, b"x") if self.r.random() < 0.3
                else self.r.uniform(0, 300))
        return size, unit

    def geo(self):
        k, o = (b"geo%d" % self.r.randrange(4) for _ in range(2))
        member = self.pick(b"m%d" % self.r.randrange(60), b"none")
        places = [w for _ in range(self.r.randrange(1, 8))
                  for w in self.pick([self.r.uniform(9, 12), self.r.uniform(49, 52)], self.place())
                  + [b"m%d" % self.r.randrange(60)]]
        size, unit = self.shape()
        options = self.pick([], [], ["ASC"], ["DESC"], ["WITHDIST"], ["WITHDIST", "WITHCOORD", "WITHHASH"],
                            ["COUNT", self.count()], ["COUNT", 3, "ANY"], ["COUNT", 5, "DESC", "WITHDIST"], ["ANY"],
                            ["no"])
        plain = self.pick([], ["ASC"], ["COUNT", 4])
        centre = self.pick(["FROMMEMBER", member], ["FROMLONLAT", *self.place()], ["FROMLONLAT", *self.place()])
        form = self.pick(["BYRADIUS", size, unit], ["BYBOX", size, self.r.uniform(0, 500), unit])
        return self.pick(
            words("GEOADD", k, *places), words("GEOADD", k, *places),
            words("GEOADD", k, *self.pick(["NX"], ["XX", "CH"], ["CH"], ["NX", "XX"]), *places),
            words("GEOPOS", k, member, b"m1"),
            words("GEODIST", k, member, b"m%d" % self.r.randrange(60), *self.pick([], [unit])),
            words("GEOHASH", k, member, b"m2"), words("GEOSEARCH", k, *centre, *form, *options),
            words("GEOSEARCH", k, *form, *centre, *options), words("GEOSEARCHSTORE", o, k, *centre, *form, *plain),
            words("GEORADIUS", k, *self.place(), size, unit, *options),
            words("GEORADIUSBYMEMBER", k, member, size, unit, *options),
            words("GEORADIUS_RO", k, *self.place(), size, unit, *options),
            words("GEORADIUSBYMEMBER_RO", k, member, size, unit, *options),
            words("GEOSEARCH", k, *centre, *options, *options, *options),
            words("GEORADIUS", k, *self.place(), size, unit, *plain, "STORE", o),
            words("GEORADIUS", k, *self.place(), size, unit, "STORE", o, *options), words("ZREM", k, member),
            words("DEL", o) if self.r.random() < 0.1 else words("ZCARD", o))

    def rule(self):
        name = self.pick("get", "set", "config", "config|get", "client|kill", "client", "sort", "del", "object",
                         "xinfo|stream", "none", "config|no")
        group = self.pick("read", "write", "fast", "slow", "dangerous", "admin", "string", "keyspace", "set",
                          "connection", "stream", "no")
        keys = self.pick("*", "k*", "k1", "k[0-5]", "h*", "k?", "a b", "")
        return self.pick(
            "on", "off", "nopass", "resetpass", "reset", "clearselectors", "allkeys", "resetkeys", "allchannels",
            "resetchannels", "+@all", "-@all", "~" + keys, "~" + keys, "%R~" + keys, "%W~" + keys, "%RW~" + keys,
            "%rw~k2", "%x~k", "&" + keys, "&c*", "+" + name, "+" + name, "-" + name, "+@" + group, "+@" + group,
            "-@" + group, "+select|0", "+debug|object", "+select|", "-select|0", ">p%d" % self.r.randrange(3),
            "<p%d" % self.r.randrange(3), "#" + "0a" * 32, "!" + "0a" * 32, "#0a", "(+@read ~k*)", "(%W~k* +@all)",
            "(~k1", "+get)", "()", "no", "(no)", "sanitize-payload", "skip-sanitize-payload")

    def acl(self):
        """Every command of the other families, as users who may do little would run it."""
        user = b"u%d" % self.r.randrange(5)
        command = self.pick(self.string, self.generic, self.hash, self.set, self.list, self.sortedset, self.lexical,
                            self.stream, self.sort, self.bits, self.hll, self.geo, self.script)()
        other = self.pick(["PUBLISH", "c1", "x"], ["SUBSCRIBE", "c1", "k1"], ["PSUBSCRIBE", "c*"],
                          ["SELECT", self.pick(0, 1)], ["CONFIG", "GET", "x"], ["CLIENT", "ID"], ["INFO"],
                          ["AUTH", "x"], ["DEBUG", "OBJECT", "k1"], ["MEMORY", "USAGE", "k1"], ["GET"], ["none"],
                          ["OBJECT"])
        return self.pick(
            words("ACL", "SETUSER", user, *[self.rule() for _ in range(self.r.randrange(4))]),
            words("ACL", "SETUSER", user, self.rule()), words("ACL", "GETUSER", user), words("ACL", "LIST"),
            words("ACL", "DRYRUN", user, *command), words("ACL", "DRYRUN", user, *command),
            words("ACL", "DRYRUN", user, *command), words("ACL", "DRYRUN", user, *command),
            words("ACL", "DRYRUN", user, *other), words("ACL", "USERS"),
            words("ACL", "CAT", self.pick("read", "write", "string", "slow", "no")),
            words("ACL", "DELUSER", user) if self.r.random() < 0.1 else command)

    def admin(self):
        """What commands do to keys, and which words of CLIENT TRACKING go together.

        In RESP2 no news comes to this connection."""
        other = self.pick(self.string, self.generic, self.hash, self.list, self.sortedset, self.set)()
        options = [w for option in self.r.sample([
            ["BCAST"], ["OPTIN"], ["OPTOUT"], ["NOLOOP"], ["PREFIX", self.pick("a", "ab", "b", "")],
            ["PREFIX", self.pick("c", "abc")], ["REDIRECT", self.pick(0, 10**9, "x")], ["no"]],
            self.pick(0, 1, 1, 2, 3)) for w in option]
        return self.pick(
            words("COMMAND", "GETKEYSANDFLAGS", *other), words("COMMAND", "GETKEYS", *other), other, other,
            words("CLIENT", "TRACKING", self.pick("ON", "ON", "ON", "OFF", "no"), *options),
            words("CLIENT", "TRACKING", "OFF"), words("CLIENT", "CACHING", self.pick("YES", "NO", "x")),
            words("CLIENT", "TRACKINGINFO"), words("CLIENT", "GETREDIR"), words("SPUBLISH", "c", "m"),
            words("PUBSUB", self.pick("SHARDNUMSUB", "SHARDCHANNELS", "NUMSUB"), "c"),
            words("LATENCY", self.pick("HISTORY", "RESET", "GRAPH"), "none"),
            words("CLIENT", "NO-EVICT", self.pick("on", "off", "x")),
            words("CONFIG", "GET",
                  self.pick("tracking-table-max-keys", "latency-tracking-info-percentiles", "lazyfree-lazy-user-del")))

    def transaction(self):
        """Each one ends, so that what the other families draw is run at once."""
        def some(most):
            return [self.pick(self.string, self.generic, self.hash, self.set, self.list, self.sortedset, self.blocking,
                              self.expiry)() for _ in range(self.r.randrange(most))]

        watch = words("WATCH", *[self.key() for _ in range(self.r.randrange(1, 5))])
        before = self.pick([], [watch], [watch, *some(4)], [watch, *some(4)], [watch, *some(3), words("UNWATCH")],
                           [words(self.pick("EXEC", "DISCARD"))])
        odd = self.pick(*[[]] * 12, [words("MULTI")], [watch], [words("none")], [words("GET")], [words("UNWATCH")])
        return Several([*before, words("MULTI"), *some(4), *odd, *some(3), words(self.pick(*["EXEC"] * 9, "DISCARD"))])

    def blocking(self):
        """Nobody else writes, so a request finds its data at once or waits until its short time is over."""
        k, o = self.key(), self.key()
        seconds = self.pick(*[0.002] * 9, -1, b"x")
        millis = self.pick(*[1] * 9, -1, b"x")
        side, end = self.pick("LEFT", "RIGHT", "right", "up"), self.pick("MIN", "MAX")
        count = self.pick([], ["COUNT", self.count()])
        return self.pick(
            words("RPUSH", k, *self.elements()), words("ZADD", k, 1, self.element(), 2, self.element()),
            words("BLPOP", k, o, seconds), words("BRPOP", k, seconds), words("BRPOPLPUSH", k, o, seconds),
            words("BLMOVE", k, o, side, "LEFT", seconds), words("BLMPOP", seconds, 2, k, o, side, *count),
            words("BZPOPMIN", k, o, seconds), words("BZPOPMAX", k, seconds),
            words("BZMPOP", seconds, self.pick(2, 2, 0, 3), k, o, end, *count),
            words("XREAD", "COUNT", 2, "BLOCK", millis, "STREAMS", b"stream", self.pick("$", self.id())),
            words("XREADGROUP", "GROUP", "g2", "ann", "COUNT", 2, "BLOCK", millis, "STREAMS", b"stream", ">"),
            words("WAIT", 0, millis))

    def scan(self):
        """The first step of an iteration: `fuzz` goes on to its end."""
        options = [w for option in self.r.sample([
            ["MATCH", self.pick("*", "k*", "e1*", "?[0-5]", "*1", "[^e]*", "\\k1", "")],
            ["COUNT", self.pick(1, 2, 3, 10, 1000, 0, -1, b"x")],
            self.pick(["TYPE", self.pick("string", "HASH", "zset", "stream", "none")], ["COUNT", 5], ["MATCH"])],
            self.r.randrange(4)) for w in option]
        cursor = self.pick(*[0] * 19, b"x")
        name = self.pick("SCAN", "HSCAN", "SSCAN", "ZSCAN")
        return words(name, *([] if name == "SCAN" else [self.key()]), cursor, *options)

    def library(self):
        """Its functions run the command that they are given. Some have a name that other libraries want, too."""
        name = self.r.randrange(3)
        flags = self.pick("", "", "'no-writes'", "'allow-oom', 'no-cluster'", "'none'")
        head = self.pick(*["#!lua name=lib%d" % name] * 9, "#!lua", "#!none name=lib", "", "#!lua name=a-b")
        return "\n".join([head, *self.r.sample([
            f"redis.register_function{{function_name='call{name}', flags={{{flags}}},"
            " callback=function(keys, args) return redis.call(unpack(args)) end}",
            f"redis.register_function('try{name}', function(keys, args) return redis.pcall(unpack(args)) end)",
            self.pick("redis.register_function('keys', function(keys) return keys end)", "local a = 1", "local b = 2",
                      self.pick("redis.call('PING')", "x = 1", "local = ", "redis.register_function('f')"))],
            self.pick(1, 2, 3, 3))])

    def function(self):
        name = self.pick("call%d" % self.r.randrange(3), "try%d" % self.r.randrange(3), "keys")
        command = self.pick(self.string, self.unencoded, self.list)()
        call = words(self.pick("FCALL", "FCALL", "FCALL_RO"), name, self.pick(*[1] * 9, -1, 99), self.key(), *command)
        return self.pick(
            call, call, call, call, call, words("FUNCTION", "LOAD", "REPLACE", self.library()),
            words("FUNCTION", "LOAD", self.library()), words("FUNCTION", "STATS"),
            words("FUNCTION", "LIST", *self.pick([], ["WITHCODE"], ["LIBRARYNAME", "lib[01]"], ["no"])),
            words("FUNCTION", *self.pick(*[["DELETE", "lib%d" % self.r.randrange(9)]] * 5, ["FLUSH"], ["KILL"])))

    spans = 0

    def span(self):
        """Seconds, far ahead or over. No two far ones are close, so GT and LT do not depend on the servers' clocks."""
        self.spans += 1
        far = self.r.randrange(1, 9) * 10**9 + self.spans * TTL_STEP
        return far if self.r.random() < 0.9 else self.pick(0, -TTL_STEP, 2**63 // 1000)

    def expiry(self):
        """Times from now on have keys of their own: nobody asks those for their very instant."""
        k, t, e = self.key(), b"t%d" % self.r.randrange(4), self.element()
        condition = self.pick([], [], ["NX"], ["XX"], ["GT"], ["LT"], ["XX", "gt"], ["NX", "GT"], ["no"])
        unit, time = self.ending()
        span = self.span()
        return self.pick(
            words("SET", t, e, *self.pick([], ["KEEPTTL"], ["EX", span], ["PX", span * 1000])),
            words("SETEX", t, span, e), words("PSETEX", t, span * 1000, e), words("EXPIRE", t, span, *condition),
            words("PEXPIRE", t, span * 1000, *condition), words("TTL", t), words("PTTL", t),
            words("GETEX", t, *self.pick([], ["PERSIST"], ["EX", span], ["PX", span * 1000], ["EX", span, "PERSIST"])),
            words("EXPIREAT" if unit == "EXAT" else "PEXPIREAT", k, time, *condition), words("PEXPIRETIME", k),
            words("GETEX", k, *self.pick(["PERSIST"], [unit, time], [unit])),
            words("SWAPDB", self.pick(0, 3, 3), self.pick(3, 4, 4, 16, -1, b"x")))

    def malformed(self):
        """Bytes for a connection of their own: requests that change nothing, one of them damaged."""
        number = self.pick(b"", b"-1", b"-2", b"0", b"1", b"3", b"x", b"+2", b"02", b" 2", b"2 ", b"1.5", b"2147483648",
                           b"9" * 20, b"536870913")
        whole = b"*2\r\n$4\r\nECHO\r\n$2\r\nhi\r\n"
        damaged = self.pick(
            b"*" + number + whole[2:], whole.replace(b"$2", b"$" + number), whole.replace(b"$4", b"$" + number),
            whole.replace(b"$2", self.pick(b":2", b"+hi", b"*1", b"\xff", b"")), whole[:self.r.randrange(len(whole))],
            b"ECHO " + bytes(self.r.choices(b"a \t\"'\\x41n", k=self.r.randrange(9))) + self.pick(b"\r\n", b"\n"))
        return self.pick(b"", whole, b"\r\n") + damaged + self.pick(b"", whole, b"PING\r\n")

    def next(self):
        drawn = self.r.choice(self.families)()
        return drawn if isinstance(drawn, Several) else [drawn]
