package io.redisreplicaset.operator.topology.model;

import java.util.Optional;

/// Acknowledged writes that a write quorum of the recorded voters may lack, so that winning an election among them
/// does not prove that the winner has these writes. They exist until the latest master has committed its marker.
///
/// @param inherited the position of a master that was chosen with new voters, as after an accepted loss
/// @param mayBeAsync whether an `Async` master may have acknowledged writes, although a quorum mode is recorded
public record UnreplicatedWrites(Optional<HistoryPosition> inherited, boolean mayBeAsync) {
    public static final UnreplicatedWrites NONE = new UnreplicatedWrites(Optional.empty(), false);
}
