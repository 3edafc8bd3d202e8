package io.redisreplicaset.operator.archiver;

import io.redisreplicaset.operator.archive.StreamPosition;
import io.redisreplicaset.operator.archive.Timeline;
import io.redisreplicaset.operator.failure.PlainReason;
import io.redisreplicaset.operator.node.NodeConnection;
import io.redisreplicaset.operator.node.RespReply;
import io.redisreplicaset.operator.topology.model.Address;
import java.io.IOException;
import java.net.ProtocolException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Reads the replication stream from the master into the spool, and follows failovers.
final class StreamCopier {
    private static final Logger LOG = LoggerFactory.getLogger(StreamCopier.class);

    /// A serving master sends a notice ten times a second, or once at the lowest `hz`.
    private static final Duration SILENCE = Duration.ofSeconds(3);

    private static final Duration ACK_INTERVAL = Duration.ofMillis(500);
    private static final Duration SPOOL_POLL = Duration.ofMillis(100);

    private static final Pattern CONTINUE = Pattern.compile("CONTINUE ([0-9a-f]{40}) ([1-9]\\d{0,17})(?: (\\w+))?");

    private final ArchivedStream stream;
    private final SegmentWriter writer;
    private final Problems problems;
    private volatile Optional<Address> master = Optional.empty();
    private volatile @Nullable NodeConnection connection;
    private volatile boolean isStopped;

    StreamCopier(ArchivedStream stream, Problems problems) {
        this.stream = stream;
        this.problems = problems;
        this.writer = new SegmentWriter(stream.spool(), stream.read(Timeline::lastSegment), stream);
    }

    /// The master that it is reading from.
    Optional<Address> master() {
        return master;
    }

    /// Copies until the connection breaks or the spool is full. It then disconnects rather than stop reading, so that
    /// the master holds no memory for it.
    void copy() throws IOException, InterruptedException {
        while (stream.spool().isFull()) {
            Thread.sleep(SPOOL_POLL);
        }
        SetNodes.Roles roles = stream.nodes().find(0);
        try (NodeConnection open = stream.nodes().connect(roles.master())) {
            connection = open;
            if (isStopped) {
                throw new InterruptedException();
            }
            begin(open, roles.master());
            master = Optional.of(roles.master());
            copy(open, roles);
        } finally {
            try {
                writer.end();
            } finally {
                master = Optional.empty();
            }
        }
    }

    private void copy(NodeConnection open, SetNodes.Roles roles) throws IOException, InterruptedException {
        try {
            CommandScanner scanner = new CommandScanner(open.stream(SILENCE));
            long ackedNanos = System.nanoTime();
            while (true) {
                CommandScanner.Kind kind = scanner.next();
                writer.take(kind, scanner, roles.setId());
                boolean isTime = kind == CommandScanner.Kind.TIME_NOTICE || kind == CommandScanner.Kind.TIME_RECORD;
                if (isTime && stream.spool().isFull()) {
                    return;
                }
                if (isTime && System.nanoTime() - ackedNanos > ACK_INTERVAL.toNanos()) {
                    ackedNanos = System.nanoTime();
                    // Only a keepalive: an archiver counts for no WAIT and no quorum.
                    open.send(List.of("REPLCONF", "ACK", "0"));
                    problems.succeeded(Problems.Part.STREAM, stream.subject());
                }
            }
        } catch (IOException broken) {
            if (isStopped) {
                throw new InterruptedException();
            }
            throw new IOException(
                    "the stream from " + roles.master().host() + " broke: " + PlainReason.of(broken), broken);
        }
    }

    private void begin(NodeConnection open, Address address) throws IOException {
        if (open.call(SILENCE, List.of("REPLCONF", "replicaset-archive", "1"))
                instanceof RespReply.Failure(String why)) {
            throw new ProtocolException(
                    why.contains("Unrecognized")
                            ? "the master's release has no archiving. Upgrade the data nodes"
                            : address.host() + ": " + why);
        }
        Optional<StreamPosition> wanted = writer.position();
        RespReply reply = open.call(
                SILENCE,
                wanted.map(end -> List.of("PSYNC", end.id(), Long.toString(end.offset() + 1)))
                        .orElse(List.of("PSYNC", "?", "-1")));
        Matcher words = CONTINUE.matcher(reply instanceof RespReply.Text(String text) ? text : "");
        if (!words.matches()) {
            throw new ProtocolException(
                    address.host() + ": " + (reply instanceof RespReply.Failure(String why) ? why : reply));
        }
        StreamPosition start = new StreamPosition(words.group(1), Long.parseLong(words.group(2)) - 1);
        String gap = words.group(3);
        LOG.info(
                "{}archiving {} after offset {}{}",
                stream.subject(),
                address.host(),
                start.offset(),
                note(wanted, start, gap));
        stream.began(start.id());
        writer.begin(start, gap != null);
    }

    private static String note(Optional<StreamPosition> wanted, StreamPosition start, @Nullable String gap) {
        if (wanted.isEmpty()) {
            return "";
        }
        if (gap != null) {
            return ", after a gap (" + gap + ")";
        }
        long lostBytes = wanted.get().offset() - start.offset();
        return lostBytes == 0 ? "" : "; a failover has dropped the last " + lostBytes + " archived bytes";
    }

    /// Ends the connection if another data node has become master. A cut-off one that keeps writing would not end it.
    void checkMaster() throws IOException, InterruptedException {
        NodeConnection open = connection;
        Optional<Address> followed = master;
        if (open != null
                && followed.isPresent()
                && !stream.nodes().find(0).master().equals(followed.get())) {
            open.close();
        }
    }

    boolean isCopying() {
        return master.isPresent();
    }

    /// Makes [#copy] finish its segment and end its thread.
    void stop() {
        isStopped = true;
        Optional.ofNullable(connection).ifPresent(NodeConnection::close);
    }
}
