// ioredis behind Sentinels: see ../follow.
const readline = require("node:readline");
const { setTimeout: pause } = require("node:timers/promises");
const Redis = require("ioredis");

const [password, ...ports] = process.argv.slice(2);
const master = new Redis({
  name: "mymaster",
  sentinels: ports.map((port) => ({ host: "127.0.0.1", port: Number(port) })),
  password,
  sentinelPassword: password,
  failoverDetector: true,
});
master.on("error", () => {}); // the library connects again by itself

async function main() {
  for await (const line of readline.createInterface({ input: process.stdin })) {
    while (!(await master.set("node", line).catch(() => false))) {
      await pause(10);
    }
    console.log("written");
  }
  master.disconnect();
}

main();
