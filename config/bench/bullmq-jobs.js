// Adds jobs to a BullMQ queue, and exits when a worker has completed them all: bullmq-jobs.js PORT JOBS
const { Queue, Worker } = require("bullmq");

const [port, jobs] = process.argv.slice(2).map(Number);
const connection = { host: "127.0.0.1", port };

async function main() {
  const queue = new Queue("bench", { connection });
  const worker = new Worker("bench", async (job) => job.data.number, { connection, concurrency: 20 });
  let completed = 0;
  const done = new Promise((resolve, reject) => {
    worker.on("completed", () => ++completed === jobs && resolve());
    worker.on("error", reject);
  });
  for (let number = 0; number < jobs; number++) {
    await queue.add("job", { number }, { removeOnComplete: 100 });
  }
  await done;
  await Promise.all([worker.close(), queue.close()]);
}

main();
