package io.redisreplicaset.datanode.membership;

import io.redisreplicaset.datanode.replication.Capabilities;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Remembers which data types the other members can hold, and decides whether the whole set can.
///
/// A member that is down counts as it was last seen. For one that this process has never seen, the caller supplies the
/// answer from the set's replicated record.
public final class MemberTypes {
    /// The other members: every data node that is a peer or a voter.
    ///
    /// @param peers names. A member without a pod is no peer
    /// @param voters node ids
    public record Others(List<String> peers, List<String> voters) {}

    /// A member that keeps the set from holding a type.
    public sealed interface Obstacle {
        /// The member's release lacks the type.
        record Older(String name) implements Obstacle {}

        /// The member may lack the type.
        ///
        /// @param label its name, or else its node id
        record Unseen(String label) implements Obstacle {}
    }

    private record Seen(String nodeId, Capabilities types) {}

    private final Map<String, Seen> byName = new HashMap<>();

    /// A voter whose disk was replaced stays in the marker for a while. The member with its name then stands for it.
    private final Map<String, String> namesByNodeId = new HashMap<>();

    /// Records a heartbeat reply or a replica's handshake, and returns whether it has any news.
    public boolean announced(String name, String nodeId, Capabilities types) {
        Seen seen = new Seen(nodeId, types);
        namesByNodeId.put(nodeId, name);
        return !seen.equals(byName.put(name, seen));
    }

    /// Forgets the data nodes that are no longer members.
    public void retain(Others others) {
        byName.keySet().retainAll(names(others).toList());
        namesByNodeId
                .keySet()
                .removeIf(nodeId -> !others.voters().contains(nodeId)
                        && byName.values().stream()
                                .noneMatch(seen -> seen.nodeId().equals(nodeId)));
    }

    /// @param trustsUnseen whether the members that this process has never seen count as able
    public Optional<Obstacle> obstacleTo(String type, Others others, boolean trustsUnseen) {
        Optional<Obstacle> older = names(others)
                .filter(name ->
                        byName.containsKey(name) && !byName.get(name).types().has(type))
                .findFirst()
                .map(Obstacle.Older::new);
        if (older.isPresent() || trustsUnseen) {
            return older;
        }
        return Stream.concat(
                        others.peers().stream().filter(name -> !byName.containsKey(name)),
                        others.voters().stream()
                                .filter(nodeId -> !namesByNodeId.containsKey(nodeId))
                                .map(nodeId -> "the voter " + nodeId))
                .findFirst()
                .map(Obstacle.Unseen::new);
    }

    private Stream<String> names(Others others) {
        return Stream.concat(
                others.peers().stream(),
                others.voters().stream().flatMap(nodeId -> Stream.ofNullable(namesByNodeId.get(nodeId))));
    }
}
