package io.redisreplicaset.datanode.source;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.membership.SourcePosition;
import io.redisreplicaset.datanode.replication.ReplicationId;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class FullSyncPolicyTest {
    private static final Optional<SourcePosition> HELD = Optional.of(at("a", 100));

    private static SourcePosition at(String digit, long offset) {
        return new SourcePosition(new ReplicationId(digit.repeat(40)), offset);
    }

    private static Optional<SourceInfo> forked(String digit, long secondOffset) {
        return Optional.of(SourceInfo.parse(
                "master_replid:%s\r\nmaster_replid2:%s\r\nmaster_repl_offset:900\r\nsecond_repl_offset:%d"
                        .formatted(digit.repeat(40), "a".repeat(40), secondOffset)));
    }

    @Test
    void a_full_sync_with_the_same_replication_id_is_accepted_unless_its_offset_is_behind() {
        assertThat(FullSyncPolicy.allows(HELD, true, at("a", 100), Optional.empty()))
                .isTrue();
        assertThat(FullSyncPolicy.allows(HELD, true, at("a", 99), Optional.empty()))
                .isFalse();
    }

    @Test
    void a_full_sync_with_an_unrelated_replication_id_is_rejected_at_any_offset() {
        assertThat(FullSyncPolicy.allows(HELD, true, at("b", 900), forked("b", -1)))
                .isFalse();
    }

    @Test
    void a_full_sync_after_a_source_failover_is_accepted_only_if_the_source_kept_all_imported_writes() {
        assertThat(FullSyncPolicy.allows(HELD, true, at("b", 900), forked("b", 101)))
                .isTrue();
        assertThat(FullSyncPolicy.allows(HELD, true, at("b", 900), forked("b", 100)))
                .isFalse();
    }

    @Test
    void a_full_sync_is_rejected_if_its_replication_id_differs_from_the_id_in_the_info_of_the_source() {
        assertThat(FullSyncPolicy.allows(HELD, true, at("c", 900), forked("b", 101)))
                .isFalse();
    }

    @Test
    void any_full_sync_is_accepted_if_there_is_no_imported_data() {
        assertThat(FullSyncPolicy.allows(HELD, false, at("b", 0), Optional.empty()))
                .isTrue();
        assertThat(FullSyncPolicy.allows(Optional.empty(), true, at("b", 0), Optional.empty()))
                .isTrue();
    }
}
