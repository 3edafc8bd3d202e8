package io.redisreplicaset.operator.coordinator;

import io.redisreplicaset.operator.node.NodeConnection;
import io.redisreplicaset.operator.node.RespReply;
import io.redisreplicaset.operator.topology.model.Address;
import io.redisreplicaset.operator.topology.model.TrialSave;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.regex.Pattern;

/// Runs BGSAVE on one data node and waits for it to finish. It blocks, so run it on a dedicated thread.
public final class NodeSave {
    private static final Duration LONGEST_SAVE = Duration.ofHours(1);
    static final Duration REPLY = Duration.ofSeconds(10);
    private static final Duration POLL = Duration.ofMillis(200);
    private static final Pattern SAVE_SECONDS = Pattern.compile("(?m)^rdb_last_bgsave_time_sec:(\\d{1,9})");
    private static final Pattern DATABASE = Pattern.compile("(?m)^db(\\d{1,9}):keys=");

    private final NodeConnection node;
    private final InstantSource clock;
    private final Instant deadline;

    NodeSave(NodeConnection node, InstantSource clock) {
        this.node = node;
        this.clock = clock;
        this.deadline = clock.instant().plus(LONGEST_SAVE);
    }

    /// Connects to the data node, runs BGSAVE, and waits for the save to finish.
    ///
    /// @throws IOException if the node is unreachable, rejects BGSAVE, or does not finish in time
    public static void of(SetRuntime runtime, String name, Address address, InstantSource clock)
            throws IOException, InterruptedException {
        try (NodeConnection node = runtime.connect(name, address, REPLY)) {
            new NodeSave(node, clock).run();
        }
    }

    /// Saves twice. The save at shutdown needs space beside a snapshot of the present data, which only the second one
    /// tests.
    TrialSave trial(String runId) throws IOException, InterruptedException {
        run();
        run();
        Duration took = Duration.ofSeconds(highest(SAVE_SECONDS, info()));
        return new TrialSave(runId, clock.instant(), took, highest(DATABASE, info("keyspace")), "");
    }

    private static int highest(Pattern number, String info) {
        return number.matcher(info)
                .results()
                .mapToInt(match -> Integer.parseInt(match.group(1)))
                .max()
                .orElse(0);
    }

    /// A save that was cancelled, as by a full sync, leaves the status `ok`. Only the time of the last save shows that
    /// it must be repeated.
    void run() throws IOException, InterruptedException {
        while (true) {
            String before = info();
            boolean isIdle = before.contains("rdb_current_bgsave_time_sec:-1");
            if (isIdle && tryStartSave() && !lastSaveLine(awaitSaveFinished()).equals(lastSaveLine(before))) {
                return;
            }
            pause();
        }
    }

    private static String lastSaveLine(String info) throws IOException {
        return info.lines()
                .filter(line -> line.startsWith("rdb_last_save_time:"))
                .findFirst()
                .orElseThrow(() -> new IOException("INFO has no rdb_last_save_time"));
    }

    /// Sends BGSAVE and returns true only if a new save started right away. A save that was already running may
    /// miss recent writes. If the save is merely scheduled, the caller cannot tell when it starts.
    private boolean tryStartSave() throws IOException {
        RespReply reply = node.call(REPLY, List.of("BGSAVE"));
        if (reply instanceof RespReply.Failure(String error) && !error.contains("in progress")) {
            throw new IOException("BGSAVE was rejected: " + error);
        }
        return reply.equals(new RespReply.Text("Background saving started"));
    }

    /// Polls `INFO persistence`, and returns the first output that shows no save in progress.
    private String awaitSaveFinished() throws IOException, InterruptedException {
        String info = info();
        while (!info.contains("rdb_bgsave_in_progress:0")) {
            pause();
            info = info();
        }
        if (!info.contains("rdb_last_bgsave_status:ok")) {
            throw new IOException(TrialSave.WRITE_FAILED);
        }
        return info;
    }

    private String info() throws IOException {
        return info("persistence");
    }

    private String info(String section) throws IOException {
        RespReply reply = node.call(REPLY, List.of("INFO", section));
        if (!(reply instanceof RespReply.Bulk(String info))) {
            throw new IOException("INFO: expected a bulk string, got %.200s".formatted(reply));
        }
        return info;
    }

    private void pause() throws IOException, InterruptedException {
        if (clock.instant().isAfter(deadline)) {
            throw new IOException(
                    "BGSAVE did not finish within " + LONGEST_SAVE.toMinutes() + " minutes; see the data node's log");
        }
        Thread.sleep(POLL);
    }
}
