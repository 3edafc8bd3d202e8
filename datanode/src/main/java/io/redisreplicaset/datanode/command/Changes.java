package io.redisreplicaset.datanode.command;

import java.util.ArrayList;
import java.util.List;

/// The number of changes that one command made, and the commands to propagate to replicas and the AOF.
///
/// By default the request is propagated verbatim if it changed anything. A command can instead supply replacement
/// commands, force propagation or suppress it.
public final class Changes {
    /// The estimated RESP overhead per argument: the length prefix and two CRLFs.
    private static final int FRAME_BYTES = 8;

    private long count;
    private long insteadBytes;
    private boolean isForced;
    private boolean isWithoutRequest;
    private boolean isSilent;
    private final List<Rewrite> instead = new ArrayList<>();

    void begin() {
        count = 0;
        isForced = false;
        isWithoutRequest = false;
        isSilent = false;
        if (!instead.isEmpty()) {
            instead.clear();
            insteadBytes = 0;
        }
    }

    void add(long more) {
        count += more;
    }

    long count() {
        return count;
    }

    /// Whether the command changed anything or has anything to propagate.
    public boolean areAny() {
        return count > 0 || isForced || !instead.isEmpty();
    }

    void propagateInstead(Rewrite command) {
        instead.add(command);
        for (int i = 0; i < command.count(); i++) {
            insteadBytes += FRAME_BYTES + command.bytes(i).length;
        }
    }

    /// The heap used by the rewritten commands that go to replicas and the AOF in place of the original request.
    long heapBytes() {
        return HeapBudget.ofChanges(instead.size(), insteadBytes);
    }

    /// Drops the replacements, which are in the [ChangeBuffer] now. The request stays replaced.
    void onGathered() {
        instead.clear();
        insteadBytes = 0;
        isWithoutRequest = true;
        isForced = true;
    }

    void forcePropagation() {
        isForced = true;
    }

    void suppressRequest() {
        isWithoutRequest = true;
    }

    void suppressPropagation() {
        isSilent = true;
    }

    /// Whether the request is propagated verbatim.
    public boolean propagatesVerbatim() {
        return !isSilent && !isWithoutRequest && instead.isEmpty() && (count > 0 || isForced);
    }

    /// The commands to propagate instead of the request, in order.
    public List<Rewrite> replacements() {
        return isSilent ? List.of() : instead;
    }
}
