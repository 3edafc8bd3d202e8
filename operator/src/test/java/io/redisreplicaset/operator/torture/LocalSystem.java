package io.redisreplicaset.operator.torture;

import io.redisreplicaset.operator.UnixSignal;
import io.redisreplicaset.operator.node.NodeConnection;
import io.redisreplicaset.operator.page.PageClient;
import io.redisreplicaset.operator.torture.Fault.Capability;
import io.redisreplicaset.operator.torture.Links.Cut;
import io.redisreplicaset.operator.torture.Masterships.MasterSample;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/// A set in the local runtime, started with `rrs local` as a user would. If the machine allows it, each node has its
/// own file system and group id.
final class LocalSystem implements SystemUnderTest {
    static final String SET = "cache";

    private static final int PAGE_PORT = 2;
    private static final int NODE_PORTS = 10;
    private static final int ADMIN_PORTS = 110;
    private static final int GROUPS = 20_000;
    private static final int GROUPS_A_LANE = 16;
    private static final Duration ELECTION_WAIT = Duration.ofSeconds(4);
    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    /// The time for a spec change to take effect. The file is polled every 250 ms and applied on the second poll.
    private static final Duration STATUS_DELAY = Duration.ofSeconds(1);

    private final Sandbox sandbox;
    private final Path directory;
    private final int port;
    private final int firstGroup;
    private final NodePids pids;
    private final CpuLimits cpuLimits;
    private final LocalCoordinator coordinator;
    private final Links links;
    private final Map<String, NodeDisk> disks = new HashMap<>();
    private final Recoveries recoveries = new Recoveries();
    private final BusyClients busy = new BusyClients(this);
    private SetManifest wanted;
    private volatile long changed = System.nanoTime();

    /// @param directory an empty directory, in which the logs remain afterwards
    LocalSystem(Sandbox sandbox, int lane, Path directory, Mode mode, TrialOptions options) throws IOException {
        this.sandbox = sandbox;
        this.directory = Files.createDirectories(directory).toAbsolutePath();
        port = sandbox.portsOf(lane);
        firstGroup = GROUPS + lane * GROUPS_A_LANE;
        wanted = SetManifest.first(SET, mode, options, false);
        pids = new NodePids(Files.createDirectories(this.directory.resolve("pids")));
        cpuLimits = new CpuLimits(pids.directory());
        links = new Links(
                "torture" + lane,
                firstGroup,
                IntStream.range(0, SetManifest.MAX_REPLICAS)
                        .mapToObj(ordinal -> List.of(port + NODE_PORTS + ordinal, port + ADMIN_PORTS + ordinal))
                        .toList());
        coordinator = new LocalCoordinator(LocalCoordinator.quiet(command(), log()));
    }

    private ProcessBuilder command() {
        List<String> words = new ArrayList<>();
        if (sandbox.offers().contains(Capability.LINKS)) {
            words.addAll(List.of("setpriv", "--regid", String.valueOf(firstGroup), "--clear-groups"));
        }
        words.addAll(List.of(
                Sandbox.program("operator/target/dist/bin/rrs").toString(),
                "local",
                specFile().toString(),
                "--plain",
                "--dir",
                directory.toString(),
                "--port",
                String.valueOf(port),
                "--node-program",
                Sandbox.program("config/torture/node").toString()));
        ProcessBuilder command = new ProcessBuilder(words);
        Map<String, String> environment = command.environment();
        // The nodes run for only seconds, so startup time matters more than peak performance. A CPU limit is
        // there to test the JIT warm-up and the pacing, which need both compilers.
        boolean hasCpuLimit = wanted.options().millicores().isPresent();
        environment.put("RRS_NODE_JAVA_OPTS", hasCpuLimit ? "-Xmx192m" : "-XX:TieredStopAtLevel=1 -Xmx192m");
        environment.put("RRS_TORTURE_PIDS", pids.directory().toString());
        if (sandbox.offers().contains(Capability.LINKS)) {
            environment.put("RRS_TORTURE_GROUP", String.valueOf(firstGroup + 1));
        }
        return command;
    }

    private Path specFile() {
        return directory.resolve("set.yaml");
    }

    private Path log() {
        return directory.resolve("rrs.log");
    }

    // ------------------------------------------------------------------ lifecycle

