package io.redisreplicaset.datanode.engine.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.engine.ClientUnderTest;
import io.redisreplicaset.datanode.engine.replication.WiredLinks.Link;
import io.redisreplicaset.datanode.server.WiredNode;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// No data node of a `Quorum` set announces a write that a failover can undo. Here a commit needs all three voters.
final class UncommittedMessagesTest {
    private static final String EVENTS = "notify-keyspace-events KEA";

    /// Longer than the quorum timeout, and than a new master waits for its first commit.
    private static final long TIMEOUT_MILLIS = 10_100;

    private final WiredNode master;
    private final WiredNode second;
    private final WiredNode third;
    private final WiredLinks links = new WiredLinks();

    UncommittedMessagesTest(@TempDir Path directory) {
        master = WiredNode.member(directory, "cache-0", EVENTS);
        second = WiredNode.member(directory, "cache-1", EVENTS);
        third = WiredNode.member(directory, "cache-2", EVENTS);
        master.promote(1, second.status("nodeId"), third.status("nodeId"));
    }

    /// Attaches both replicas to the master and returns the link of `second`. That link alone cannot commit a write.
    private Link star() {
        Link link = links.follow(second, master, 1);
        links.follow(third, master, 1);
        return link;
    }

    private static ClientUnderTest listener(WiredNode node, String commands) {
        ClientUnderTest client = node.client();
        client.sendPipeline(commands.split(";", -1));
        return client;
    }

