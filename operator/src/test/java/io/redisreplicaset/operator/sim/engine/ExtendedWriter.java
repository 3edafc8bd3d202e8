package io.redisreplicaset.operator.sim.engine;

import static io.redisreplicaset.operator.sim.engine.Timeline.MS;

import io.redisreplicaset.datanode.resp.RespValue;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// A client that keeps writing JSON documents and Bloom filters through one set's Service.
final class ExtendedWriter {
    private static final Set<String> EXPECTED_ERRORS =
            Set.of("LOADING", "MASTERDOWN", "NOQUORUM", "NOREPLICAS", "READONLY");

    /// The refusal of a type's first key while a member has not answered.
    private static final String GATE_ERROR = "has not answered, and may run an older release";

    private static final String MISSING_DOCUMENT = "key that doesn't exist";
    private static final int MEMBERS = 40;
    private static final int MAX_MEMBER_BYTES = 600;

    private final World world;
    private final Timeline time;
    private final SimCluster cluster;
    private final ExtendedHistory history;
    private @Nullable RespConnection connection;
    private boolean isPaused;

    ExtendedWriter(World world, SimCluster cluster, ExtendedHistory history) {
        this.world = world;
        this.time = world.time();
        this.cluster = cluster;
        this.history = history;
        next();
    }

    void pause(boolean pauses) {
        isPaused = pauses;
    }

    private void next() {
        time.after(time.between(0, 300 * MS), () -> {
            if (isPaused) {
                next();
                return;
            }
            switch (time.random().nextInt(3)) {
                case 0 -> append();
                case 1 -> add();
                default -> changeOtherDocument();
            }
        });
    }

    private void append() {
        History array = history.array();
        String element = array.newElement();
        long floor = array.floor();
        call(
                List.of(
                        List.of("JSON.SET", ExtendedHistory.ARRAY, "$", "[]", "NX"),
                        List.of("JSON.ARRAPPEND", ExtendedHistory.ARRAY, ".", '"' + element + '"')),
                reply -> array.appended(element, floor, ((RespValue.Int) reply).value()));
    }

    /// The filter starts small, so that it grows several times in each run.
    private void add() {
        String item = history.newItem();
        call(
                List.of(List.of("BF.INSERT", ExtendedHistory.FILTER, "ERROR", "1e-15", "CAPACITY", "2", "ITEMS", item)),
                reply -> history.added(item, ExtendedHistory.flags(reply).getFirst()));
    }

    /// The document outgrows one allocation. Only the digests check it.
    private void changeOtherDocument() {
        String name = "m" + time.between(1, MEMBERS);
        String text = "t".repeat((int) time.between(1, MAX_MEMBER_BYTES));
        List<String> merge =
                List.of("JSON.MERGE", "document", "$", "{\"%s\":{\"n\":1,\"text\":\"%s\"}}".formatted(name, text));
        List<String> edit = time.oneIn(4)
                ? List.of("JSON.DEL", "document", "$.m" + time.between(1, MEMBERS))
                : List.of("JSON.NUMINCRBY", "document", "$..n", "0.1");
        call(List.of(merge, edit), _ -> {});
    }

    /// @param onSuccess receives the last reply, unless that is an error
    private void call(List<List<String>> commands, Consumer<RespValue> onSuccess) {
        if (connection == null || connection.isClosed()) {
            connection = new RespConnection(world, SimClient.HOST, cluster.service());
        }
        connection.call(
                commands,
                Duration.ofSeconds(1),
                replies -> {
                    // The first command creates the key. `Async` may lose that write before the second one runs.
                    boolean mayLackKey =
                            replies.getFirst() instanceof RespValue.Failure || !history.promisesDurability();
                    replies.forEach(reply -> checkError(reply, mayLackKey));
                    if (!(replies.getLast() instanceof RespValue.Failure)) {
                        onSuccess.accept(replies.getLast());
                        world.trace().count("acknowledged " + commands.getLast().getFirst(), 1);
                    }
                    next();
                },
                _ -> next());
    }

    private void checkError(RespValue reply, boolean mayLackKey) {
        if (!(reply instanceof RespValue.Failure)) {
            return;
        }
        String error = reply.asText();
        String code = error.split(" ", 2)[0];
        boolean isExpected = EXPECTED_ERRORS.contains(code)
                || (code.equals("OOM") && cluster.mayLackMemory())
                || error.contains(GATE_ERROR)
                || (mayLackKey && error.contains(MISSING_DOCUMENT));
        if (!isExpected) {
            throw new AssertionError("unexpected error from " + cluster.name() + ": " + error);
        }
    }
}
