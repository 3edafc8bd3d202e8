package io.redisreplicaset.datanode.engine.source;

import io.redisreplicaset.datanode.engine.port.InfoLines;
import io.redisreplicaset.datanode.membership.SourceStage;
import io.redisreplicaset.datanode.resp.MapWriter;

/// The status of an import from an external Redis server. See the `source…` and `cutover…` fields in
/// `docs/development/node-protocol.md`.
///
/// @param token identifies the connection settings that the node was given; empty if none
/// @param cutover the progress of moving writes from that server to this replica set, in lower case; or `none`
/// @param cutoverKind `safe` if that server is closed for writes, `unfenced` if not; empty if no move was requested
/// @param mayFailBack whether the set has yielded, and can follow its successor by partial resync
public record SourceReport(
        SourceStage stage,
        boolean isSettled,
        String token,
        Link link,
        String cutover,
        String cutoverKind,
        String cutoverNote,
        boolean mayFailBack) {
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
    }

    /// Adds the import status to INFO's `replicaset` section. Another replica set that imports from this one
    /// depends on `source_stage` and `source_settled`.
    void describe(InfoLines lines) {
        lines.add("source_stage", stage.word())
                .add("source_settled", isSettled)
                .add("source_link", link.state())
                .add("source_lag_bytes", link.lagBytes())
                .add("source_lag_ms", link.lagMillis());
    }

    private static void text(MapWriter fields, String key, String value) {
        fields.text(key, value.substring(0, Math.min(value.length(), MAX_ERROR_CHARS)));
    }
}
