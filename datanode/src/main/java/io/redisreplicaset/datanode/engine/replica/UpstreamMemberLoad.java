package io.redisreplicaset.datanode.engine.replica;

import io.redisreplicaset.datanode.engine.snapshot.RdbMetadata;
import java.io.ByteArrayOutputStream;
import org.jspecify.annotations.Nullable;

/// A replica set member's full sync: reads the RDB aux fields, then chooses the load mode and delegates to it. The old
/// data is untouched until then.
final class UpstreamMemberLoad implements UpstreamLoad {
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
    private final RdbHead head = new RdbHead();
    private final ByteArrayOutputStream unread = new ByteArrayOutputStream();
    private @Nullable UpstreamLoad chosen;
    private String failure = "";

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
        return head.take(bytes, offset, length) || unread.size() > RdbHead.MAX_BYTES ? choose() : Progress.NEEDS_INPUT;
    }

    private Progress choose() {
        try {
            UpstreamLoad delegate = choice.of(head.metadata());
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
