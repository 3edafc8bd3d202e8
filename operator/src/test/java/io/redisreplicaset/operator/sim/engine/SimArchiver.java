package io.redisreplicaset.operator.sim.engine;

import static io.redisreplicaset.operator.sim.engine.Timeline.MS;
import static io.redisreplicaset.operator.sim.engine.Timeline.SECOND;
import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.redisreplicaset.operator.archive.ArchiveClock;
import io.redisreplicaset.operator.archive.StreamPosition;
import io.redisreplicaset.operator.archive.Window;
import io.redisreplicaset.operator.archiver.SimulatedArchiver;
import io.redisreplicaset.operator.archiver.SimulatedBucket;
import io.redisreplicaset.operator.node.RespReply;
import io.redisreplicaset.operator.node.SetUser;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// The archiver of one set: it passes the master's stream and the members' snapshots to a [SimulatedArchiver].
final class SimArchiver {
    static final InetAddress HOST = SimNetwork.host(201);

    private static final long STEP_NANOS = 100 * MS;
    private static final long SILENCE_NANOS = 3 * SECOND;
    private static final long BASE_TIMEOUT_NANOS = 10 * SECOND;
    private static final List<String> LOGIN =
            List.of("AUTH", "replicaset:backup", SetUser.BACKUP.password(Scenario.PASSWORD));
    private static final List<String> KEEPALIVE = List.of("REPLCONF", "ACK", "0");

    private static final Pattern STREAM_START = Pattern.compile("\\+(CONTINUE [^\r]*)\r\n");

    private static final Pattern SNAPSHOT_START = Pattern.compile("\n*\\+FULLRESYNC (\\w+) (\\d+)\r\n\n*\\$(\\d+)\r\n");

    private final World world;
    private final Timeline time;
    private final SimCluster cluster;
    private final SimulatedBucket bucket;
    private final Path spool;
    private final WallClock clock;
    private @Nullable SimulatedArchiver process;
    private @Nullable RawConnection stream;
    private String master = "";
    private boolean isStreaming;
    private @Nullable RawConnection snapshot;
    private long nextSnapshotAt;

    SimArchiver(World world, SimCluster cluster, SimulatedBucket bucket) {
        this.world = world;
        this.time = world.time();
        this.cluster = cluster;
        this.bucket = bucket;
        this.spool = world.directory().resolve("spool");
        this.clock = new WallClock(time);
        step();
    }

    WallClock clock() {
        return clock;
    }

    /// The windows that the status would show.
    List<Window> windows() {
        return process == null ? List.of() : process.report().windows();
    }

    /// Ends the process without its last uploads. Another one starts in the next step.
    void kill() {
        disconnect();
        closeSnapshot();
        process = null;
    }

    private void step() {
        try {
            SimulatedArchiver running = process == null ? start() : process;
            copy(running);
            if (running.maintain()) {
                takeBase(running);
            }
        } catch (IOException _) {
            // The store has failed, or the stream has no mark for a base yet.
            world.trace().count("failed step of the archiver", 1);
        } catch (InterruptedException interrupted) {
            throw new IllegalStateException(interrupted);
        }
        time.after(STEP_NANOS, this::step);
    }

    private SimulatedArchiver start() throws IOException, InterruptedException {
        SimulatedArchiver started = bucket.startArchiver(
                cluster.setId(), spool, () -> new ArchiveClock.Now(clock.millis(), time.now() / MS));
        process = started;
        return started;
    }

    private void copy(SimulatedArchiver running) {
        RawConnection open = stream;
        if (open == null) {
            master = cluster.master().name();
            stream = connect(cluster.master(), List.of("REPLCONF", "replicaset-archive", "1"), running.requestStream());
            return;
        }
        try {
            read(open, running);
        } catch (IOException invalid) {
            throw new UncheckedIOException(invalid);
        }
        if (open.isBroken(SILENCE_NANOS) || !cluster.master().name().equals(master)) {
            disconnect();
        }
    }

    private void read(RawConnection open, SimulatedArchiver running) throws IOException {
        Matcher start = STREAM_START.matcher(open.received());
        if (!isStreaming && start.lookingAt()) {
            world.trace().add("archiver", "stream", master + " " + start.group(1));
            running.begin(new RespReply.Text(start.group(1)));
            open.consume(start.end());
            isStreaming = true;
        }
        if (isStreaming) {
            open.consume(running.take(open.received().getBytes(ISO_8859_1)));
            open.send(KEEPALIVE);
        }
    }

    private void disconnect() {
        Optional.ofNullable(stream).ifPresent(RawConnection::close);
        stream = null;
        isStreaming = false;
        try {
            if (process != null) {
                process.disconnect();
            }
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    /// Asks a random member for a snapshot, and gives up on it after [#BASE_TIMEOUT_NANOS].
    private void takeBase(SimulatedArchiver running) throws IOException, InterruptedException {
        if (time.now() >= nextSnapshotAt) {
            closeSnapshot();
            snapshot = connect(
                    time.anyOf(cluster.pods()), List.of("REPLCONF", "rdb-only", "1"), List.of("PSYNC", "?", "-1"));
            nextSnapshotAt = time.now() + BASE_TIMEOUT_NANOS;
        }
        String received = snapshot == null ? "" : snapshot.received();
        Matcher start = SNAPSHOT_START.matcher(received);
        if (start.lookingAt() && received.length() - start.end() == Integer.parseInt(start.group(3))) {
            var position = new StreamPosition(start.group(1), Long.parseLong(start.group(2)));
            running.saveBase(position, received.substring(start.end()).getBytes(ISO_8859_1));
            world.trace().add("archiver", "base", position);
            closeSnapshot();
        }
    }

    private void closeSnapshot() {
        Optional.ofNullable(snapshot).ifPresent(RawConnection::close);
        snapshot = null;
    }

    private RawConnection connect(Pod pod, List<String> replconf, List<String> psync) {
        return new RawConnection(world, HOST, pod.address(Pod.PORT), List.of(LOGIN, replconf, psync));
    }
}
