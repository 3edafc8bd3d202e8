package io.redisreplicaset.datanode.engine.replica;

import io.redisreplicaset.datanode.buffer.Chunks;
import io.redisreplicaset.datanode.command.client.Client;
import io.redisreplicaset.datanode.command.stats.NodeStats;
import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.engine.StreamApplier;
import io.redisreplicaset.datanode.engine.limits.Reservations;
import io.redisreplicaset.datanode.engine.port.Environment;
import io.redisreplicaset.datanode.engine.port.SetMembership;
import io.redisreplicaset.datanode.engine.port.UnappliedCommand;
import io.redisreplicaset.datanode.keyspace.Keyspace;
import io.redisreplicaset.datanode.membership.HistoryMarker;
import io.redisreplicaset.datanode.replication.CommitNotice;
import io.redisreplicaset.datanode.replication.replica.StreamReader;
import io.redisreplicaset.datanode.replication.replica.StreamReader.After;
import io.redisreplicaset.datanode.resp.Request;
import io.redisreplicaset.datanode.resp.RespWriter;
import io.redisreplicaset.datanode.text.Ascii;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Applies the master's replication stream and passes its bytes unchanged to the [ReplicationSink]. If a command fails:
///
/// ```
///   member, read-only replica   the offset stops before the command, #applyError is set, and the link closes
///   writable replica            the same if it lacks the command or the memory; other errors are only logged
/// ```
/// Equal offsets must mean equal data, for an election as for an administrator who promotes a replica. So a failed
/// command is never included in an offset that this node reports or a stream that it forwards. Outside a set,
/// `propagation-error-behavior` may also stop the node.
final class UpstreamStream implements StreamReader.Applier {
    private static final byte[] MARKER_CHANNEL = Ascii.bytes(HistoryMarker.CHANNEL);
    private static final int PUBLISH_ARGUMENTS = 3;

    /// Replicated commands that do not depend on the selected database.
    private static final List<String> DATABASE_INDEPENDENT = List.of("ping", "replconf", "multi");

    private final Environment env;
    private final NodeStats stats;
    private final StreamApplier applier;
    private final Client client;
    private final ReplicationSink sink;
    private final SetMembership membership;
    private final RespWriter discarded = RespWriter.discarding();
    private final StreamReader reader;
    private @Nullable String marker;
    private boolean isOver;
    private boolean isTaking;
    private boolean hasApplied;
    private boolean hasBegun;

    /// The latest offset that a quorum has acknowledged, as reported by the master.
    private long commitOffset = CommitNotice.UNTRACKED;

    private long requestedOffset;

    /// Whether the stream's selected database does not exist on this node, so that a SELECT must come next.
    private boolean isDatabaseMissing;

    private @Nullable ApplyError applyError;

    /// Why replication cannot continue on this link.
    ///
    /// @param what a message that completes the sentence "this node …"
    record ApplyError(String what, Kind kind) {
        enum Kind {
            /// The master announced an epoch that cannot follow this node's data.
            FOREIGN_MARKER,
            /// A command has failed, and changed nothing.
            REFUSED,
            /// A command failed after part of its changes were made, for example in the middle of a transaction.
            HALF_APPLIED
        }
    }

    UpstreamStream(
            Environment env,
            NodeStats stats,
            Keyspace keyspace,
            Reservations reservations,
            StreamApplier applier,
            Client client,
            ReplicationSink sink,
            SetMembership membership) {
        this.env = env;
        this.stats = stats;
        this.applier = applier;
        this.reader = new StreamReader(
                applier.arguments(),
                reservations.forStream(),
                applier.prefetcher().hookFor(client));
        this.client = client;
        this.sink = sink;
        this.membership = membership;
        this.isDatabaseMissing = sink.database() >= keyspace.databaseCount();
        client.database(isDatabaseMissing ? 0 : sink.database());
    }

    Client client() {
        return client;
    }

    /// Applies the complete commands in these bytes and buffers the rest.
    void take(byte[] bytes, int from, int to) {
        applier.beginBurst();
        isTaking = true;
        try {
            reader.take(bytes, from, to, this);
        } finally {
            isTaking = false;
            releaseIfOver();
        }
    }

    /// The error that requires closing the link; null if there is none.
    @Nullable
    ApplyError applyError() {
        return applyError;
    }

    /// Stops applying commands, because the link has closed.
    void end() {
        isOver = true;
        releaseIfOver();
    }

    /// Frees the read buffers once the replication link is closed. If a replicated command itself closed the link,
    /// this waits until the current read has finished with them.
    private void releaseIfOver() {
        if (isOver && !isTaking) {
            reader.reset();
        }
    }

    /// Bytes that were read and are not applied yet.
    int pendingBytes() {
        return reader.pendingBytes();
    }

    /// Whether any command was applied since the last call.
    boolean hasApplied() {
        boolean answer = hasApplied;
        hasApplied = false;
        return answer;
    }

    /// Whether the master has said that its replies wait for acks. It can differ from this replica in that, while a
    /// rolling update changes the durability.
    boolean tracksCommits() {
        return commitOffset != CommitNotice.UNTRACKED;
    }

    /// Whether this replica still has to ask its master to report when a quorum has `offset`. A master that has
    /// never sent such a report is not asked. It may be an older release, which would disconnect on the unknown
    /// request.
    boolean hasToRequestCommit(long offset) {
        return offset > commitOffset && offset > requestedOffset;
    }

    void commitRequested(long offset) {
        requestedOffset = offset;
    }

