package io.redisreplicaset.datanode.engine.source;

import io.redisreplicaset.datanode.engine.port.InfoLines;
import io.redisreplicaset.datanode.membership.SourceStage;
import io.redisreplicaset.datanode.resp.MapWriter;
import io.redisreplicaset.datanode.source.ImportRecord;
import io.redisreplicaset.datanode.source.SourceChain;
import io.redisreplicaset.datanode.source.Successor;
import java.util.Optional;

/// The status of an import from an external Redis server. See the `source…` and `cutover…` fields in
/// `docs/development/node-protocol.md`.
///
/// @param token identifies the connection settings that the node was given; empty if none
/// @param cutover the progress of moving writes from that server to this replica set, in lower case; or "none"
/// @param cutoverKind `safe` if that server is closed for writes, `unfenced` if not; empty if no move was requested
/// @param mayFailBack whether the set has yielded, and can follow its successor by partial resync
/// @param commitObstacle why the set could not commit a change of stage now
public record SourceReport(
        SourceStage stage,
        boolean isSettled,
        String token,
        Link link,
        String cutover,
        String cutoverKind,
        String cutoverNote,
        boolean mayFailBack,
        Seen seen,
        Done done,
        long heldKeys,
        Optional<String> commitObstacle) {
    /// The maximum length of error text shown to users. The text comes from the external Redis server being
    /// imported, which is not trusted.
    private static final int MAX_ERROR_CHARS = 400;

    /// The state and lag of the replication link to the external server.
    ///
    /// @param state `none`, `down`, `sync`, `up` or `diverged`
    /// @param error empty if there is no error
    public record Link(String state, String error, long lagBytes, long lagMillis) {
        static final Link NONE = new Link("none", "", 0, 0);

        /// Whether replication from the external Redis server is working: the link is up or in a full sync, and
        /// has no error.
        public boolean isHealthy() {
            return error.isEmpty() && (state.equals("up") || state.equals("sync"));
        }
    }

    /// The source's last reported state.
    ///
    /// @param closed `own` if this import has closed it for writes, `other` if another may have; otherwise empty
    /// @param closedBy the name of its successor; empty if unknown
    /// @param ownFence the `min-replicas-to-write` that would mark it as closed by this import
    /// @param warning why its commands have needed a full sync, or will; empty if they have not
    public record Seen(
            String closed,
            String closedBy,
            Optional<Long> keys,
            Optional<Long> ownFence,
            SourceChain chain,
            String warning) {
        static final Seen NOTHING = new Seen("", "", Optional.empty(), Optional.empty(), SourceChain.EMPTY, "");
    }

    /// This set's import, cut-over and yield, from the records that are kept with its data.
    ///
    /// @param importId see [ImportRecord#id]; empty if there is no record
    /// @param importedFrom the source's address; empty if unknown
    public record Done(
            String importId,
            String importedFrom,
            Optional<ImportRecord.Result> cutover,
            Optional<Successor> successor) {}

    public void write(MapWriter fields) {
        text(fields, "sourceStage", stage.word());
        fields.flag("sourceSettled", isSettled);
        text(fields, "sourceToken", token);
        text(fields, "sourceLink", link.state());
        text(fields, "sourceError", link.error());
        fields.integer("sourceLagBytes", link.lagBytes());
        fields.integer("sourceLagMs", link.lagMillis());
        text(fields, "cutover", cutover);
        text(fields, "cutoverKind", cutoverKind);
        text(fields, "cutoverNote", cutoverNote);
        fields.flag("sourceMayFailBack", mayFailBack);
        textUnlessEmpty(fields, "sourceClosed", seen.closed());
        textUnlessEmpty(fields, "sourceClosedBy", seen.closedBy());
        textUnlessEmpty(fields, "sourceWarning", seen.warning());
        seen.keys().ifPresent(keys -> fields.integer("sourceKeys", keys));
        seen.ownFence().ifPresent(value -> fields.integer("sourceFence", value));
        fields.integer("heldKeys", heldKeys);
        commitObstacle.ifPresent(why -> text(fields, "commitObstacle", why));
        textUnlessEmpty(fields, "importId", done.importId());
        textUnlessEmpty(fields, "importedFrom", done.importedFrom());
        done.cutover().ifPresent(result -> text(fields, "cutoverDone", result.kind()));
        done.cutover().flatMap(ImportRecord.Result::position).ifPresent(position -> {
            text(fields, "cutoverReplid", position.id().hex());
            fields.integer("cutoverOffset", position.offset());
        });
        done.successor().ifPresent(successor -> {
            text(fields, "successorId", successor.id());
            text(fields, "successorName", successor.name());
        });
    }

    /// Adds the import status to INFO's `replicaset` section. Another replica set that imports from this one
    /// depends on `source_stage`, `source_settled` and `successor_id`.
    void describe(InfoLines lines) {
        lines.add("source_stage", stage.word())
                .add("source_settled", isSettled)
                .add("source_link", link.state())
                .add("source_lag_bytes", link.lagBytes())
                .add("source_lag_ms", link.lagMillis());
        if (!seen.closed().isEmpty()) {
            lines.add("source_closed", seen.closed());
        }
        seen.keys().ifPresent(keys -> lines.add("source_keys", keys));
        if (!seen.chain().ids().isEmpty()) {
            lines.add("source_chain", seen.chain().text());
        }
        if (!done.importedFrom().isEmpty()) {
            lines.add("imported_from", done.importedFrom());
        }
        done.cutover().ifPresent(result -> lines.add("cutover_done", result.kind()));
        done.successor()
                .ifPresent(
                        successor -> lines.add("successor_id", successor.id()).add("successor_name", successor.name()));
    }

    private static void textUnlessEmpty(MapWriter fields, String key, String value) {
        if (!value.isEmpty()) {
            text(fields, key, value);
        }
    }

    private static void text(MapWriter fields, String key, String value) {
        fields.text(key, shorten(value));
    }

    static String shorten(String text) {
        return text.substring(0, Math.min(text.length(), MAX_ERROR_CHARS));
    }
}
