package io.redisreplicaset.datanode.engine.source;

import io.redisreplicaset.datanode.command.SourceQuery;
import io.redisreplicaset.datanode.command.client.SourceServer;
import io.redisreplicaset.datanode.engine.port.Clock;
import io.redisreplicaset.datanode.engine.replica.UpstreamConnection;
import io.redisreplicaset.datanode.resp.ReplyParser;
import io.redisreplicaset.datanode.resp.RespProtocolException;
import io.redisreplicaset.datanode.resp.RespValue;
import io.redisreplicaset.datanode.resp.RespWriter;
import io.redisreplicaset.datanode.source.SourceAccess;
import io.redisreplicaset.datanode.source.SourceInfo;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A second connection to the external Redis server being imported, used for commands rather than replication. It sends
/// one batch at a time, each followed by INFO to learn that server's offset. It reconnects automatically.
final class SourceControlConnection {
    private static final long TIMEOUT_NANOS = 5_000_000_000L;
    private static final long RETRY_NANOS = 500_000_000;
    private static final int MAX_REPLY_BYTES = 256 * 1024;

    /// One INFO per section, since Redis before 7.0 accepts only one. Redis returns an empty `replicaset` section.
    private static final List<List<String>> INFO =
            List.of(List.of("INFO", "keyspace"), List.of("INFO", "replicaset"), List.of("INFO", "replication"));

    interface Listener {
        /// Handles the result of a batch of commands, and the INFO reply that followed.
        ///
        /// @param refusal the first error reply to the commands; empty if there was none
        void onReply(Optional<String> refusal, SourceInfo info);

        /// Returns what to ask about the server's identity with the batch that is being sent.
        default SourceQuery nextQuery() {
            return SourceQuery.BASIC;
        }

        /// Receives the answer to [#nextQuery], just before [#onReply].
        default void onIdentity(SourceQuery asked, SourceServer server, SourceInfo info) {}

        void lost(String why);
    }

    private final Clock clock;
    private final SourceAccess access;
    private final UpstreamConnection.Connector connector;
    private final Listener listener;
    private @Nullable Attempt attempt;
    private long retryAtNanos;

    SourceControlConnection(
            Clock clock, SourceAccess access, UpstreamConnection.Connector connector, Listener listener) {
        this.clock = clock;
        this.access = access;
        this.connector = connector;
        this.listener = listener;
        this.retryAtNanos = clock.nanos();
    }

    /// Connects when a retry is due, and closes the connection when a reply has timed out.
    void maintain(long nowNanos) {
        Attempt present = attempt;
        if (present == null && nowNanos - retryAtNanos >= 0) {
            attempt = new Attempt();
        } else if (present != null && !isIdle() && nowNanos - present.sinceNanos > TIMEOUT_NANOS) {
            disconnect(access + " does not answer");
        }
    }

    boolean isIdle() {
        Attempt present = attempt;
        return present != null && present.isOpen && present.awaited == 0;
    }

    /// Sends the commands, followed by INFO. Requires [#isIdle].
    void request(List<List<String>> commands) {
        Objects.requireNonNull(attempt).send(commands);
    }

    void close() {
        Attempt present = attempt;
        attempt = null;
        if (present != null) {
            present.connection.abandon();
        }
    }

    private void disconnect(String why) {
        close();
        retryAtNanos = clock.nanos() + RETRY_NANOS;
        listener.lost(why);
    }

    /// One connection attempt. It gets no more callbacks once abandoned.
    private final class Attempt implements UpstreamConnection.Listener {
        private final UpstreamConnection connection = connector.connect(access.host(), access.port(), this);
        private final ReplyParser parser = new ReplyParser(MAX_REPLY_BYTES);
        private final List<RespValue> replies = new ArrayList<>();
        private long sinceNanos = clock.nanos();
        private int awaited;
        private SourceQuery query = SourceQuery.BASIC;

        /// The index of the query's first reply in the batch.
        private int queryAt;

        private boolean isOpen;
        private boolean isLoggedIn;

        @Override
        public void opened() {
            isOpen = true;
            send(access.login().stream().toList());
        }

        void send(List<List<String>> commands) {
            RespWriter writer = new RespWriter(256);
            query = listener.nextQuery();
            queryAt = commands.size();
            for (List<String> words : Stream.of(commands, query.requests(), INFO)
                    .flatMap(List::stream)
                    .toList()) {
                writer.texts(words);
                awaited++;
            }
            sinceNanos = clock.nanos();
            connection.send(writer.buffer(), 0, writer.length());
        }

        @Override
        public void received(byte[] bytes, int from, int to) {
            try {
                parser.feed(bytes, from, to - from);
                for (RespValue reply = parser.next(); reply != null; reply = parser.next()) {
                    replies.add(reply);
                }
            } catch (RespProtocolException strange) {
                disconnect(access + " sent an invalid RESP reply: " + strange.getMessage());
                return;
            }
            if (replies.size() > awaited) {
                disconnect(access + " sent an unexpected reply");
            } else if (replies.size() == awaited && awaited > 0) {
                handleReplies();
            }
        }

        private void handleReplies() {
            // A refusal of the query is no refusal of the batch.
            List<RespValue> identity =
                    replies.subList(queryAt, queryAt + query.requests().size());
            SourceServer server = query.parse(identity);
            identity.clear();
            Optional<String> refusal = firstError();
            boolean isRefused = replies.getLast() instanceof RespValue.Failure || (!isLoggedIn && isLoginRefused());
            if (isRefused) {
                disconnect(access + " answers " + refusal.orElseThrow());
                return;
            }
            SourceInfo info;
            try {
                info = SourceInfo.parse(replies.stream().map(Attempt::lines).collect(Collectors.joining("\n")));
            } catch (IllegalArgumentException useless) {
                disconnect(access + ": " + useless.getMessage());
                return;
            }
            isLoggedIn = true;
            replies.clear();
            awaited = 0;
            listener.onIdentity(query, server, info);
            listener.onReply(refusal, info);
        }

        /// Returns a reply as INFO text; a CONFIG GET reply becomes `name:value`.
        private static String lines(RespValue reply) {
            return reply instanceof RespValue.Sequence(List<RespValue> nameAndValue)
                    ? nameAndValue.stream().map(RespValue::asText).collect(Collectors.joining(":"))
                    : reply.asText();
        }

        private boolean isLoginRefused() {
            return replies.getFirst() instanceof RespValue.Failure;
        }

        private Optional<String> firstError() {
            return replies.stream()
                    .filter(RespValue.Failure.class::isInstance)
                    .map(RespValue::asText)
                    .findFirst();
        }

        @Override
        public void failed(String why) {
            disconnect(access + " can't be reached: " + why);
        }

        @Override
        public void closed() {
            String hint = isLoggedIn ? "" : " immediately: check whether it requires TLS or a client certificate";
            disconnect(access
                    + firstError().map(error -> " answers " + error).orElse(" has closed the connection" + hint));
        }
    }
}
