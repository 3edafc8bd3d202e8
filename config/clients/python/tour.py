"""What applications do with redis-py, in both protocol versions. Prints the name of each step when it begins."""
import asyncio
import sys
import threading
import time

import redis
import redis.asyncio
from redis.cache import CacheConfig

PORT = int(sys.argv[1])


def same(got, wanted):
    if got != wanted:
        raise AssertionError(f"wanted {wanted!r}, got {got!r}")


def until(condition):
    deadline = time.monotonic() + 10
    while not condition():
        if time.monotonic() > deadline:
            raise AssertionError("it did not come about within 10 s")
        time.sleep(0.005)


def client(protocol, **options):
    # Replies in one form, whichever protocol brings them.
    return redis.Redis(port=PORT, protocol=protocol, decode_responses=True, legacy_responses=False, **options)


# ---------------------------------------------------------------- data types


def strings(r):
    same(r.set("key", "value", nx=True, ex=100), True)
    same(r.getex("key", persist=True), "value")
    same(r.set("key", "other", get=True), "value")
    same(r.mget("key", "none"), ["other", None])
    same(r.incrbyfloat("number", 2.5), 2.5)
    same(r.setbit("bits", 7, 1), 0)
    same(r.bitfield("bits").incrby("u8", 0, 5).get("u4", 4).execute(), [6, 6])
    same(r.lcs("key", "number", len=True), 0)


def lists(r):
    same(r.rpush("list", "a", "b", "c", "d"), 4)
    same(r.lmove("list", "other", "RIGHT", "LEFT"), "d")
    same(r.lmpop(2, "none", "list", direction="LEFT", count=2), ["list", ["a", "b"]])
    same(r.lpop("list", 9), ["c"])
    same(r.lpop("list"), None)


def sets(r):
    r.sadd("odd", 1, 3, 5)
    r.sadd("small", 1, 2, 3)
    same(r.smembers("odd"), {"1", "3", "5"})
    same(r.sinter("odd", "small"), {"1", "3"})
    same(r.smismember("odd", [1, 2]), [1, 0])
    same(r.sort("odd", desc=True), ["5", "3", "1"])


def sorted_sets(r):
    r.zadd("ranking", {"a": 1, "b": 2.5, "c": float("inf")})
    scores = r.zrange("ranking", 0, -1, withscores=True)
    same([tuple(pair) for pair in scores], [("a", 1), ("b", 2.5), ("c", float("inf"))])
    same(r.zincrby("ranking", 0.25, "b"), 2.75)
    same(r.zmscore("ranking", ["a", "none"]), [1, None])
    same(r.zrangebyscore("ranking", "(1", "+inf"), ["b", "c"])
    same([tuple(pair) for pair in r.zpopmin("ranking")], [("a", 1)])
    same(list(r.bzpopmax("ranking", 1)), ["ranking", "c", float("inf")])


def hashes(r):
    same(r.hset("hash", mapping={"a": 1, "b": 2}), 2)
    same(r.hgetall("hash"), {"a": "1", "b": "2"})
    same(r.hmget("hash", "b", "none"), ["2", None])
    same(r.hincrby("hash", "a", 4), 5)
    same(len(r.hrandfield("hash", 9)), 2)


def places_and_cardinalities(r):
    r.geoadd("places", (13.361389, 38.115556, "Palermo", 15.087269, 37.502669, "Catania"))
    same(r.geodist("places", "Palermo", "Catania", "km"), 166.2742)
    same(r.geosearch("places", longitude=15, latitude=37, radius=100, unit="km"), ["Catania"])
    r.pfadd("visitors", "a", "b", "c", "a")
    same(r.pfcount("visitors"), 3)


def streams(r):
    r.xgroup_create("stream", "group", id="0", mkstream=True)
    first, second = r.xadd("stream", {"field": 1}), r.xadd("stream", {"field": 2})
    read = r.xreadgroup("group", "one", {"stream": ">"}, count=9)
    entries = read["stream"] if isinstance(read, dict) else read[0][1]
    same(str(entries).count("field"), 2)
    same(r.xreadgroup("group", "one", {"stream": ">"}, block=1) or None, None)
    same(r.xack("stream", "group", first), 1)
    same(r.xpending("stream", "group")["pending"], 1)
    same(r.xautoclaim("stream", "group", "two", 0, justid=True), [second])
    same(r.xinfo_stream("stream")["length"], 2)
    same({consumer["name"] for consumer in r.xinfo_consumers("stream", "group")}, {"one", "two"})


# ---------------------------------------------------------------- waiting and being told


def blocking_pops(r):
    popped = []
    thread = threading.Thread(target=lambda: popped.append(r.blpop(["first", "second"], 60)))
    thread.start()
    until(lambda: r.info("clients")["blocked_clients"] == 1)
    r.rpush("second", "element")
    thread.join()
    same(list(popped[0]), ["second", "element"])
    same(r.blpop("second", 0.01), None)


