package io.redisreplicaset.datanode.engine.source;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.engine.replica.FakeUpstream;
import io.redisreplicaset.datanode.login.Seals;
import io.redisreplicaset.datanode.replication.replica.HandshakeParameters;
import io.redisreplicaset.datanode.server.WiredNode;
import java.nio.file.Path;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/// A master in epoch 1 that imports from a fake source. The test drives the source's side of both connections: the
/// replication link and the control connection.
final class ImportUnderTest {
    static final String SOURCE_ID = "a".repeat(40);
    static final String ACCESS = "token first\nhost source.example\nport 6380";

    final WiredNode node;

    /// The replication ID and offset that the source reports.
    String id = SOURCE_ID;

    long offset = 100;

    /// Extra lines for the source's `INFO replication` reply.
    String moreInfo = "";

    /// Overrides of the source's default replies, by request.
    final Map<String, String> answers = new HashMap<>();

    private int streamAttempt;
    private int controlAttempt;

    ImportUnderTest(Path directory, String... otherVoters) {
        node = WiredNode.member(directory, "cache-0", "repl-timeout 30", "save \"\"");
        node.promote(1, otherVoters);
    }

    /// Sends `REPLICASET SOURCE` with these arguments.
    String sourceCommand(String words) {
        return node.coordinatorCommand("SOURCE set-1 1 " + words);
    }

    /// @param access the connection settings, one `name value` pair per line
    static String sealed(String password, String access) {
        Base64.Encoder base64 = Base64.getEncoder();
        return Seals.of(
                password,
                access.lines()
                        .map(line -> line.split(" ", 2))
                        .map(field -> field[0] + " " + base64.encodeToString(field[1].getBytes(UTF_8)))
                        .collect(Collectors.joining("\n")));
    }

    /// Sends the source's connection settings to the master, which starts to open both connections.
    void link(String access) {
        streamAttempt = node.upstreams.attempts().size();
        controlAttempt = streamAttempt + 1;
        assertThat(sourceCommand("LINK " + sealed(WiredNode.SET_PASSWORD, access)))
                .doesNotStartWith("-");
    }

    /// Completes a full sync: the set holds the source's key `k` at offset 100, and both connections are idle.
    void follow() {
        follow(FakeUpstream.snapshotWith("k"));
    }

    /// @param snapshot an RDB with one byte per character
    void follow(String snapshot) {
        sourceCommand("BEGIN");
        link(ACCESS);
        line().opens();
        answer(); // the login
        answer(); // the first once-per-second INFO poll
        stream().completesHandshake();
        stream().sends("+FULLRESYNC " + id + " " + offset + "\r\n$" + snapshot.length() + "\r\n" + snapshot);
        assertThat(stream().takeRequests()).containsExactly("REPLCONF ACK 100");
    }

    /// Sets what the source says about itself and its one module.
    void runs(String infoServer, String module, int version) {
        String modules = "module:name=" + module + ",ver=" + version + ",api=1";
        answers.put("INFO server", "$" + infoServer.length() + "\r\n" + infoServer);
        answers.put("INFO modules", "$" + modules.length() + "\r\n" + modules);
    }

    FakeUpstream stream() {
        return node.upstreams.attempts().get(streamAttempt);
    }

    FakeUpstream line() {
        return node.upstreams.attempts().get(controlAttempt);
    }

    /// Advances the source's offset and sends the commands on its replication stream.
    void write(String... commands) {
        offset += stream().streams(commands);
    }

    /// Accepts the master's new replication connection and completes the handshake.
    ///
    /// @return the master's sync request
    String acceptStream() {
        streamAttempt = node.upstreams.attempts().size() - 1;
        return stream().completesHandshake();
    }

    void acceptStreamAsDataNode() {
        streamAttempt = node.upstreams.attempts().size() - 1;
        stream().completesHandshake("+" + HandshakeParameters.DATA_NODE_REPLY);
    }

    /// Accepts the master's new control connection.
    void acceptControlConnection() {
        controlAttempt = node.upstreams.attempts().size() - 1;
        line().opens();
    }

    /// Replies to all pending requests on the control connection.
    ///
    /// @return those requests, without INFO
    List<String> answer() {
        List<String> requests = line().takeRequests();
        assertThat(requests).endsWith("INFO replication");
        line().sendsLines(requests.stream().map(this::answerTo).toArray(String[]::new));
        return requests.stream().filter(each -> !each.startsWith("INFO ")).toList();
    }

    private String answerTo(String request) {
        String info = "role:master\r\nmaster_replid:" + id + "\r\nmaster_repl_offset:" + offset + "\r\n" + moreInfo;
        String usual = request.equals("INFO replication") ? "$" + info.length() + "\r\n" + info : "+OK";
        return answers.getOrDefault(request, usual);
    }
}
