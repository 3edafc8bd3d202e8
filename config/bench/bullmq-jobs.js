// Adds jobs to a BullMQ queue until a count such as 5000 or a duration such as 10s is reached. When a worker has
// completed them all, it prints statistics as JSON: bullmq-jobs.js PORT AMOUNT
const { Queue, Worker } = require("bullmq");

const [port, amount] = process.argv.slice(2);
const connection = { host: "127.0.0.1", port: Number(port) };
const now = () => performance.now() / 1000;

async function main() {
  const queue = new Queue("bench", { connection });
  const worker = new Worker("bench", async (job) => job.data.number, { connection, concurrency: 20 });
  let completed = 0;
  worker.on("completed", () => completed++);
  worker.on("error", (error) => {
    console.error(error);
    process.exit(1);
  });
  const began = now();
  const latencies = [];
  while ((amount.endsWith("s") ? now() - began : latencies.length) < parseInt(amount, 10)) {
    const sent = now();
    await queue.add("job", { number: latencies.length }, { removeOnComplete: 100 });
    latencies.push(now() - sent);
  }
  while (completed < latencies.length) {
    await new Promise((resolve) => worker.once("completed", resolve));
  }
  const p99Seconds = latencies.sort((a, b) => a - b)[Math.floor(latencies.length * 0.99)];
  console.log(JSON.stringify({ jobs: completed, seconds: now() - began, p99Seconds }));
  await Promise.all([worker.close(), queue.close()]);
}

main();