def channels(r):
    with r.pubsub(ignore_subscribe_messages=True) as listener:
        listener.subscribe("news")
        listener.psubscribe("n?ws")
        listener.ssubscribe("news")
        until(lambda: r.pubsub_numpat() == 1 and r.pubsub_shardnumsub("news") not in ({}, [("news", 0)], {"news": 0}))
        same(r.publish("news", "hello"), 2)
        same(r.spublish("news", "hello"), 1)
        heard = []
        until(lambda: heard.append(listener.get_message(timeout=1)) or len([m for m in heard if m]) == 3)
        same([message["type"] for message in heard if message], ["message", "pmessage", "smessage"])


def caching(r):
    with client(3, cache_config=CacheConfig()) as cached:
        r.set("key", "old")
        same(cached.get("key"), "old")
        hits = r.info("stats")["keyspace_hits"]
        same(cached.get("key"), "old")
        same(r.info("stats")["keyspace_hits"], hits)  # the second GET did not reach the server
        same(cached.get_cache().size, 1)
        r.set("key", "new")
        until(lambda: cached.get("key") == "new")


# ---------------------------------------------------------------- several commands at once


def transactions(r):
    r.set("balance", 5)
    with r.pipeline() as transaction:
        transaction.watch("balance")
        balance = int(transaction.get("balance"))
        transaction.multi()
        transaction.set("balance", balance + 1).get("balance")
        same(transaction.execute(), [True, "6"])
        transaction.watch("balance")
        r.set("balance", 0)
        transaction.multi()
        transaction.incr("balance")
        try:
            transaction.execute()
        except redis.WatchError:
            return
    raise AssertionError("a transaction was executed after a watched key had been changed")


def scripts(r):
    add = r.register_script("return {KEYS[1], redis.call('INCRBY', KEYS[1], ARGV[1]), false}")
    same(add(keys=["n"], args=[7]), ["n", 7, None])
    same(r.eval_ro("return redis.call('GET', KEYS[1])", 1, "n"), "7")
    try:
        r.eval("return redis.call('NOSUCH')", 0)
    except redis.ResponseError:
        return
    raise AssertionError("a script called a command that does not exist")


def pools(r):
    threads = [threading.Thread(target=lambda: [r.incr("count") for _ in range(20)]) for _ in range(10)]
    for thread in threads:
        thread.start()
    for thread in threads:
        thread.join()
    same(r.get("count"), "200")
    pipeline = r.pipeline(transaction=False)
    for number in range(1000):
        pipeline.set(f"key:{number}", number)
    same(pipeline.execute(), [True] * 1000)


def asynchronous(r):
    async def tour():
        async with redis.asyncio.Redis(port=PORT, protocol=r.get_connection_kwargs()["protocol"]) as own:
            await asyncio.gather(*(own.incr("count") for _ in range(50)))
            return await own.get("count")

    same(asyncio.run(tour()), b"50")


# ---------------------------------------------------------------- keys


def scans(r):
    pipeline = r.pipeline()
    for number in range(300):
        pipeline.set(f"key:{number}", number).sadd("set", number)
        pipeline.hset("hash", number, 1).zadd("ranking", {number: number})
    pipeline.execute()
    same(len(set(r.scan_iter("key:*", count=50))), 300)
    same(len(set(r.sscan_iter("set"))), 300)
    same(len(dict(r.hscan_iter("hash"))), 300)
    same(len(set(member for member, _ in r.zscan_iter("ranking"))), 300)


def expiry(r):
    r.set("key", "value")
    same(bool(r.expire("key", 100, xx=True)), False)
    same(bool(r.expire("key", 100)), True)
    same(90 < r.ttl("key") <= 100, True)
    same(bool(r.persist("key")), True)
    r.pexpire("key", 1)
    until(lambda: not r.exists("key"))


def introspection(r):
    same(r.info("server")["redis_version"][:3], "7.4")
    same(r.config_get("maxmemory-policy"), {"maxmemory-policy": "noeviction"})
    same(r.command_count() > 200, True)
    same(r.client_setname("tour"), True)
    same("tour" in {each["name"] for each in r.client_list()}, True)
    same(r.acl_whoami(), "default")


STEPS = [strings, lists, sets, sorted_sets, hashes, places_and_cardinalities, streams, blocking_pops, channels, caching,
         transactions, scripts, pools, asynchronous, scans, expiry, introspection]

print(f"redis-py {redis.__version__}", flush=True)
for version in (2, 3):
    with client(version) as connected:
        for step in STEPS:
            print(f"{step.__name__} with RESP{version}", flush=True)
            connected.flushall()
            step(connected)
