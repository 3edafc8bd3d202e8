// Fills or drains a BullMQ queue. The protocol is that of ../backlog.
const fs = require("node:fs");
const { Queue, Worker } = require("bullmq");

const BATCH = 10000;
const CONCURRENCY = 50;
const connection = { host: "127.0.0.1", port: Number(process.env.RRS_PORT) };

async function fill(count, firstDelayed, delaySeconds) {
  const queue = new Queue("jobs", { connection });
  const job = (number) => ({
    name: "job",
    data: { number },
    opts: { delay: number < firstDelayed ? 0 : delaySeconds * 1000 },
  });
  for (let first = 0; first < count; first += BATCH) {
    await queue.addBulk(Array.from({ length: Math.min(BATCH, count - first) }, (_, index) => job(first + index)));
  }
  await queue.close();
}

function drain() {
  const run = async (job) => fs.appendFileSync(process.env.RRS_EVENTS, `done ${job.data.number}\n`);
  const worker = new Worker("jobs", run, { connection, concurrency: CONCURRENCY });
  worker.on("error", console.error);
  worker.on("failed", (_, error) => console.error(error));
}

if (process.argv[2] === "worker") drain();
else fill(...process.argv.slice(3).map(Number));
