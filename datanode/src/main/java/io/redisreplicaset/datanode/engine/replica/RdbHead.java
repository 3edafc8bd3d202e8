package io.redisreplicaset.datanode.engine.replica;

import io.redisreplicaset.datanode.engine.snapshot.RdbMetadata;
import io.redisreplicaset.datanode.engine.snapshot.SnapshotAux;
import io.redisreplicaset.datanode.persistence.rdb.RdbFormatException;
import io.redisreplicaset.datanode.persistence.rdb.RdbReader;
import io.redisreplicaset.datanode.persistence.rdb.RdbVisitor;

/// Collects the aux fields of an RDB, which precede its first database.
final class RdbHead {
    /// Stop looking for RDB aux fields after this many bytes.
    static final int MAX_BYTES = 64 * 1024;

    private final SnapshotAux aux = new SnapshotAux();
    private final RdbReader reader = new RdbReader(new Visitor(), false);
    private boolean isOver;

    /// Reads the next bytes of the RDB, and returns whether no more aux fields will follow.
    boolean take(byte[] bytes, int offset, int length) {
        try {
            reader.feed(bytes, offset, length);
            RdbReader.Progress progress = RdbReader.Progress.RECORD;
            while (progress == RdbReader.Progress.RECORD && !isOver) {
                progress = reader.advance();
            }
            return progress != RdbReader.Progress.NEEDS_INPUT;
        } catch (RdbFormatException _) {
            return true; // the error is reported when the whole RDB is loaded
        }
    }

    RdbMetadata metadata() {
        return aux.metadata();
    }

    private final class Visitor implements RdbVisitor.SkippingKeys {
        @Override
        public void aux(String name, String value) {
            aux.add(name, value);
        }

        @Override
        public void library(byte[] source) {
            isOver = true;
        }

        @Override
        public void database(int index) {
            isOver = true;
        }

        @Override
        public void onKey() {
            isOver = true;
        }
    }
}
