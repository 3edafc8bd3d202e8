package io.redisreplicaset.datanode.value.extended;

/// Writes the RDB fields of one value in bounded steps.
public interface FieldSource {
    /// Does the work for about `maxBytes` of output. A step may write nothing. The caller calls [FieldSink#end].
    ///
    /// @return whether all fields are written
    boolean writeNext(FieldSink out, int maxBytes);

    /// Writes all remaining fields without a pause, in parts that are small enough for the heap.
    default void writeAll(FieldSink out) {
        while (!writeNext(out, CommandSource.PIECE_BYTES)) {
            // Each call writes one part.
        }
    }
}
