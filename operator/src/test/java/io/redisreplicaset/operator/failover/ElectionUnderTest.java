package io.redisreplicaset.operator.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.api.FailoverKind;
import io.redisreplicaset.operator.topology.NodeFixture;
import io.redisreplicaset.operator.topology.SetFixture;
import io.redisreplicaset.operator.topology.model.VoterGroup;
import java.util.Optional;

/// Helpers that run an election in epoch 2 and inspect its result.
final class ElectionUnderTest {
    static final long EPOCH = 2;

    private ElectionUnderTest() {}

    static Election election(SetFixture set, FailoverKind kind) {
        return switch (kind) {
            case BOOTSTRAP -> Election.bootstrap(set.view(), OutageMemory.NONE, Optional.empty(), true);
            case FAILOVER -> Election.failover(set.view(), OutageMemory.NONE, Optional.empty());
            case SWITCHOVER -> Election.switchover(set.view(), OutageMemory.NONE, Optional.empty());
            case VOTERS -> Election.voterChange(set.view(), OutageMemory.NONE, set.voter(0), Optional.empty());
        };
    }

    static ElectionResult result(SetFixture set, FailoverKind kind) {
        return election(set, kind).result(EPOCH, SetFixture.COORDINATOR);
    }

    static ElectionResult failover(SetFixture set) {
        return result(set, FailoverKind.FAILOVER);
    }

    static ElectionResult.Won won(ElectionResult result) {
        assertThat(result).isInstanceOf(ElectionResult.Won.class);
        return (ElectionResult.Won) result;
    }

    static String winner(ElectionResult result) {
        return won(result).target().name();
    }

    static VoterGroup votersToBe(ElectionResult result) {
        return won(result).votersToBe();
    }

    static ElectionResult.Lacking lacking(ElectionResult result) {
        assertThat(result).isInstanceOf(ElectionResult.Lacking.class);
        return (ElectionResult.Lacking) result;
    }

    /// Three voters, the master gone for good, the others have promised epoch 2.
    static SetFixture twoPromised() {
        return SetFixture.running(3)
                .with(0, NodeFixture::silent)
                .with(1, node -> node.promised(EPOCH))
                .with(2, node -> node.promised(EPOCH));
    }
}
