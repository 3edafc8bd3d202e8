package io.redisreplicaset.operator.local;

import io.redisreplicaset.operator.coordinator.MonotonicClock;
import java.io.Console;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// The `rrs local FILE` subcommand: runs a replica set or a sharded set as local processes, without Kubernetes.
@Command(
        name = "local",
        mixinStandardHelpOptions = true,
        description = "Run a set on this machine, as child processes on loopback, without a cluster.",
        footer = {
            "",
            "The nodes stop when this command exits. Their data stays in --dir for the next run.",
            "To change the running set, for example its replicas or topology, edit and save FILE.",
            "For a RedisShardedSet, cluster clients connect to --port, and shard n adds 200 * (n + 1) to each port."
        })
public final class LocalCommand implements Callable<Integer> {
    private static final int REFUSED = 1;

    @Parameters(paramLabel = "FILE", description = "A RedisReplicaSet or RedisShardedSet, as for kubectl apply.")
    private Path file = Path.of("");

    @Option(names = "--dir", paramLabel = "DIR", description = "Directory for data and logs. Default: ${DEFAULT-VALUE}")
    private Path directory = Path.of("local-data");

    @Option(
            names = "--port",
            paramLabel = "PORT",
            description = "Port that routes to the master. Default: ${DEFAULT-VALUE}",
            defaultValue = "7000")
    private int port;

    @Option(
            names = "--replica-port",
            paramLabel = "PORT",
            description = "Port that routes to the replicas. Default: --port + 1")
    private @Nullable Integer replicaPort;

    @Option(
            names = "--node-port",
            paramLabel = "PORT",
            description = "Port of the first node; the others use the next ports. A node's master port is "
                    + "25 higher, its Sentinel port 50 and its health port 100. Default: --port + 10")
    private @Nullable Integer nodePort;

    @Option(
            names = "--page-port",
            paramLabel = "PORT",
            description = "Port of the dashboard; 0 picks a free port. Default: --port + 2, or a free port")
    private @Nullable Integer pagePort;

    @Option(
            names = "--find-ports",
            description = "If a port is in use, move all ports up in steps of 200. Shards' ports are not checked.")
    private boolean findsPorts;

    @Option(
            names = "--node-program",
            paramLabel = "PATH",
            description = "Path of rrs-node. Default: $RRS_NODE, or else the one built with this program.")
    private @Nullable Path nodeProgram;

    @Option(names = "--plain", description = "Print one line per event, even on a terminal.")
    private boolean isPlain;

    @Override
    public Integer call() throws InterruptedException {
        MonotonicClock clock = new MonotonicClock();
        try {
            LocalRun run = new LocalRun(options(), display(clock), clock);
            Thread end = new Thread(run::stop, "stop");
            Runtime.getRuntime().addShutdownHook(end);
            run.run();
            return 0;
        } catch (LocalRunException problem) {
            System.err.println("rrs local: " + problem.getMessage());
            return REFUSED;
        }
    }

    private LocalOptions options() throws LocalRunException {
        int replicas = replicaPort == null ? port + 1 : replicaPort;
        int firstNode = nodePort == null ? port + LocalOptions.NODE_OFFSET : nodePort;
        OptionalInt page = pagePort == null ? OptionalInt.empty() : OptionalInt.of(pagePort);
        LocalOptions options = new LocalOptions(file, directory, port, replicas, firstNode, page, program());
        return findsPorts ? new LocalPorts(options).firstFree(LocalPorts::hasListener) : options;
    }

    private Path program() throws LocalRunException {
        Path program = nodeProgram;
        if (program == null) {
            String variable = System.getenv("RRS_NODE");
            program = variable == null || variable.isEmpty() ? builtBeside() : Path.of(variable);
        }
        if (!Files.isExecutable(program)) {
            throw new LocalRunException("the data node " + program
                    + " is missing or not executable: run `make build`, or set --node-program");
        }
        return program.toAbsolutePath();
    }

    /// Finds `rrs-node` relative to `rrs.jar`, in an unpacked archive or else in a checkout.
    private static Path builtBeside() throws LocalRunException {
        try {
            URL jar = LocalCommand.class.getProtectionDomain().getCodeSource().getLocation();
            Path lib = Path.of(jar.toURI()).resolve("..");
            Path inArchive = lib.resolve("../../node/bin/rrs-node").normalize();
            return Files.exists(inArchive)
                    ? inArchive
                    : lib.resolve("../../../../datanode/target/dist/bin/rrs-node")
                            .normalize();
        } catch (URISyntaxException unreadable) {
            throw new LocalRunException("cannot locate rrs-node: set --node-program", unreadable);
        }
    }

    private Display display(MonotonicClock clock) {
        boolean isTerminal = Optional.ofNullable(System.console())
                .filter(Console::isTerminal)
                .isPresent();
        ZoneId zone = ZoneId.systemDefault();
        return isTerminal && !isPlain
                ? new TerminalDisplay(System.out, clock, zone, new TerminalSize(clock)::now)
                : new PlainDisplay(System.out, clock, zone);
    }
}
