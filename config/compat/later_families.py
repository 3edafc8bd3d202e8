"""The families of `fuzz` for what Redis has added since 7.0. families.py describes how to add one."""
import families
from families import Several, words

USUAL = (*families.USUAL, "options", "encodings", "fieldtimes")

Request = list[bytes]
Arguments = list[object]


class Commands(families.Commands):
    def options(self) -> Request:
        """The options that Redis 7.2 and 7.4 have added to older commands, and their text for any double."""
        key = self.key()
        score = self.pick(self.r.uniform(-1, 1) * 10.0 ** self.r.randrange(-320, 308),
                          round(self.r.random(), self.r.randrange(18)) * 10 ** self.r.randrange(-9, 26))
        return self.pick(
            words("ZADD", key, score, self.element()), words("ZINCRBY", "scores", score, self.r.randrange(200)),
            words(self.pick("ZRANK", "ZREVRANK"), key, self.element(), self.pick("WITHSCORE", "withscore", "no")),
            words(self.pick("HSCAN", "HSCAN", "SSCAN", "ZSCAN"), key, 0, "NOVALUES", *self.pick([], ["MATCH", "e*"])),
            words("XREAD", *self.pick([], ["COUNT", 2]), "STREAMS", self.pick("stream", key), "+"),
            words("WAITAOF", self.pick(0, 0, 1, 2, "x"), 0, self.pick(1, 1, -1)),
            words("CLIENT", "NO-TOUCH", self.pick("on", "off", "x")),
            words("CLIENT", "SETINFO", self.pick("LIB-NAME", "lib-ver", "no"), self.pick("a", "a b", "")),
            words("CLIENT", "KILL", "MAXAGE", self.pick(10**9, 0, "x")))

    def encodings(self) -> Several:
        """Collections that grow past the limits of their compact encodings."""
        kind = self.pick("list", "set", "hash", "zset")
        key = f"growing-{kind}"
        start = self.r.randrange(1000)
        numbers = range(start, start + self.pick(1, 5, 64, 128))
        members = self.pick(numbers, numbers, [self.element()])
        pairs = [word for member in members for word in (1, member)]
        write = {"list": words("RPUSH", key, "x" * self.r.randrange(2000)), "set": words("SADD", key, *members),
                 "hash": words("HSET", key, *reversed(pairs)), "zset": words("ZADD", key, *pairs)}[kind]
        return Several([write if self.r.random() < 0.9 else words("DEL", key), words("OBJECT", "ENCODING", key)])

    def fields(self) -> Arguments:
        names = self.elements()
        return [self.pick("FIELDS", "fields"), len(names), *names]

    def fields_or_mistake(self) -> Arguments:
        if self.r.random() < 0.95:
            return self.fields()
        return [self.pick("FIELDS", "FIELDS", "no"), self.pick(2, 0, -1, "x"), "e1"]

    def pairs(self) -> Arguments:
        return [self.element() for _ in range(2 * self.r.randrange(1, 5))]

    def fieldtimes(self) -> Request:
        """Hash field TTLs. Relative ones have a key of their own, whose expiry times are never read."""
        key, fields, span = self.key(), self.fields_or_mistake(), self.span()
        condition = self.pick([], [], [], ["NX"], ["XX"], ["GT"], ["LT"], ["lt"])
        unit, time = self.ending()
        expire = words("HEXPIREAT" if unit == "EXAT" else "HPEXPIREAT", key, time, *condition, *fields)
        return self.pick(
            expire, expire, expire, words(self.pick("HEXPIRETIME", "HPEXPIRETIME"), key, *fields),
            words("HPERSIST", key, *fields), words("HSET", key, *self.pairs()),
            words("HSET", self.pick(key, "relative"), *[word for i in range(30) for word in (f"e{i}", i)]),
            words("HEXPIRE", "relative", span, *condition, *fields),
            words("HPEXPIRE", "relative", span * 1000, *condition, *fields),
            words(self.pick("HTTL", "HPTTL"), "relative", *fields))

    def redis8(self) -> Request:
        """What Redis 8.0 to 8.8 have added, except for streams. It needs Redis 8.8 as --peer."""
        return self.pick(self.conditional, self.counter, self.fieldvalues, self.combining)()

    def shuffled(self, *options: Arguments) -> Arguments:
        return [word for option in self.r.sample(options, len(options)) for word in option]

    def conditional(self) -> Request:
        key, value = self.key(), self.pick("a", "b", 1, self.element())
        digest_of_a = "e6c632b61e964e1f"
        condition = self.pick([self.pick("IFEQ", "IFNE"), self.pick("a", "b", 1)],
                              [self.pick("IFDEQ", "IFDNE"), self.pick(digest_of_a, digest_of_a.upper(), "0" * 16)])
        # No time is in the past: Redis 8 then deletes the key at once, while 7.4 and the node let it expire.
        ttl = self.pick([], [], ["KEEPTTL"], ["EXAT", 4102444800], ["PX", self.pick(0, "x")])
        return self.pick(
            words("SET", key, value, *self.shuffled(condition, ttl, self.pick([], ["GET"]))), words("DIGEST", key),
            words("DELEX", key, *self.pick([], condition, condition, ["IFEQ"], ["no", 1], ["IFDEQ", "short"])),
            words("MSETEX", self.pick(2, 2, 2, 2, 1, 0, 9, "x"), key, value, self.key(), "a",
                  *self.shuffled(ttl, self.pick([], [], ["NX"], ["XX"], ["NX", "XX"], ["GET"]))))

    def counter(self) -> Request:
        def option(name: str) -> Arguments:
            odd = self.pick(2**63 - 1, -2**63, 0.1, -2.5, "1e30", "inf", "-inf", "x")
            return self.pick([], [name, self.r.randrange(-20, 20) if self.r.random() < 0.7 else odd])

        key = self.pick("counter", self.key())
        increment = words("INCREX", key, *self.shuffled(
            option(self.pick("BYINT", "BYFLOAT")), option("LBOUND"), option("UBOUND"), self.pick([], ["SATURATE"]),
            self.pick([], ["PERSIST"], self.ending(), [*self.ending(), "ENX"]),
            self.pick(*[[]] * 20, ["ENX"], ["PERSIST"], ["SATURATE"], ["BYINT", 1], ["LBOUND", 0], ["no"])))
        return self.pick(*[increment] * 6, words("PEXPIRETIME", key), words("DEL", key))

    def fieldvalues(self) -> Request:
        key, pairs = self.key(), self.pairs()
        ttl = self.pick([], self.ending(), self.ending(), ["KEEPTTL"], ["PERSIST"], ["KEEPTTL", *self.ending()])
        values = ["FIELDS", len(pairs) // 2, *pairs, *self.pick(*[[]] * 19, ["no"])]
        return self.pick(
            words("HSETEX", key, *self.shuffled(values, ttl, self.pick([], [], ["FNX"], ["FXX"], ["FXX", "FNX"]))),
            words("HSET", key, *pairs), words("HGETEX", key, *self.shuffled(self.fields_or_mistake(), ttl)),
            words("HGETDEL", key, *self.fields_or_mistake()), words("HPEXPIRETIME", key, *self.fields()),
            words("HEXPIREAT", key, 4102444801, *self.shuffled(self.fields(), [self.pick("NX", "XX", "GT", "LT")])))

    def combining(self) -> Request:
        key, sources = self.key(), [self.key() for _ in range(self.r.randrange(1, 4))]
        weights = self.pick([], ["WEIGHTS", *[self.weight() for _ in sources]])
        counted = [len(sources), *sources, *weights, "AGGREGATE", "COUNT"]
        return self.pick(
            words("BITOP", self.pick("DIFF", "DIFF1", "ANDOR", "ONE"), key, *sources), words("DEL", key),
            words("ZADD", key, self.score(), self.r.randrange(4)), words("SADD", key, self.r.randrange(4)),
            words(self.pick("ZUNION", "ZINTER"), *counted, "WITHSCORES"),
            words(self.pick("ZUNIONSTORE", "ZINTERSTORE"), key, *counted))