    @Override
    public void start() throws IOException {
        Files.writeString(specFile(), wanted.text());
        if (sandbox.offers().contains(Capability.LINKS)) {
            links.open();
        }
        if (sandbox.offers().contains(Capability.DISKS)) {
            for (int ordinal = 0; ordinal < SetManifest.MAX_REPLICAS; ordinal++) {
                String node = name(ordinal);
                disks.put(
                        node,
                        NodeDisk.mount(
                                directory.resolve(node + ".disk"),
                                directory.resolve(SET).resolve(node)));
            }
        }
        Optional<Integer> millicores = wanted.options().millicores();
        if (millicores.isPresent()) {
            for (String node : possibleNodes()) {
                cpuLimits.add(node, millicores.get());
            }
        }
        coordinator.start();
    }

    @Override
    public void close() {
        coordinator.kill();
        try {
            for (int ordinal = 0; ordinal < SetManifest.MAX_REPLICAS; ordinal++) {
                Optional<ProcessHandle> node = pids.of(name(ordinal));
                node.ifPresent(process -> {
                    process.destroyForcibly();
                    process.onExit().join();
                });
            }
            cpuLimits.close();
            for (NodeDisk disk : disks.values()) {
                disk.unmount();
            }
            if (sandbox.offers().contains(Capability.LINKS)) {
                links.close();
            }
        } catch (IOException left) {
            throw new UncheckedIOException("something of the set in " + directory + " is left", left);
        }
    }

    // ------------------------------------------------------------------ client access

    private static String name(int ordinal) {
        return SET + "-" + ordinal;
    }

    /// Includes those that exist only after a scale-up.
    static List<String> possibleNodes() {
        return IntStream.range(0, SetManifest.MAX_REPLICAS)
                .mapToObj(LocalSystem::name)
                .toList();
    }

    private static int ordinal(String node) {
        return Integer.parseInt(node.substring(node.lastIndexOf('-') + 1));
    }

    @Override
    public synchronized List<String> nodes() {
        return wanted.nodes();
    }

    @Override
    public NodeConnection connectToMaster() throws IOException {
        return connect(port);
    }

    @Override
    public NodeConnection connectTo(String node) throws IOException {
        return connect(port + NODE_PORTS + ordinal(node));
    }

    private static NodeConnection connect(int port) throws IOException {
        return NodeConnection.open("127.0.0.1", port, Optional.empty(), TIMEOUT);
    }

    @Override
    public NodeIdentity identifyNode(NodeConnection connection) throws IOException {
        return Info.of(connection, "replicaset").answerer();
    }

