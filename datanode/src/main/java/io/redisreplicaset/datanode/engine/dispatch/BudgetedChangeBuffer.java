package io.redisreplicaset.datanode.engine.dispatch;

import io.redisreplicaset.datanode.command.ChangeBuffer;
import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.engine.limits.MemoryLimits;
import io.redisreplicaset.datanode.engine.propagation.Propagation;

/// Gives commands access to the buffers of [Propagation], within the memory budget.
public final class BudgetedChangeBuffer implements ChangeBuffer {
    private final Propagation propagation;
    private final MemoryLimits limits;

    public BudgetedChangeBuffer(Propagation propagation, MemoryLimits limits) {
        this.propagation = propagation;
        this.limits = limits;
    }

    @Override
    public boolean hasSpace(long dataBytes, long changeBytes) {
        return limits.reservations().mayAddAtomically(dataBytes)
                && limits.reservations().reserveForCommand(0, dataBytes, propagation.copies() * changeBytes);
    }

    @Override
    public void gather(Invocation in) {
        propagation.gather(in);
    }

    @Override
    public boolean isOverdrawn() {
        return propagation.isOverdrawn();
    }

    @Override
    public void stopEarly(Invocation in, ErrorReply cause) {
        if (in.isInTransaction() || in.client().isUpstream()) {
            throw cause;
        }
        limits.report().refused(in.client(), "'" + in.spec().name() + "' handled fewer entries: " + cause.text());
    }
}
