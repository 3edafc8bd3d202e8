// The ioredis workload of config/shards/clients.
const { setTimeout: pause } = require("node:timers/promises");
const { Cluster } = require("ioredis");

const [host, port, transport, script, ...keys] = process.argv.slice(3);
const client = new Cluster([{ host, port }], transport === "tls" ? { redisOptions: { tls: {} } } : {});
const report = (error) => console.log(`error ${error.message}`);

async function step(key) {
  const count = await client.incr(key);
  const scripted = await client.eval(script, 1, key);
  const [read] = await client.mget(key, `${key}:absent`);
  console.log(`ok ${key} ${count} ${scripted} ${read}`);
}

async function main() {
  for (let i = 0; ; i++) {
    await step(keys[i % keys.length]).catch(report);
    await pause(10);
  }
}

client.on("error", report);
main();
