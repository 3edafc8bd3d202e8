// Runs node-redis's tests that need one plain server: node-redis.js SOURCES SERVER REPORT --redis-version=VERSION
//
// The tests are unchanged. Only the module that starts servers in Docker is replaced.
const { spawn } = require("node:child_process");
const { once } = require("node:events");
const fs = require("node:fs");
const Module = require("node:module");
const path = require("node:path");
const Mocha = require("mocha");
const { transform } = require("sucrase");

const [sources, server, report] = process.argv.slice(2);
const packages = path.join(sources, "packages");
const FIRST_PORT = 7000;
const TIMEOUT_MILLIS = 10_000;
// The suite's helpers that define a test with one plain server.
const PLAIN_HELPERS = /^testWithClient(?!Sentinel)/;

async function startServer(port, options) {
  const child = spawn(server, ["--port", port, "--dir", fs.mkdtempSync("server-"), ...options]);
  let log = "";
  child.stdout.on("data", (text) => (log += text));
  while (!log.includes("Ready to accept connections")) await once(child.stdout, "data");
  return { port };
}

const servers = new Map();

function spawnRedisServer(_image, options) {
  const key = options.join(" ");
  if (!servers.has(key)) servers.set(key, startServer(FIRST_PORT + servers.size, options));
  return servers.get(key);
}

// Lets `require` load the TypeScript sources without building them.
function hookRequire() {
  const tsconfig = fs.readFileSync(path.join(sources, "tsconfig.base.json"), "utf8");
  require.extensions[".ts"] = (module, file) => {
    const { code } = transform(fs.readFileSync(file, "utf8"), {
      transforms: ["typescript", "imports"],
      disableESTransforms: true,
      enableLegacyTypeScriptModuleInterop: tsconfig.includes('"esModuleInterop": false'),
    });
    module._compile(code, file);
  };
  const original = Module.prototype.require;
  Module.prototype.require = function (name) {
    if (name === "./dockers") return { spawnRedisServer };
    const [, workspace, file] = /^@redis\/([^/]+)(?:\/dist)?(.*)/.exec(name) ?? [];
    if (!workspace) return original.call(this, name);
    return original.call(this, path.join(packages, workspace, file || (workspace === "client" ? "index" : "lib")));
  };
}

// Drops each test that PLAIN_HELPERS do not define: it needs no server, several, or dials an address of its own.
function keepPlainTests(mocha) {
  const ignore = Object.assign(() => new Mocha.Test("ignored"), { skip() {} });
  let defineTest;
  mocha.suite.on("pre-require", () => {
    defineTest = global.it;
    global.it = ignore;
  });
  const keep = (helper) =>
    function (...args) {
      global.it = defineTest;
      helper.apply(this, args);
      global.it = ignore;
    };
  const helpers = require("@redis/test-utils").default.prototype;
  for (const name of Object.getOwnPropertyNames(helpers).filter((name) => name.startsWith("testWith"))) {
    helpers[name] = PLAIN_HELPERS.test(name) ? keep(helpers[name]) : ignore;
  }
}

const mocha = new Mocha({ timeout: TIMEOUT_MILLIS });
hookRequire();
keepPlainTests(mocha);
for (const name of ["client", "commands"]) {
  const directory = path.join(packages, "client/lib", name);
  const specs = fs.readdirSync(directory).filter((file) => file.endsWith(".spec.ts"));
  for (const file of specs.sort()) mocha.addFile(path.join(directory, file));
}

const results = { passed: [], failed: {} };
// Titles repeat within a group, so the position is part of the name.
const nameOf = (test) => `${test.fullTitle()} (#${test.parent.tests.indexOf(test) + 1})`;
mocha
  .run(() => {
    fs.writeFileSync(report, JSON.stringify(results));
    process.exit();
  })
  .on("pass", (test) => results.passed.push(nameOf(test)))
  .on("fail", (test, error) => (results.failed[nameOf(test)] = String(error)));
