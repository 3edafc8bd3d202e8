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
    void the_same_replication_id_replaces_the_data_unless_it_is_behind() {
        assertThat(FullSyncPolicy.allows(HELD, true, at("a", 100), Optional.empty()))
                .isTrue();
        assertThat(FullSyncPolicy.allows(HELD, true, at("a", 99), Optional.empty()))
                .isFalse();
    }

    @Test
    void a_source_that_has_begun_anew_does_not_however_far_it_has_come() {
        assertThat(FullSyncPolicy.allows(HELD, true, at("b", 900), forked("b", -1)))
                .isFalse();
    }

    @Test
    void a_source_that_has_failed_over_does_where_it_has_kept_all_that_the_set_holds() {
        assertThat(FullSyncPolicy.allows(HELD, true, at("b", 900), forked("b", 101)))
                .isTrue();
        assertThat(FullSyncPolicy.allows(HELD, true, at("b", 900), forked("b", 100)))
                .isFalse();
    }

    @Test
    void the_info_of_one_server_does_not_justify_a_full_sync_from_another() {
        assertThat(FullSyncPolicy.allows(HELD, true, at("c", 900), forked("b", 101)))
                .isFalse();
    }

    @Test
    void a_set_with_nothing_to_lose_accepts_any_full_sync() {
        assertThat(FullSyncPolicy.allows(HELD, false, at("b", 0), Optional.empty()))
                .isTrue();
        assertThat(FullSyncPolicy.allows(Optional.empty(), true, at("b", 0), Optional.empty()))
                .isTrue();
    }
}
