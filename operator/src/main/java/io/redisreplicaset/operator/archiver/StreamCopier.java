package io.redisreplicaset.operator.archiver;

import io.redisreplicaset.operator.archive.Backoff;
import io.redisreplicaset.operator.archive.Timeline;
import io.redisreplicaset.operator.failure.PlainReason;
import io.redisreplicaset.operator.node.NodeConnection;
import io.redisreplicaset.operator.topology.model.Address;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Reads the replication stream from the master into the spool, and follows failovers.
///
/// A master that has restarted since the archiver's position lacks the bytes in between, so they are read from the
/// backlog of a replica. Only if none has them does the archive get a gap.
final class StreamCopier {
    private static final Logger LOG = LoggerFactory.getLogger(StreamCopier.class);

    /// A serving master sends a notice ten times a second, or once at the lowest `hz`.
    private static final Duration SILENCE = Duration.ofSeconds(3);

    /// How long the replicas of a new master get to link to it, before a gap is accepted.
    private static final Duration GAP_PATIENCE = Duration.ofSeconds(3);

    private static final Duration ACK_INTERVAL = Duration.ofMillis(500);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

    /// Fails unless a set may write the stream.
    interface Claim {
        void require(String setId) throws IOException;
    }

    private final ArchivedStream stream;
    private final Claim claim;
    private final SegmentWriter writer;
    private final Problems problems;
    private OptionalLong gapSinceNanos = OptionalLong.empty();
    private Optional<Backoff> refusedClaims = Optional.empty();
    private List<Address> checkedReplicas = List.of();
    private volatile Optional<Address> master = Optional.empty();
    private volatile @Nullable NodeConnection connection;
    private volatile boolean isCopying;
    private volatile boolean isStopped;

    StreamCopier(ArchivedStream stream, Claim claim, Problems problems) {
        this.stream = stream;
        this.claim = claim;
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
            Thread.sleep(POLL_INTERVAL);
        }
        SetNodes.Roles roles = findClaimed();
        StreamStart start;
        try (NodeConnection open = connect(roles.master())) {
            start = request(open, roles.master(), StreamStart.Mode.FOLLOW);
            if (start.gap().isEmpty() || acceptsGap()) {
                gapSinceNanos = OptionalLong.empty();
                master = Optional.of(roles.master());
                copy(open, roles.master(), start, roles.setId(), Long.MAX_VALUE);
                return;
            }
        }
        for (Address replica : roles.replicas()) {
            if (fillFrom(replica, start, roles.setId())) {
                gapSinceNanos = OptionalLong.empty();
                return;
            }
        }
        gapSinceNanos = OptionalLong.of(gapSinceNanos.orElseGet(System::nanoTime));
        Thread.sleep(POLL_INTERVAL);
    }

    /// Each refused claim has cost requests to the store, so it has the store's backoff on top of the stream's.
    private SetNodes.Roles findClaimed() throws IOException, InterruptedException {
        if (refusedClaims.isPresent()) {
            Thread.sleep(refusedClaims.get().next());
        }
        SetNodes.Roles roles = stream.nodes().find();
        refusedClaims = refusedClaims.or(() -> Optional.of(Worker.backoff(Problems.Part.STORE, POLL_INTERVAL)));
        claim.require(roles.setId());
        refusedClaims = Optional.empty();
        return roles;
    }

    private boolean acceptsGap() {
        return writer.position().isEmpty()
                || gapSinceNanos.stream().anyMatch(since -> System.nanoTime() - since > GAP_PATIENCE.toNanos());
    }

    /// Reads from a replica until the master's backlog is reached, and returns whether the replica had the bytes.
    private boolean fillFrom(Address replica, StreamStart ofMaster, String setId) throws InterruptedException {
        try (NodeConnection open = connect(replica)) {
            StreamStart start = request(open, replica, StreamStart.Mode.BACKLOG);
            if (start.gap().isPresent()
                    || !start.position().id().equals(ofMaster.position().id())) {
                return false;
            }
            copy(open, replica, start, setId, ofMaster.gap().orElseThrow().backlogOffset());
            return true;
        } catch (IOException failed) {
            LOG.info("{}{}", stream.subject(), PlainReason.of(failed));
            return false;
        }
    }

    private NodeConnection connect(Address address) throws IOException, InterruptedException {
        NodeConnection open = stream.nodes().connect(address);
        connection = open;
        if (isStopped) {
            open.close();
            throw new InterruptedException();
        }
        return open;
    }

    private StreamStart request(NodeConnection open, Address address, StreamStart.Mode mode) throws IOException {
        stream.clock().connecting(stream.now());
        try {
            return StreamStart.request(open, mode, writer.position(), SILENCE);
        } catch (IOException refused) {
            throw new IOException(address.host() + ": " + PlainReason.of(refused), refused);
        }
    }

    private void copy(NodeConnection open, Address address, StreamStart start, String setId, long untilOffset)
            throws IOException, InterruptedException {
        String note = writer.position().map(start::note).orElse("");
        LOG.info(
                "{}archiving {} after offset {}{}",
                stream.subject(),
                address.host(),
                start.position().offset(),
                note);
        isCopying = true;
        try {
            stream.began(start.position().id());
            writer.begin(start.position(), start.gap().isPresent());
            read(open, setId, untilOffset);
        } catch (IOException broken) {
            if (isStopped) {
                throw new InterruptedException();
            }
            throw new IOException("the stream from " + address.host() + " broke: " + PlainReason.of(broken), broken);
        } finally {
            try {
                writer.end();
            } finally {
                master = Optional.empty();
                isCopying = false;
            }
        }
    }

    private void read(NodeConnection open, String setId, long untilOffset) throws IOException {
        CommandScanner scanner = new CommandScanner(open.stream(SILENCE));
        long ackedNanos = System.nanoTime();
        while (!writer.tryToEndAfter(untilOffset)) {
            CommandScanner.Kind kind = scanner.next();
            writer.take(kind, scanner, setId);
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
    }

    /// Ends the connection if another data node has become master. A cut-off one that keeps writing would not end it.
    ///
    /// Ends the segment if there is a new replica. Its backlog may begin after an idle set's last segment, and a
    /// successor of this archiver could then not continue from it.
    void checkMaster() throws IOException, InterruptedException {
        NodeConnection open = connection;
        Optional<Address> followed = master;
        if (open == null || followed.isEmpty()) {
            return;
        }
        SetNodes.Roles roles = stream.nodes().find();
        if (!roles.master().equals(followed.get())) {
            open.close();
        } else if (!checkedReplicas.containsAll(roles.replicas())) {
            stream.tail().uploadThrough(0);
        }
        checkedReplicas = roles.replicas();
    }

    boolean isCopying() {
        return isCopying;
    }

    /// Makes [#copy] finish its segment and end its thread.
    void stop() {
        isStopped = true;
        Optional.ofNullable(connection).ifPresent(NodeConnection::close);
    }
}
