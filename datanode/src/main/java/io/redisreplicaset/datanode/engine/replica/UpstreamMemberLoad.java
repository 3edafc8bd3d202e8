package io.redisreplicaset.datanode.engine.replica;

import io.redisreplicaset.datanode.engine.snapshot.RdbMetadata;
import io.redisreplicaset.datanode.engine.snapshot.SnapshotAux;
import io.redisreplicaset.datanode.persistence.rdb.RdbFormatException;
import io.redisreplicaset.datanode.persistence.rdb.RdbReader;
import io.redisreplicaset.datanode.persistence.rdb.RdbVisitor;
import java.io.ByteArrayOutputStream;
import org.jspecify.annotations.Nullable;

/// A replica set member's full sync: reads the RDB aux fields, then chooses the load mode and delegates to it. The old
/// data is untouched until then.
final class UpstreamMemberLoad implements UpstreamLoad {
    /// Stop looking for RDB aux fields after this many bytes.
    private static final int MAX_HEAD_BYTES = 64 * 1024;

    /// Chooses the load mode from the RDB metadata.
    interface Choice {
        /// Returns the loader for an RDB with this metadata.
        ///
        /// @throws Refusal if the RDB cannot be loaded; the old data is kept
        UpstreamLoad of(RdbMetadata facts) throws Refusal;
    }

    /// Rejects a full sync, with a message that the user can act on.
    static final class Refusal extends Exception {
        private static final long serialVersionUID = 1L;

        Refusal(String why) {
            super(why, null, false, false);
        }
    }

    private final Choice choice;
    private final Head head = new Head();
    private final RdbReader reader = new RdbReader(head, false);
    private final ByteArrayOutputStream unread = new ByteArrayOutputStream();
    private @Nullable UpstreamLoad chosen;
    private String failure = "";

    /// Collects the RDB aux fields, which precede the first database.
    private static final class Head implements RdbVisitor.SkippingKeys {
        private final SnapshotAux aux = new SnapshotAux();
        private boolean isOver;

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

    UpstreamMemberLoad(Choice choice) {
        this.choice = choice;
    }

    @Override
    public boolean canTakeMore() {
        UpstreamLoad delegate = chosen;
        return delegate == null || delegate.canTakeMore();
    }

    @Override
    public Progress take(byte[] bytes, int offset, int length) {
        UpstreamLoad delegate = chosen;
        if (delegate != null) {
            return delegate.take(bytes, offset, length);
        }
        unread.write(bytes, offset, length);
        return isHeadOver(bytes, offset, length) || unread.size() > MAX_HEAD_BYTES ? choose() : Progress.NEEDS_INPUT;
    }

    private boolean isHeadOver(byte[] bytes, int offset, int length) {
        try {
            reader.feed(bytes, offset, length);
            RdbReader.Progress progress = RdbReader.Progress.RECORD;
            while (progress == RdbReader.Progress.RECORD && !head.isOver) {
                progress = reader.advance();
            }
            return progress != RdbReader.Progress.NEEDS_INPUT;
        } catch (RdbFormatException _) {
            return true; // the error is reported later, when the whole RDB is loaded
        }
    }

    private Progress choose() {
        try {
            UpstreamLoad delegate = choice.of(head.aux.metadata());
            chosen = delegate;
            byte[] bytes = unread.toByteArray();
            unread.reset();
            return delegate.take(bytes, 0, bytes.length);
        } catch (Refusal refused) {
            failure = String.valueOf(refused.getMessage());
            return Progress.FAILED;
        }
    }

    @Override
    public Progress arrived() {
        UpstreamLoad delegate = chosen;
        if (delegate == null) {
            Progress progress = choose();
            delegate = chosen;
            if (delegate == null || progress == Progress.FAILED) {
                return progress;
            }
        }
        return delegate.arrived();
    }

    @Override
    public Progress runSlice() {
        UpstreamLoad delegate = chosen;
        return delegate == null ? Progress.NEEDS_INPUT : delegate.runSlice();
    }

    @Override
    public boolean isIrreversible() {
        UpstreamLoad delegate = chosen;
        return delegate != null && delegate.isIrreversible();
    }

    @Override
    public void cancel() {
        UpstreamLoad delegate = chosen;
        if (delegate != null) {
            delegate.cancel();
        }
    }

    @Override
    public String failure() {
        UpstreamLoad delegate = chosen;
        return delegate == null ? failure : delegate.failure();
    }

    @Override
    public long nanosUntilNextRun(long nowNanos) {
        UpstreamLoad delegate = chosen;
        return delegate == null ? Long.MAX_VALUE : delegate.nanosUntilNextRun(nowNanos);
    }
}