    private void write(String commands) {
        master.client().sendPipeline(commands.split(";", -1));
        master.runUntilIdle();
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "SUBSCRIBE news, PUBLISH news hello, hello",
        "PSUBSCRIBE n*, MULTI;SET k v;PUBLISH news hello;EXEC, hello",
        "SSUBSCRIBE news, SPUBLISH news hello, hello",
        "SUBSCRIBE scripted, 'EVAL redis.call(\"PUBLISH\",\"scripted\",\"hello\") 0', hello",
        "SUBSCRIBE __keyevent@0__:set, SET order v, order",
        "HELLO 3;CLIENT TRACKING ON;GET order, SET order v, invalidate",
        "HELLO 3;CLIENT TRACKING ON BCAST, SET order v, invalidate",
        "HELLO 3;CLIENT TRACKING ON, FLUSHALL, invalidate"
    })
    void subscribers_on_master_and_replica_get_a_message_only_after_its_write_is_committed(
            String listens, String writes, String expected) {
        Link fast = star();
        ClientUnderTest atMaster = listener(master, listens);
        ClientUnderTest atReplica = listener(second, listens);

        write(writes);
        WiredLinks.carry(fast);
        assertThat(second.offset()).isEqualTo(master.offset());
        assertThat(atMaster.received()).isEmpty();
        assertThat(atReplica.received()).isEmpty();
        links.carryAll();

        assertThat(atMaster.received()).contains(expected);
        assertThat(atReplica.received()).contains(expected);
        assertThat(second.offset()).isEqualTo(master.offset());
    }

    @Test
    void an_expired_event_waits_until_the_deletion_is_committed() {
        star();
        write("SET session v PX 500");
        links.carryAll();
        ClientUnderTest subscriber = listener(master, "SUBSCRIBE __keyevent@0__:expired");

        master.advance(1000);
        assertThat(subscriber.received()).isEmpty();
        links.carryAll();

        assertThat(subscriber.received()).contains("session");
    }

    @Test
    void a_message_published_by_a_busy_script_is_held_until_committed() {
        star();
        master.ask("CONFIG SET busy-reply-threshold 100");
        ClientUnderTest subscriber = listener(master, "SUBSCRIBE news");
        ClientUnderTest other = master.client();
        List<String> replies = new ArrayList<>();
        master.engine.scheduler.onScriptYield(() -> replies.add(other.send("GET k")));

        master.engine.clock.nanosPerRead(1_000_000);
        master.client().send("EVAL", "redis.call('PUBLISH','news','hello') for i=1,1000000 do end", "0");
        master.engine.runIteration();
        master.engine.clock.nanosPerRead(0);
        assertThat(replies).anyMatch(reply -> reply.startsWith("-BUSY "));
        assertThat(subscriber.received()).isEmpty();
        links.carryAll();

        assertThat(subscriber.received()).contains("hello");
    }

    @Test
    void replies_do_not_overtake_pubsub_messages_that_await_a_quorum() {
        star();
        ClientUnderTest subscriber = listener(master, "SUBSCRIBE news");

        write("PUBLISH news first");
        assertThat(subscriber.send("PING")).isEmpty();
        write("PUBLISH news second");
        links.carryAll();

        assertThat(subscriber.received()).containsSubsequence("first", "pong", "second");
    }

    @Test
    void monitor_output_does_not_wait_for_a_quorum() {
        ClientUnderTest monitor = listener(master, "MONITOR");

        write("SET k v");

        assertThat(monitor.received()).contains("\"SET\" \"k\" \"v\"");
    }

    @Test
    void a_commit_timeout_disconnects_subscribers_without_delivering_the_message() {
        Link fast = star();
        ClientUnderTest atMaster = listener(master, "SUBSCRIBE news");
        ClientUnderTest atReplica = listener(second, "SUBSCRIBE news");
        write("PUBLISH news lost");
        WiredLinks.carry(fast);

        master.advance(TIMEOUT_MILLIS);
        second.advance(TIMEOUT_MILLIS);

        assertThat(atMaster.received() + atReplica.received()).isEmpty();
        assertThat(atMaster.isDisconnected()).isTrue();
        assertThat(atReplica.isDisconnected()).isTrue();
    }

    @Test
    void a_chained_replica_delivers_a_message_after_receiving_the_commit_offset() {
        Link upper = links.follow(second, master, 1);
        Link lower = links.follow(third, second, 1);
        ClientUnderTest subscriber = listener(third, "SUBSCRIBE news");

        write("PUBLISH news hello");
        upper.carry();
        WiredLinks.carry(lower);
        assertThat(third.offset()).isEqualTo(master.offset());
        assertThat(subscriber.received()).isEmpty();
        links.carryAll();

        assertThat(subscriber.received()).contains("hello");
        assertThat(third.offset()).isEqualTo(master.offset());
    }

    @Test
    void the_master_does_not_send_its_commit_offset_while_no_replica_has_a_message_waiting() {
        Link link = star();
        write("PUBLISH news hello");
        links.carryAll();
        long before = Long.parseLong(second.info("total_net_repl_input_bytes")) - second.offset();

        write("PUBLISH news again");
        links.carryAll();

        assertThat(Long.parseLong(second.info("total_net_repl_input_bytes")) - second.offset())
                .isEqualTo(before);
        assertThat(link.atUpstream().isDisconnected()).isFalse();
    }

    @Test
    void replicas_deliver_immediately_if_their_upstream_does_not_report_commits() {
        // An older release ignores the capability.
        Link upper = links.follow(second, master, 1, request -> request.replace(" capa replicaset-commit", ""));
        Link lower = links.follow(third, second, 1);
        ClientUnderTest atRelay = listener(second, "SUBSCRIBE news");
        ClientUnderTest atEnd = listener(third, "SUBSCRIBE news");

        write("PUBLISH news hello");
        upper.carry();
        lower.carry();

        assertThat(atRelay.received()).contains("hello");
        assertThat(atEnd.received()).contains("hello");
        assertThat(upper.ofReplica().takeRequests()).noneMatch(request -> request.contains("replicaset-await"));
    }

    @Test
    void the_master_does_not_send_its_commit_offset_to_an_external_replica() {
        star();
        FakeReplica redis = FakeReplica.online(master, 7001);
        listener(second, "SUBSCRIBE news");

        write("PUBLISH news hello");
        links.carryAll();

        assertThat(redis.stream())
                .filteredOn(command -> !command.startsWith("REPLCONF GETACK * replicaset-time "))
                .containsExactly("SELECT 0", "PUBLISH news hello");
    }

    @Test
    void a_message_published_on_a_replica_is_delivered_immediately() {
        Link fast = star();
        write("SET uncommitted v");
        WiredLinks.carry(fast);
        ClientUnderTest subscriber = listener(second, "SUBSCRIBE local");

        second.ask("PUBLISH local hello");

        assertThat(subscriber.received()).contains("hello");
    }

    @Test
    void an_uncommitted_message_is_delivered_once_the_new_master_commits_its_write() {
        Link fast = star();
        ClientUnderTest subscriber = listener(second, "SUBSCRIBE news");
        write("PUBLISH news kept");
        WiredLinks.carry(fast);

        third.coordinatorCommand("FENCE set-1 2 me");
        second.promote(2, third.status("nodeId"));
        assertThat(subscriber.received()).isEmpty();
        links.follow(third, second, 2);

        assertThat(subscriber.received()).contains("kept");
    }

    @Test
    void an_uncommitted_message_is_dropped_when_a_failover_loses_its_write() {
        Link fast = star();
        ClientUnderTest subscriber = listener(second, "SUBSCRIBE news");
        write("PUBLISH news undone");
        WiredLinks.carry(fast);

        second.coordinatorCommand("FENCE set-1 2 me");
        third.promote(2, second.status("nodeId"));
        links.follow(second, third, 2);

        assertThat(third.status("committedEpoch")).isEqualTo("2");
        assertThat(subscriber.received()).isEmpty();
        assertThat(subscriber.isDisconnected()).isTrue();
    }

    /// A switchover begins while a message has reached only `second`; returns the state of its subscriber.
    private byte[] carriedWithHeldMessage() {
        Link fast = star();
        ClientUnderTest subscriber = listener(master, "SUBSCRIBE news");
        subscriber.connection.asksForMaster = true;
        write("PUBLISH news held");
        subscriber.send("PING");
        WiredLinks.carry(fast);
        master.coordinatorCommand("PAUSE set-1 5000");
        master.coordinatorCommand("FENCE set-1 2 me");
        second.coordinatorCommand("FENCE set-1 2 me");
        third.coordinatorCommand("FENCE set-1 2 me");
        assertThat(subscriber.received()).isEmpty();
        assertThat(subscriber.connection.carriedState).isNotEmpty();
        return subscriber.connection.carriedState;
    }

    private static ClientUnderTest arrives(WiredNode node, byte[] state) {
        ClientUnderTest client = node.client();
        node.engine.sessions.receive(client.client(), state);
        node.runUntilIdle();
        return client;
    }

    @Test
    void after_a_switchover_the_new_master_delivers_the_uncommitted_messages_of_a_subscriber_in_order() {
        byte[] state = carriedWithHeldMessage();
        second.promote(2, third.status("nodeId"));
        second.client().send("PUBLISH news later");

        ClientUnderTest subscriber = arrives(second, state);
        assertThat(subscriber.received()).isEmpty();
        links.follow(third, second, 2);

        assertThat(subscriber.received()).containsSubsequence("held", "pong", "later");
        assertThat(subscriber.isDisconnected()).isFalse();
    }

    @Test
    void a_switchover_closes_a_subscriber_whose_pending_message_did_not_reach_the_new_master() {
        byte[] state = carriedWithHeldMessage();
        third.promote(2);
        // The new master's offset now passes that of the message, and another epoch begins after it.
        third.ask("SET other " + "x".repeat(500));
        third.promote(3);

        ClientUnderTest subscriber = arrives(third, state);

        assertThat(subscriber.received()).startsWith("-READONLY ").contains("writes that did not reach the new master");
        assertThat(subscriber.isDisconnected()).isTrue();
    }
}