    private Optional<StatusView> readStatus() {
        try {
            return StatusView.read(directory.resolve(SET).resolve("state.json"));
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    @Override
    public Optional<MasterSample> sampleMaster() {
        return readStatus().flatMap(StatusView::sampleMaster);
    }

    @Override
    public boolean isHealthy() {
        return System.nanoTime() - changed > STATUS_DELAY.toNanos()
                && recovering().isEmpty()
                && readStatus().filter(shown -> shown.isHealthy(nodes())).isPresent();
    }

    @Override
    public List<String> recovering() {
        return recoveries.missedIn(readStatus(), nodes());
    }

    @Override
    public boolean approveDataLoss() throws IOException {
        OptionalLong epoch = readStatus().map(StatusView::dataLossEpoch).orElse(OptionalLong.empty());
        if (epoch.isPresent()) {
            save(before -> before.withAllowedLoss(epoch.getAsLong()));
        }
        return epoch.isPresent();
    }

    @Override
    public String describeStatus() {
        return readStatus().map(StatusView::describe).orElse("it never had a status") + "; see " + log();
    }

    // ------------------------------------------------------------------ fault injection

    @Override
    public boolean supports(Fault fault) {
        return sandbox.offers().contains(fault.need());
    }

    @Override
    public void begin(Event event, List<String> nodes) throws IOException {
        switch (event.fault()) {
            case KILL -> {
                recoveries.expect(nodes, readStatus());
                signal(UnixSignal.KILL, nodes);
            }
            case FREEZE -> signal(UnixSignal.STOP, nodes);
            case CUT_OFF, CUT_OUTWARD, CUT_INWARD, CUT_FROM_COORDINATOR -> links.cut(cuts(event.fault(), nodes));
            case DISK_FULL, DISK_READ_ONLY, DISK_SLOW -> injectDiskFault(event, nodes);
            case KILL_COORDINATOR -> {
                // When the coordinator dies, its nodes save their data and exit too.
                recoveries.expect(nodes(), readStatus());
                coordinator.kill();
            }
            case FREEZE_COORDINATOR -> coordinator.send(UnixSignal.STOP);
            case STOP_COORDINATOR -> pressCoordinator("stop");
            case STOP_COORDINATOR_IN_ELECTION -> {
                awaitElection();
                pressCoordinator("stop");
            }
            case ROLL_OUT, SCALE, CHAIN, SWITCH_OVER ->
                save(before -> before.after(event.fault(), true, nodes.getFirst()));
            case LONG_SCRIPT, LONG_WRITING_SCRIPT, ENDLESS_SCRIPT, ENDLESS_WRITING_SCRIPT, STALL ->
                busy.begin(event, nodes);
            case DELETE, FREEZE_API -> throw new IOException("there are no pods here, and no API server");
        }
    }

    @Override
    public void end(Event event, List<String> nodes) throws IOException {
        switch (event.fault()) {
            case KILL, DISK_SLOW, DELETE, FREEZE_API -> {
                // These faults need no repair.
            }
            case FREEZE -> signal(UnixSignal.CONT, nodes);
            case CUT_OFF, CUT_OUTWARD, CUT_INWARD, CUT_FROM_COORDINATOR -> links.heal(cuts(event.fault(), nodes));
            case DISK_FULL -> {
                for (String node : nodes) {
                    disk(node).empty();
                }
            }
            case DISK_READ_ONLY -> {
                for (String node : nodes) {
                    disk(node).allowWrites();
                }
            }
            case LONG_SCRIPT, LONG_WRITING_SCRIPT, ENDLESS_SCRIPT, ENDLESS_WRITING_SCRIPT, STALL -> busy.end(event);
            case KILL_COORDINATOR -> coordinator.start();
            case FREEZE_COORDINATOR -> coordinator.send(UnixSignal.CONT);
            case STOP_COORDINATOR, STOP_COORDINATOR_IN_ELECTION -> {
                pressCoordinator("start");
                changed = System.nanoTime();
            }
            case ROLL_OUT, SCALE, CHAIN, SWITCH_OVER ->
                save(before -> before.after(event.fault(), false, nodes.getFirst()));
        }
    }

    private void pressCoordinator(String button) throws IOException {
        String answer = new PageClient("http://127.0.0.1:" + (port + PAGE_PORT)).answer("POST /coordinator/" + button);
        if (!answer.contains(" 200 ")) {
            throw new IOException("cannot " + button + " the coordinator: " + answer);
        }
    }

    private void awaitElection() {
        long deadline = System.nanoTime() + ELECTION_WAIT.toNanos();
        while (System.nanoTime() < deadline
                && readStatus().filter(StatusView::hasElection).isEmpty()) {
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(1));
        }
    }

    private void signal(UnixSignal signal, List<String> nodes) throws IOException {
        for (String node : nodes) {
            pids.send(signal, node);
        }
    }

    private void injectDiskFault(Event event, List<String> nodes) throws IOException {
        for (String node : nodes) {
            NodeDisk disk = disk(node);
            switch (event.fault()) {
                case DISK_FULL -> disk.fill();
                case DISK_READ_ONLY -> disk.forbidWrites();
                default -> disk.slowDown(event.lastingMillis());
            }
        }
    }

    private NodeDisk disk(String node) throws IOException {
        NodeDisk disk = disks.get(node);
        if (disk == null) {
            throw new IOException(node + " has no disk of its own");
        }
        return disk;
    }

    /// The links that a fault cuts. Nodes on the same side of the partition still reach each other.
    private List<Cut> cuts(Fault fault, List<String> nodes) {
        List<Integer> inside = nodes.stream().map(node -> ordinal(node) + 1).toList();
        List<Integer> outside = fault == Fault.CUT_FROM_COORDINATOR
                ? List.of(Links.COORDINATOR)
                : IntStream.rangeClosed(Links.COORDINATOR, SetManifest.MAX_REPLICAS)
                        .boxed()
                        .filter(party -> !inside.contains(party))
                        .toList();
        List<Cut> cuts = new ArrayList<>();
        for (int from : inside) {
            for (int to : outside) {
                if (fault != Fault.CUT_INWARD) {
                    cuts.add(new Cut(from, to));
                }
                if (fault != Fault.CUT_OUTWARD) {
                    cuts.add(new Cut(to, from));
                }
            }
        }
        return cuts;
    }

    /// Replaces the spec file by a rename, as an editor does.
    private synchronized void save(UnaryOperator<SetManifest> change) throws IOException {
        wanted = change.apply(wanted);
        changed = System.nanoTime();
        Path temporary = Files.writeString(directory.resolve("set.yaml.tmp"), wanted.text());
        Files.move(temporary, specFile(), StandardCopyOption.REPLACE_EXISTING);
    }
}
