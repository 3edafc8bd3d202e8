package io.redisreplicaset.datanode.engine.source;

import io.redisreplicaset.datanode.engine.port.InfoLines;
import io.redisreplicaset.datanode.membership.SourceStage;
import io.redisreplicaset.datanode.resp.MapWriter;

/// The import status that a master reports: the `source…` and `cutover…` fields of `docs/node-protocol.md`.
///
/// @param token identifies the connection settings that the node was given; empty if none
/// @param cutover the stage of the cut-over in lower case, or `none`
/// @param cutoverKind `safe` or `unfenced`; empty without a cut-over
public record SourceReport(
        SourceStage stage,
        boolean isSettled,
        String token,
        Link link,
        String cutover,
        String cutoverKind,
        String cutoverNote) {
    /// Limits error text, which comes from the untrusted source and is shown to users.
    private static final int MAX_ERROR_CHARS = 400;

    /// @param state `none`, `down`, `sync`, `up` or `diverged`
    /// @param error empty if there is no error
    public record Link(String state, String error, long lagBytes, long lagMillis) {
        static final Link NONE = new Link("none", "", 0, 0);

        /// Whether the link is streaming or in a full sync, without an error.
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
    }

    /// Adds fields to INFO's `replicaset` section. A replica set that imports from this one reads the first two.
    public void describe(InfoLines lines) {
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
