// What applications do with ioredis, in both protocol versions. Prints the name of each step when it begins.
const { deepStrictEqual: same, ok } = require("node:assert");
const { setTimeout: sleep } = require("node:timers/promises");
const Redis = require("ioredis");

const port = Number(process.argv[2]);

async function until(condition) {
  for (const deadline = Date.now() + 10_000; !(await condition()); await sleep(5)) {
    ok(Date.now() < deadline, "it did not come about within 10 s");
  }
}

const steps = {
  // ---------------------------------------------------------------- data types

  async strings(redis) {
    same(await redis.set("key", "value", "EX", 100, "NX"), "OK");
    same(await redis.getex("key", "PERSIST"), "value");
    same(await redis.mget("key", "none"), ["value", null]);
    same(await redis.incrbyfloat("number", 2.5), "2.5");
    same(await redis.setbit("bits", 7, 1), 0);
    same(await redis.bitfield("bits", "INCRBY", "u8", 0, 5, "GET", "u4", 4), [6, 6]);
    same(await redis.getBuffer("bits"), Buffer.from([6]));
  },

  async lists(redis) {
    same(await redis.rpush("list", "a", "b", "c", "d"), 4);
    same(await redis.lmove("list", "other", "RIGHT", "LEFT"), "d");
    same(await redis.lmpop(2, "none", "list", "LEFT", "COUNT", 2), ["list", ["a", "b"]]);
    same(await redis.lpop("list", 9), ["c"]);
    same(await redis.lpop("list"), null);
  },

  async sets(redis) {
    await redis.sadd("odd", 1, 3, 5);
    await redis.sadd("small", 1, 2, 3);
    same((await redis.smembers("odd")).sort(), ["1", "3", "5"]);
    same((await redis.sinter("odd", "small")).sort(), ["1", "3"]);
    same(await redis.smismember("odd", 1, 2), [1, 0]);
    same(await redis.sort("odd", "DESC"), ["5", "3", "1"]);
  },

  async sortedSets(redis) {
    await redis.zadd("ranking", 1, "a", 2.5, "b", "+inf", "c");
    same(await redis.zrange("ranking", 0, -1, "WITHSCORES"), ["a", "1", "b", "2.5", "c", "inf"]);
    same(await redis.zincrby("ranking", 0.25, "b"), "2.75");
    same(await redis.zmscore("ranking", "a", "none"), ["1", null]);
    same(await redis.zrangebyscore("ranking", "(1", "+inf"), ["b", "c"]);
    same(await redis.zpopmin("ranking"), ["a", "1"]);
    same(await redis.bzpopmax("ranking", 1), ["ranking", "c", "inf"]);
  },

  async hashes(redis) {
    same(await redis.hset("hash", { a: 1, b: 2 }), 2);
    same(await redis.hgetall("hash"), { a: "1", b: "2" });
    same(await redis.hmget("hash", "b", "none"), ["2", null]);
    same(await redis.hincrby("hash", "a", 4), 5);
  },

  async placesAndCardinalities(redis) {
    await redis.geoadd("places", 13.361389, 38.115556, "Palermo", 15.087269, 37.502669, "Catania");
    same(await redis.geodist("places", "Palermo", "Catania", "KM"), "166.2742");
    same(await redis.geosearch("places", "FROMLONLAT", 15, 37, "BYRADIUS", 100, "KM"), ["Catania"]);
    await redis.pfadd("visitors", "a", "b", "c", "a");
    same(await redis.pfcount("visitors"), 3);
  },

  async streams(redis) {
    await redis.xgroup("CREATE", "stream", "group", "0", "MKSTREAM");
    const first = await redis.xadd("stream", "*", "field", 1);
    const second = await redis.xadd("stream", "*", "field", 2);
    const read = () => redis.xreadgroup("GROUP", "group", "one", "BLOCK", 1, "STREAMS", "stream", ">");
    same(await read(), [["stream", [[first, ["field", "1"]], [second, ["field", "2"]]]]]);
    same(await read(), null);
    same(await redis.xack("stream", "group", first), 1);
    same(await redis.xpending("stream", "group"), [1, second, second, [["one", "1"]]]);
    same(await redis.xautoclaim("stream", "group", "two", 0, "0"), ["0-0", [[second, ["field", "2"]]], []]);
    same((await redis.xinfo("STREAM", "stream")).slice(0, 2), ["length", 2]);
  },

  // ---------------------------------------------------------------- waiting and being told

  async blockingPops(redis) {
    const waiting = redis.duplicate();
    const popped = waiting.blpop("first", "second", 60);
    await until(async () => (await redis.info("clients")).includes("blocked_clients:1"));
    await redis.rpush("second", "element");
    same(await popped, ["second", "element"]);
    same(await waiting.blpop("second", 0.01), null);
    await waiting.quit();
  },

  async channels(redis) {
    const heard = [];
    const listener = redis.duplicate();
    listener.on("message", (channel, message) => heard.push([channel, message]));
    listener.on("pmessage", (pattern, channel, message) => heard.push([pattern, channel, message]));
    listener.on("smessage", (channel, message) => heard.push(["shard", channel, message]));
    same(await listener.subscribe("news"), 1);
    same(await listener.psubscribe("n?ws"), 2);
    same(await listener.ssubscribe("news"), 1);
    same(await redis.publish("news", "hello"), 2);
    same(await redis.spublish("news", "hello"), 1);
    await until(() => heard.length === 3);
    same(heard, [["news", "hello"], ["n?ws", "news", "hello"], ["shard", "news", "hello"]]);
    await listener.quit();
  },

  // ---------------------------------------------------------------- several commands at once

  async transactions(redis) {
    const other = redis.duplicate();
    await redis.watch("balance");
    same(await redis.multi().incrby("balance", 5).get("balance").exec(), [[null, 5], [null, "5"]]);
    await redis.watch("balance");
    await other.set("balance", 0);
    same(await redis.multi().incr("balance").exec(), null);
    await other.quit();
  },

  async scripts(redis) {
    redis.defineCommand("add", {
      numberOfKeys: 1,
      lua: "return {KEYS[1], redis.call('INCRBY', KEYS[1], ARGV[1]), false}",
    });
    same(await redis.add("n", 7), ["n", 7, null]);
    same(await redis.eval_ro("return redis.call('GET', KEYS[1])", 1, "n"), "7");
  },

  async pipelines(redis) {
    const pipeline = redis.pipeline();
    for (let i = 0; i < 1000; i++) pipeline.set(`key:${i}`, i);
    same((await pipeline.exec()).length, 1000);
    const automatic = redis.duplicate({ enableAutoPipelining: true });
    const values = await Promise.all([...Array(100).keys()].map((i) => automatic.get(`key:${i}`)));
    same(values[99], "99");
    await automatic.quit();
  },

  // ---------------------------------------------------------------- keys

  async scans(redis) {
    const pipeline = redis.pipeline();
    for (let i = 0; i < 300; i++) pipeline.set(`key:${i}`, i).sadd("set", i).hset("hash", i, 1).zadd("ranking", i, i);
    await pipeline.exec();
    const all = async (stream, width) => {
      const found = new Set();
      for await (const part of stream) part.filter((_, i) => i % width === 0).forEach((word) => found.add(word));
      return found.size;
    };
    same(await all(redis.scanStream({ match: "key:*", count: 50 }), 1), 300);
    same(await all(redis.sscanStream("set"), 1), 300);
    same(await all(redis.hscanStream("hash"), 2), 300);
    same(await all(redis.zscanStream("ranking"), 2), 300);
  },

  async expiry(redis) {
    await redis.set("key", "value");
    same(await redis.expire("key", 100, "XX"), 0);
    same(await redis.expire("key", 100), 1);
    ok((await redis.ttl("key")) > 90);
    same(await redis.persist("key"), 1);
    await redis.pexpire("key", 1);
    await until(async () => !(await redis.exists("key")));
  },

  async introspection(redis) {
    ok((await redis.info("server")).includes("redis_version:7.4"));
    same(await redis.config("GET", "maxmemory-policy"), ["maxmemory-policy", "noeviction"]);
    ok((await redis.command("COUNT")) > 200);
    const monitor = await redis.monitor();
    const seen = new Promise((resolve) => monitor.on("monitor", (time, words) => resolve(words)));
    await redis.get("watched by a monitor");
    same(await seen, ["get", "watched by a monitor"]);
    monitor.disconnect();
  },
};

async function main() {
  console.log(`ioredis ${require("ioredis/package.json").version}`);
  for (const protocol of [2, 3]) {
    const redis = new Redis({ port, protocol });
    for (const [name, step] of Object.entries(steps)) {
      console.log(`${name} with RESP${protocol}`);
      await redis.flushall();
      await step(redis);
    }
    await redis.quit();
  }
}

main().catch((error) => {
  console.error(error);
  process.exit(1);
});
