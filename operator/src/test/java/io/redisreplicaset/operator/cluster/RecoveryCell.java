package io.redisreplicaset.operator.cluster;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/// One cell of the [RecoveryTable].
///
/// @param outcomes more than one only if a race decides between them
record RecoveryCell(Setup setup, Fault fault, Victims victims, List<RecoveryOutcome> outcomes) {
    static final int REPLICAS = 3;

    enum Setup {
        ASYNC("Async", false),
        ASYNC_VOLUMES("Async", true),
        QUORUM("Quorum", false),
        QUORUM_VOLUMES("Quorum", true),
        QUORUMFSYNC_VOLUMES("QuorumFsync", true);

        private final String durability;
        private final boolean hasVolumes;

        Setup(String durability, boolean hasVolumes) {
            this.durability = durability;
            this.hasVolumes = hasVolumes;
        }

        boolean hasVolumes() {
            return hasVolumes;
        }

        String spec() {
            String persistence = hasVolumes ? ", persistence: {enabled: true, size: 100Mi}" : "";
            return "{replicas: " + REPLICAS + ", durability: " + durability + persistence + "}";
        }
    }

    enum Fault {
        KILL,
        DELETE_POD,
        DELETE_POD_AND_PVC
    }

    enum Victims {
        ONE_REPLICA(1, false),
        MASTER(0, true),
        TWO_REPLICAS(2, false),
        MASTER_AND_REPLICA(1, true),
        ALL(2, true);

        private final int replicas;
        private final boolean includesMaster;

        Victims(int replicas, boolean includesMaster) {
            this.replicas = replicas;
            this.includesMaster = includesMaster;
        }

        /// Returns the names of the pods, with the master last.
        List<String> among(List<String> members, String master) {
            Stream<String> others = members.stream().filter(member -> !member.equals(master));
            return Stream.concat(others.limit(replicas), includesMaster ? Stream.of(master) : Stream.empty())
                    .toList();
        }
    }

    /// For example `async-volumes/delete-pod/all`.
    String name() {
        return slug(setup.name()) + "/" + slug(fault.name()) + "/" + slug(victims.name());
    }

    boolean mayBlock() {
        return outcomes.stream().anyMatch(RecoveryOutcome::isBlocked);
    }

    /// Returns the words of a table heading or a constant in lower case, joined by hyphens.
    static String slug(String words) {
        return words.toLowerCase(Locale.ROOT).replaceAll("[^a-z]+", " ").strip().replace(' ', '-');
    }
}
