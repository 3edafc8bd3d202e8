// Writes with node-redis's JSON and Bloom APIs until a line arrives on stdin, and prints each acknowledged round. Then it
// fails unless it reads all of them back. See ./failover.
const assert = require("node:assert/strict");
const { setTimeout: sleep } = require("node:timers/promises");
const { createClient } = require("redis");

async function main(port) {
  const client = createClient({ socket: { host: "127.0.0.1", port } });
  client.on("error", (error) => console.error(error.message));
  await client.connect();
  await client.json.set("node", "$", { count: 0, events: [] });
  await client.bf.reserve("node:seen", 1e-12, 10);

  let stops = false;
  process.stdin.once("data", () => (stops = true));
  const acknowledged = [];
  let sent = 0;
  while (!stops) {
    const event = { id: ++sent, text: `café "${sent}"` };
    try {
      await client.json.arrAppend("node", "$.events", event);
      await client.json.numIncrBy("node", "$.count", 1);
      assert(await client.bf.add("node:seen", event.text), `the filter already had ${event.text}`);
      acknowledged.push(event);
      console.log(sent);
    } catch (error) {
      if (error instanceof assert.AssertionError) throw error;
      console.error(error.message);
    }
    await sleep(5);
  }

  const { count, events } = await client.json.get("node");
  const ids = new Set(acknowledged.map((event) => event.id));
  assert.deepEqual(events.filter((event) => ids.has(event.id)), acknowledged);
  assert(count >= acknowledged.length && count <= sent, `the count is ${count}`);
  const found = await client.bf.mExists("node:seen", acknowledged.map((event) => event.text));
  assert(found.every(Boolean), "an acknowledged item is lost");
  process.exit(0);
}

main(Number(process.argv[2]));