    private void committed(long offset) {
        hasBegun = true;
        commitOffset = offset;
        sink.committed(offset);
    }

    @Override
    public After run(Request request) {
        if (CommitNotice.is(request) && client.transaction() == null) {
            committed(CommitNotice.offsetOf(request));
            return After.OUT_OF_BAND;
        }
        if (request.count() > 0) {
            if (!hasBegun) {
                // A master that reports quorum progress does so before its first command. This one did not, so do not
                // wait for such reports.
                committed(CommitNotice.UNTRACKED);
            }
            noteMarker(request);
            if (marker != null && !sink.mayContinueWith(marker)) {
                marker = null;
                applyError = new ApplyError(
                        "rejected an epoch marker from its master that does not continue its replication " + "stream",
                        ApplyError.Kind.FOREIGN_MARKER);
                return After.STOP;
            }
            requireDatabase(request);
            requireAccepted(request);
            if (applyError != null) {
                return After.STOP;
            }
            discarded.clear();
            long changesBefore = stats.dirty;
            UnappliedCommand failed = applier.apply(client, request, discarded);
            if (failed != null) {
                report(failed, stats.dirty == changesBefore ? ApplyError.Kind.REFUSED : ApplyError.Kind.HALF_APPLIED);
            }
        }
        if (request.isTruncated() && applyError == null) {
            applyError = new ApplyError("has no memory for a command of its master", ApplyError.Kind.REFUSED);
        }
        if (isOver || applyError != null) {
            return After.STOP;
        }
        if (client.transaction() != null) {
            return After.OPEN;
        }
        return marker == null ? After.COMPLETE : After.COMPLETE_REPORT_NOW;
    }

    private void requireDatabase(Request request) {
        if (isDatabaseMissing && DATABASE_INDEPENDENT.stream().noneMatch(name -> request.is(0, name))) {
            if (!request.is(0, "select")) {
                report(new UnappliedCommand("select", "ERR DB index is out of range"), ApplyError.Kind.REFUSED);
            }
            isDatabaseMissing = applyError != null;
        }
    }

    private void requireAccepted(Request request) {
        if (applyError == null && !request.isTruncated()) {
            Optional<String> refusal = sink.commandRefusal(client, request);
            if (refusal.isPresent()) {
                report(new UnappliedCommand(request.text(0), "ERR " + refusal.get()), ApplyError.Kind.REFUSED);
                if (applyError == null) {
                    // A writable replica's own writes cannot explain a refusal.
                    applyError =
                            new ApplyError("refused the command above, and needs a full sync", ApplyError.Kind.REFUSED);
                }
            }
        }
    }

    private void noteMarker(Request request) {
        boolean isMarker = request.count() == PUBLISH_ARGUMENTS
                && request.length(1) == MARKER_CHANNEL.length
                && request.is(0, "publish")
                && client.transaction() == null
                && Arrays.equals(
                        request.buffer(),
                        request.offset(1),
                        request.offset(1) + request.length(1),
                        MARKER_CHANNEL,
                        0,
                        MARKER_CHANNEL.length);
        if (isMarker) {
            marker = request.text(2);
        }
    }

    /// Handles a command that succeeded on the upstream but failed here, which makes the two data sets diverge.
    private void report(UnappliedCommand failed, ApplyError.Kind kind) {
        stats.unexpectedErrorReplies++;
        env.log()
                .warning("== CRITICAL == This replica is sending an error to its master: '"
                        + failed.errorWithoutArguments() + "' after processing the command '" + failed.name() + "'");
        if (failed.lackedMemory() || (membership.isMember() && !failed.isMessage())) {
            applyError = new ApplyError(failed.describe(), kind);
        } else if (!failed.isMessage() && !mayComeFromLocalWrites(failed)) {
            // Tools count the log lines that name the command, so this message does not repeat it.
            applyError = new ApplyError("could not apply the command above, and needs a full sync", kind);
        }
        if (panics()) {
            throw new IllegalStateException(
                    "stopping because of propagation-error-behavior: this node " + failed.describe());
        }
    }

    /// Whether a writable replica's own writes can explain the failure. A full sync would discard them.
    private boolean mayComeFromLocalWrites(UnappliedCommand failed) {
        return !env.settings().isOn(Directives.REPLICA_READ_ONLY) && !failed.isUnsupported();
    }

    /// Whether a failed command stops this node. It never stops a member, whose data an election may need. On a
    /// writable replica such errors are to be expected.
    private boolean panics() {
        return !membership.isMember()
                && env.settings().isOn(Directives.REPLICA_READ_ONLY)
                && !env.settings().get(Directives.PROPAGATION_ERROR_BEHAVIOR).equals("ignore");
    }

    @Override
    public boolean applied(byte[] bytes, int offset, int length) {
        if (isOver) {
            return false;
        }
        noteApplied();
        sink.applied(bytes, offset, length);
        return !isOver;
    }

    @Override
    public boolean applied(Chunks bytes) {
        if (isOver) {
            return false;
        }
        noteApplied();
        sink.applied(bytes);
        return !isOver;
    }

    @Override
    public boolean appliedAlone(byte[] bytes, int offset, int length) {
        String text = Objects.requireNonNull(marker, "appliedAlone() requires an epoch marker");
        marker = null;
        if (isOver) {
            return false;
        }
        noteApplied();
        sink.markerApplied(text, bytes, offset, length);
        return !isOver;
    }

    private void noteApplied() {
        if (!isDatabaseMissing) {
            sink.database(client.database());
        }
        hasApplied = true;
    }
}
