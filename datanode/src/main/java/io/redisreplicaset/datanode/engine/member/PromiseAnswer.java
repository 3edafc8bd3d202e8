package io.redisreplicaset.datanode.engine.member;

import io.redisreplicaset.datanode.command.client.BlockReason;
import io.redisreplicaset.datanode.membership.MetaQueue;
import io.redisreplicaset.datanode.membership.Outcome;
import io.redisreplicaset.datanode.resp.RespWriter;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// The reply to a command that changed the election state, such as a request to vote. It is sent once saving that state
/// has succeeded or failed.
///
/// @param number the version of the state that must be on disk, from [MetaQueue#newestNumber]
/// @param errorPrefix the start of the error message if saving fails; it says what state the node is left in
/// @param outdated supplies an error if the node has meanwhile voted in a later election; otherwise empty
/// @param status writes the node's status, which is the reply on success
record PromiseAnswer(
        MetaQueue disk,
        long number,
        String errorPrefix,
        Supplier<Optional<Outcome.Refused>> outdated,
        Consumer<RespWriter> status)
        implements BlockReason.DeferredReply {
    @Override
    public boolean isKnown() {
        return disk.isOnDisk(number) || disk.isRefused(number);
    }

    @Override
    public void write(RespWriter reply) {
        if (disk.isRefused(number)) {
            reply.error("DISKERROR " + errorPrefix + ", node.meta could not be written: " + disk.lastError());
            return;
        }
        outdated.get().ifPresentOrElse(refusal -> reply.error(refusal.error()), () -> status.accept(reply));
    }
}
