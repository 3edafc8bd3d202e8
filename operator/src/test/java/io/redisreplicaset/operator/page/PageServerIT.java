package io.redisreplicaset.operator.page;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.redisreplicaset.operator.api.Reason;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.api.SpecYaml;
import io.redisreplicaset.operator.topology.SetFixture;
import io.redisreplicaset.operator.topology.model.Action;
import java.io.IOException;
import java.net.Socket;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class PageServerIT {
    /// More than the buffers of a socket hold.
    private static final int HUGE_CHARS = 12_000_000;

    private final AtomicReference<Instant> now = new AtomicReference<>(Instant.EPOCH);
    private final SetJournal journal = new SetJournal();
    private final AtomicInteger hugeFrames = new AtomicInteger();
    private final List<Socket> streams = new ArrayList<>();
    private PageServer server;
    private PageClient visit;

    @BeforeEach
    void serve() throws IOException {
        server = new PageServer(0, now::get);
        server.show(new DashboardSource(() -> List.of(set("shop/cache"), set("bank/ledger")), Optional.empty()));
        visit = new PageClient(server.address());
    }

    private DashboardSet set(String id) {
        RedisReplicaSet resource = new RedisReplicaSet();
        resource.setSpec(SpecYaml.spec("{replicas: 3}"));
        SetFixture sketch =
                SetFixture.running(3).with(1, node -> node.offset = 60).with(2, node -> node.silent());
        boolean isHuge = hugeFrames.getAndUpdate(left -> Math.max(0, left - 1)) > 0;
        String entrance = isHuge ? "x".repeat(HUGE_CHARS) : "Service";
        return new DashboardSet(id, entrance, resource, () -> Optional.of(sketch.view()), journal);
    }

    @AfterEach
    void end() throws IOException {
        for (Socket stream : streams) {
            stream.close();
        }
        server.close();
    }

    @Test
    void an_update_lists_all_sets_and_details_the_selected_one() throws IOException {
        JsonNode frame = visit.frame("shop%2Fcache");

        assertThat(frame.path("sets").findValuesAsText("id")).containsExactly("bank/ledger", "shop/cache");
        assertThat(frame.at("/set/id").asText()).isEqualTo("shop/cache");
        assertThat(frame.at("/set/nodes/0/said/writes").asText()).isEqualTo("open");
        assertThat(frame.at("/set/nodes/1/said/upstream").asText()).isEqualTo(SetFixture.name(0));
        assertThat(frame.at("/set/nodes/1/said/lagBytes").asLong()).isEqualTo(40);
        assertThat(frame.at("/set/nodes/2/said").isNull()).isTrue();
        assertThat(visit.frame("gone").at("/set/id").asText()).isEqualTo("bank/ledger");
    }

    @Test
    void only_the_latest_events_are_kept_and_long_ones_are_truncated() throws IOException {
        for (int count = 1; count <= 100; count++) {
            journal.add(Action.emit(Reason.NODE_FAILED, count + "\n".repeat(2_000)), Instant.EPOCH);
        }

        List<String> messages = visit.frame("").at("/set/events").findValuesAsText("message");

        assertThat(messages).hasSize(SetJournal.MAX_EVENTS);
        assertThat(messages.getFirst()).startsWith("100").hasSize(SetJournal.MAX_MESSAGE_CHARS);
    }

    @Test
    void a_read_only_page_rejects_button_requests() throws IOException {
        assertThat(visit.answer("POST /nodes/cache-0/kill")).contains(" 403 ").endsWith("this dashboard is read-only");
    }

    @Test
    void serves_its_own_files_and_no_others() throws IOException {
        assertThat(visit.answer("GET /")).contains(" 200 ", "frame-ancestors 'none'", "<!doctype html>");
        assertThat(visit.answer("GET /../logback.xml")).contains(" 404 ");
    }

    @Test
    void viewers_are_limited_and_a_stalled_one_is_disconnected_for_a_new_one() throws IOException {
        hugeFrames.set(1);
        Socket deaf = enter("shop%2Fcache");
        await().atMost(Duration.ofMinutes(1)).until(() -> hugeFrames.get() == 0);
        while (streams.size() < SseSubscribers.MAX_VIEWERS) {
            enter("");
        }

        assertThat(visit.answer("GET /events")).contains(" 503 ");
        journal.add(Action.emit(Reason.FAILOVER_STARTED, "is not kept waiting"), Instant.EPOCH);
        now.set(Instant.EPOCH.plus(SseSubscribers.STALLED).plusSeconds(1));

        assertThat(visit.frame("").toString()).contains("is not kept waiting");
        assertThat(deaf.getInputStream().readNBytes(2 * HUGE_CHARS).length).isLessThan(HUGE_CHARS);
    }

    private Socket enter(String set) throws IOException {
        Socket stream = visit.send("GET /events?" + set);
        streams.add(stream);
        assertThat(PageClient.lines(stream).readLine()).contains(" 200 ");
        return stream;
    }
}
