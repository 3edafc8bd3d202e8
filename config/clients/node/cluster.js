// The ioredis workload of config/shards/clients.
const readline = require("node:readline");
const { Cluster } = require("ioredis");

const [host, port, transport, script] = process.argv.slice(3);
const client = new Cluster([{ host, port }], transport === "tls" ? { redisOptions: { tls: {} } } : {});
const report = (error) => console.log(`error ${error.message}`);

async function step(key) {
  const count = await client.incr(key);
  const scripted = await client.eval(script, 1, key);
  const [read] = await client.mget(key, `${key}:absent`);
  console.log(`ok ${key} ${count} ${scripted} ${read}`);
}

readline.createInterface({ input: process.stdin }).on("line", (key) => step(key).catch(report));
