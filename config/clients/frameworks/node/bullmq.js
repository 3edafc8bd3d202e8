// A BullMQ producer and worker. The protocol is that of ../application.py.
// RRS_CONNECTION has further options of ioredis, as JSON. RRS_KEPT_JOBS limits the number of completed jobs that stay.
const fs = require("node:fs");
const readline = require("node:readline");
const { Queue, Worker } = require("bullmq");

const options = JSON.parse(process.env.RRS_CONNECTION ?? "{}");
const connection = { host: "127.0.0.1", port: Number(process.env.RRS_PORT), ...options };
const defaultJobOptions = process.env.RRS_KEPT_JOBS ? { removeOnComplete: Number(process.env.RRS_KEPT_JOBS) } : {};
const report = (event) => fs.appendFileSync(process.env.RRS_EVENTS, `${event}\n`);

const queue = new Queue("jobs", { connection, defaultJobOptions });
const worker = new Worker("jobs", async (job) => report(`done ${job.data.number}`), { connection });
queue.on("error", console.error);
worker.on("error", console.error);
worker.on("failed", (_, error) => console.error(error));
worker.on("stalled", (id) => console.error(`job ${id} stalled`));

async function main() {
  for await (const number of readline.createInterface({ input: process.stdin })) {
    try {
      const job = await queue.add("job", { number });
      report(`accepted ${number} ${job.id}`);
    } catch (error) {
      console.error(error);
      report(`error ${number}`);
    }
  }
  process.exit();
}

main();
