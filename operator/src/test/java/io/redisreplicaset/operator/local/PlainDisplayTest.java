package io.redisreplicaset.operator.local;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.api.DataNodeStatus;
import io.redisreplicaset.operator.api.LinkStatus;
import io.redisreplicaset.operator.api.NodeRole;
import io.redisreplicaset.operator.api.Phase;
import io.redisreplicaset.operator.api.Reason;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.api.RedisReplicaSetStatus;
import io.redisreplicaset.operator.api.SourceState;
import io.redisreplicaset.operator.api.SourceStatus;
import io.redisreplicaset.operator.topology.model.Action;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

final class PlainDisplayTest {
    private static final Instant TEN = Instant.parse("2026-11-21T10:00:00Z");

    private final AtomicReference<Instant> now = new AtomicReference<>(TEN);
    private final ByteArrayOutputStream printed = new ByteArrayOutputStream();
    private final PlainDisplay display =
            new PlainDisplay(new PrintStream(printed, true, StandardCharsets.UTF_8), now::get, ZoneOffset.UTC);

    @Test
    void events_are_printed_in_aligned_columns() {
        display.event(Action.emit(Reason.FAILOVER_STARTED, "cache-0: it does not answer"));
        pass(131);
        display.event(Action.emit(Reason.FAILOVER_TARGET_SELECTED, "cache-1 holds 4:1234"));
        display.event(Action.emit(Reason.PAUSED, "spec.paused is true"));

        assertThat(lines())
                .containsExactly(
                        "10:00:00.000  Warning  FailoverStarted         cache-0: it does not answer",
                        "10:00:00.131  Normal   FailoverTargetSelected  cache-1 holds 4:1234",
                        "10:00:00.131  Normal   Paused                  spec.paused is true");
    }

    @Test
    void a_stable_set_is_printed_once_with_its_nodes() {
        for (int refresh = 0; refresh < 10; refresh++) {
            show(DisplayFixture.running(TEN));
            pass(1000);
        }

        assertThat(lines())
                .containsExactly(
                        "NAME    REPLICAS   READY   MASTER    PHASE     AGE   EPOCH   DURABILITY   TOPOLOGY   LAST-FAILOVER",
                        "cache   3          3       cache-0   Running   0s    4       Quorum       Chain",
                        "  NODE      ROLE      UPSTREAM   READY   LINK   PORT   PID",
                        "  cache-0   master               true           7010   100",
                        "  cache-1   replica   cache-0    true    up     7011   101",
                        "  cache-2   replica   cache-1    true    up     7012   102");
    }

    @Test
    void an_import_adds_source_columns_and_prints_a_row_when_they_change() {
        show(DisplayFixture.running(TEN));

        assertThat(linesOf(() -> show(with(new SourceStatus(SourceState.COPYING, null, "abc")))))
                .satisfiesExactly(
                        header -> assertThat(header).endsWith("LAST-FAILOVER   SOURCE    SOURCE-LAG"),
                        row -> assertThat(row).endsWith(" Copying"));
        assertThat(linesOf(() -> show(with(new SourceStatus(SourceState.FOLLOWING, 5L, "abc")))))
                .satisfiesExactly(row -> assertThat(row).endsWith(" Following   5"));
    }

    private static RedisReplicaSet with(SourceStatus source) {
        RedisReplicaSet set = DisplayFixture.running(TEN);
        set.setStatus(set.getStatus().toBuilder().source(source).build());
        return set;
    }

    @Test
    void a_status_change_prints_one_row_without_repeating_the_header() {
        show(DisplayFixture.running(TEN));
        pass(5000);
        RedisReplicaSet set = DisplayFixture.running(TEN);
        set.setStatus(set.getStatus().toBuilder()
                .readyReplicas(2)
                .phase(Phase.DEGRADED)
                .build());

        assertThat(linesOf(() -> show(set)))
                .containsExactly("cache   3          2       cache-0   Degraded   5s    4       Quorum       Chain");
    }

    @Test
    void a_changed_topology_is_printed_once_the_set_is_stable_again() {
        show(DisplayFixture.running(TEN));
        RedisReplicaSet moved = DisplayFixture.running(TEN);
        moved.setStatus(moved.getStatus().toBuilder()
                .nodes(List.of(
                        DisplayFixture.node("cache-0", NodeRole.MASTER, null, LinkStatus.NONE),
                        DisplayFixture.node("cache-1", NodeRole.REPLICA, "cache-0", LinkStatus.UP),
                        DisplayFixture.node("cache-2", NodeRole.REPLICA, "cache-0", LinkStatus.UP)))
                .build());
        RedisReplicaSet changing = DisplayFixture.running(TEN);
        changing.setStatus(moved.getStatus().toBuilder().phase(Phase.DEGRADED).build());

        assertThat(linesOf(() -> show(changing))).hasSize(1).allMatch(line -> line.startsWith("cache "));
        assertThat(linesOf(() -> show(moved))).contains("  cache-2   replica   cache-0    true    up     7012   102");
    }

    @Test
    void node_rows_that_predate_a_master_change_are_not_printed() {
        RedisReplicaSet set = DisplayFixture.running(TEN);
        set.setStatus(set.getStatus().toBuilder().master("cache-1").build());

        assertThat(linesOf(() -> show(set))).noneMatch(line -> line.startsWith("  "));
    }

    @Test
    void a_set_without_a_status_is_not_printed() {
        RedisReplicaSet set = DisplayFixture.running(TEN);
        set.setStatus(RedisReplicaSetStatus.empty());

        assertThat(linesOf(() -> show(set))).isEmpty();
    }

    @Test
    void a_process_restart_alone_prints_no_new_rows() {
        show(DisplayFixture.running(TEN));
        RedisReplicaSet restarted = DisplayFixture.running(TEN);
        restarted.setStatus(restarted.getStatus().toBuilder()
                .nodes(restarted.getStatus().nodes().stream()
                        .map(PlainDisplayTest::restarted)
                        .toList())
                .build());

        assertThat(linesOf(() -> show(restarted))).isEmpty();
    }

    @Test
    void a_broken_pipe_is_detected() {
        PlainDisplay broken = new PlainDisplay(
                new PrintStream(
                        new OutputStream() {
                            @Override
                            public void write(int octet) throws IOException {
                                throw new IOException("Broken pipe");
                            }
                        },
                        true,
                        StandardCharsets.UTF_8),
                now::get,
                ZoneOffset.UTC);

        assertThat(display.isBroken()).isFalse();
        broken.printLine("hello");
        assertThat(broken.isBroken()).isTrue();
    }

    private void show(RedisReplicaSet set) {
        display.show(set, DisplayFixture.nodeLines(set));
    }

    private void pass(long millis) {
        now.updateAndGet(instant -> instant.plusMillis(millis));
    }

    private List<String> lines() {
        return printed.toString(StandardCharsets.UTF_8).lines().toList();
    }

    private List<String> linesOf(Runnable printing) {
        printed.reset();
        printing.run();
        return lines();
    }

    private static DataNodeStatus restarted(DataNodeStatus node) {
        return new DataNodeStatus(
                node.name(),
                node.role(),
                node.upstream(),
                node.ready(),
                node.linkStatus(),
                node.intact(),
                node.revision(),
                node.nodeId(),
                "another");
    }
}
