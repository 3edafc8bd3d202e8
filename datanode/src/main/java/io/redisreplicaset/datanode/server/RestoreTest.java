package io.redisreplicaset.datanode.server;

import io.redisreplicaset.datanode.config.ConfigException;
import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.config.Settings;
import io.redisreplicaset.datanode.engine.port.Environment;
import io.redisreplicaset.datanode.engine.port.EventLoopTask;
import io.redisreplicaset.datanode.engine.port.ProcessExit;
import io.redisreplicaset.datanode.engine.state.Dataset;
import io.redisreplicaset.datanode.engine.verify.LoadAudit;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;

/// `rrs-node --restore-test`: loads a restored directory as the first member of a new set would, compares the data with
/// what was recorded, reports one line, and exits. The process opens no port. See `docs/development/node-protocol.md`.
final class RestoreTest implements EventLoopTask {
    static final String SWITCH = "--restore-test";

    private static final int FAILED = 1;
    private static final String NAME = "restore-test";

    /// @param id selects the digest in an archive's log
    /// @param report the file that gets the result line
    /// @param startedNanos when the process began, by `System.nanoTime`
    record Request(String id, Path report, CommandLine line, long startedNanos) {
        /// @param arguments those after [#SWITCH]
        static Request parse(List<String> arguments) throws ConfigException, IOException {
            long startedNanos = System.nanoTime();
            if (arguments.size() < 2 || arguments.subList(0, 2).stream().anyMatch(word -> word.startsWith("--"))) {
                throw new ConfigException(SWITCH + ": expected an id and a report file before the directives");
            }
            CommandLine line = CommandLine.parse(arguments.subList(2, arguments.size()));
            makeMember(line.settings());
            return new Request(arguments.getFirst(), Path.of(arguments.get(1)), line, startedNanos);
        }

        /// Only a member keeps expired keys and stops at a command that fails. A member needs a password, which no
        /// other process knows here.
        private static void makeMember(Settings settings) throws ConfigException, IOException {
            Path directory = Path.of(settings.get(Directives.DIR));
            if (!Files.exists(directory.resolve("restored"))) {
                throw new ConfigException("dir: expected a directory that rrs has restored into, got " + directory);
            }
            Path password = Files.writeString(
                    directory.resolve(NAME + ".password"), UUID.randomUUID().toString());
            settings.set(Directives.REPLICASET_ID, NAME);
            settings.set(Directives.REPLICASET_NAME, NAME);
            settings.set(Directives.REPLICASET_PASSWORD_FILE, password.toString());
        }
    }

    private final Request request;
    private final Environment env;
    private final Dataset dataset;
    private final ProcessExit exit;
    private final LoadAudit audit;

    RestoreTest(Request request, Environment env, Dataset dataset, NodeWiring wiring, ProcessExit exit) {
        this.request = request;
        this.env = env;
        this.dataset = dataset;
        this.exit = exit;
        this.audit = new LoadAudit(request.id, dataset, env.clock());
        wiring.services().loads().onLoaded(audit::snapshotLoaded);
        wiring.replication().onUpstreamRecord(audit::recordReplayed);
    }

    /// A member retries a load that lacks memory, since its pod can be resized. A test ends instead.
    @Override
    public void endOfIteration(long nowNanos) {
        dataset.loadProgress().blockReason().ifPresent(why -> end(FAILED, "the load failed: " + why));
    }

    /// Call it when the data node would begin to serve.
    void loaded() {
        audit.mismatch().ifPresentOrElse(why -> end(FAILED, why), () -> end(0, success()));
    }

    private String success() {
        Duration load = Duration.ofNanos(System.nanoTime() - request.startedNanos - audit.hashingNanos());
        return "Loaded " + dataset.keyspace().size() + " keys in " + load.toMillis() + " ms, and compared ["
                + audit.checks().stream().map(LoadAudit.Check::word).collect(Collectors.joining(", ")) + "]";
    }

    private void end(int code, String result) {
        env.log().notice(result);
        try {
            Files.writeString(request.report, result);
            exit.exit(code);
        } catch (IOException refused) {
            env.log().warning("Can't write the report: " + refused);
            exit.exit(FAILED);
        }
    }
}
