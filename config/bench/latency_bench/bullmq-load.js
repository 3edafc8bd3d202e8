// Adds BullMQ jobs in an open loop while a worker completes them: bullmq-load.js RATE PRACTICE_PORT >SAMPLES
// Its input and its samples, one for each added job, are those of `latency-load send`.
//
// It first runs jobs on the server at PRACTICE_PORT, so that Node's own JIT compiler stays out of the samples, and
// then writes a line to standard error.
const { Queue, Worker } = require("bullmq");
const readline = require("node:readline");
const { setTimeout: sleep } = require("node:timers/promises");

const PRACTICE_JOBS = 3000;
const FAILED = -1;
// A worker whose connection has closed for good retries without a pause, and starves the event loop.
const RECONNECT_MILLIS = 1000;
const [rate, practicePort] = process.argv.slice(2).map(Number);
const micros = () => Math.round((performance.timeOrigin + performance.now()) * 1000);

function connect(port) {
  const connection = { host: "127.0.0.1", port, retryStrategy: () => RECONNECT_MILLIS };
  const queue = new Queue("bench", { connection });
  const worker = new Worker("bench", async (job) => job.data.number, { connection, concurrency: 20 });
  for (const each of [queue, worker]) each.on("error", () => {}); // add() reports the same errors
  return {
    add: (number) => queue.add("job", { number }, { removeOnComplete: 100 }),
    close: () => Promise.allSettled([worker.close(true), queue.disconnect()]),
  };
}

async function main() {
  let client = connect(practicePort);
  for (let number = 0; number < PRACTICE_JOBS; number++) await client.add(number);
  client.close();
  client = null;
  console.error("ready");

  const samples = [];
  const input = readline.createInterface({ input: process.stdin });
  input.on("line", (port) => {
    client?.close();
    client = port ? connect(Number(port)) : null;
  });
  input.on("close", () => process.stdout.write(samples.join(""), () => process.exit(0)));
  for (let due = performance.now(), number = 0; ; number++) {
    due += (-Math.log(1 - Math.random()) / rate) * 1000;
    if (due > performance.now()) await sleep(due - performance.now());
    const start = micros();
    client?.add(number).then(
      () => samples.push(`${start} ${micros() - start}\n`),
      () => samples.push(`${start} ${FAILED}\n`),
    );
  }
}

main();
