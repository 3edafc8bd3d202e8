package io.redisreplicaset.datanode.wire;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.resp.RespValue;
import io.redisreplicaset.datanode.server.NodeProcess;
import io.redisreplicaset.datanode.server.NodeProcess.LaunchOptions;
import io.redisreplicaset.testing.GrowingPoll;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.awaitility.Awaitility;

/// One node of a set under test, and the coordinator's connection to it.
final class Member implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    /// The errors of a node whose main thread or disk has stalled, which can happen on a busy machine.
    /// The node protocol requires the coordinator to ask again. Tests of these errors use [#coordinator].
    private static final Pattern STALLED =
            Pattern.compile("BUSY This data node is running a long command.*|DISKERROR .*the disk is not responding");

    private final String name;
    private final String setId;
    private final LaunchOptions options;
    private NodeProcess process;
    private Wire control;

    private Member(String name, String setId, LaunchOptions options, NodeProcess process) {
        this.name = name;
        this.setId = setId;
        this.options = options;
        this.process = process;
        this.control = coordinator();
    }

    static Member start(String setId, String name, LaunchOptions options) throws IOException {
        return new Member(name, setId, options, NodeProcess.serving(options));
    }

    String name() {
        return name;
    }

    int port() {
        return process.port();
    }

    String address() {
        return "127.0.0.1:" + port();
    }

    NodeProcess process() {
        return process;
    }

    Wire client() {
        return new Wire(port());
    }

    /// Opens a connection that is authenticated as the coordinator.
    Wire coordinator() {
        Wire wire = new Wire(port());
        assertThat(wire.callText("AUTH", "replicaset", NodeProcess.SET_PASSWORD))
                .isEqualTo("OK");
        return wire;
    }

    /// Opens a connection that is authenticated as another node of the set.
    Wire peer() {
        Wire wire = new Wire(port());
        assertThat(wire.callText("AUTH", "replicaset:node", NodeProcess.NODE_PASSWORD))
                .isEqualTo("OK");
        return wire;
    }

    /// Restarts the exited node with the same directory and port.
    void startAgain() throws IOException {
        startAgainAs(Optional.empty());
    }

    /// @param release empty for this build
    void startAgainAs(Optional<Path> release) throws IOException {
        control.close();
        process = NodeProcess.serving(options.atPort(port()).ofRelease(release));
        control = coordinator();
    }

    // ------------------------------------------------------------------ commands

    String command(String... words) {
        RespValue reply = reply(words);
        return reply instanceof RespValue.Failure(String text) ? "-" + text : "+" + reply.asText();
    }

    RespValue reply(String... words) {
        String[] all = new String[words.length + 1];
        all[0] = "REPLICASET";
        System.arraycopy(words, 0, all, 1, words.length);
        RespValue reply = control.call(all);
        if (!isStalled(reply)) {
            return reply;
        }
        return Awaitility.await(name + " is no longer stalled")
                .atMost(TIMEOUT)
                .until(() -> control.call(all), next -> !isStalled(next));
    }

    private static boolean isStalled(RespValue reply) {
        return reply instanceof RespValue.Failure(String text)
                && STALLED.matcher(text).matches();
    }

    private Status accepted(String... words) {
        RespValue reply = reply(words);
        assertThat(reply)
                .as("%s: REPLICASET %s", name, String.join(" ", words))
                .isNotInstanceOf(RespValue.Failure.class);
        return Status.of(reply);
    }

    Status status() {
        return accepted("STATUS");
    }

    String status(String key) {
        return status().text(key);
    }

    long number(String key) {
        return Long.parseLong(status(key));
    }

    String nodeId() {
        return status("nodeId");
    }

    Status fence(long epoch, String coordinator) {
        return accepted("FENCE", setId, Long.toString(epoch), coordinator);
    }

    Status promote(long epoch, String coordinator, int writeQuorum, List<String> voters) {
        List<String> words = new ArrayList<>(
                List.of("PROMOTE", setId, Long.toString(epoch), coordinator, Integer.toString(writeQuorum)));
        words.addAll(voters);
        return accepted(words.toArray(String[]::new));
    }

    Status follow(long epoch, Member upstream) {
        return accepted("FOLLOW", setId, Long.toString(epoch), "127.0.0.1", Integer.toString(upstream.port()));
    }

    Status pause(long millis) {
        return accepted("PAUSE", setId, Long.toString(millis));
    }

    void peers(List<Member> others) {
        List<String> words = new ArrayList<>(List.of("PEERS", setId));
        for (Member other : others) {
            words.addAll(List.of(other.name, "127.0.0.1", Integer.toString(other.port())));
        }
        assertThat(command(words.toArray(String[]::new))).isEqualTo("+OK");
    }

    void await(String key, String value) {
        Awaitility.await(name + ": " + key + " is " + value)
                .atMost(TIMEOUT)
                .pollInterval(new GrowingPoll(5))
                .untilAsserted(() -> assertThat(status(key)).isEqualTo(value));
    }

    @Override
    public void close() {
        control.close();
        process.close();
    }
}
