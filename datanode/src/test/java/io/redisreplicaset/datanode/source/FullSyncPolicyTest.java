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

    private static Optional<SourceInfo> showing(String field) {
        return Optional.of(
                SourceInfo.parse("master_replid:" + "d".repeat(40) + "\r\nmaster_repl_offset:900\r\n" + field));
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
    void a_full_sync_after_several_failovers_is_accepted_only_if_an_earlier_fork_has_all_imported_writes() {
        String forks = "repl_forks:" + "c".repeat(40) + "=500," + "a".repeat(40) + "=";

        assertThat(FullSyncPolicy.allows(HELD, true, at("d", 900), showing(forks + 101)))
                .isTrue();
        assertThat(FullSyncPolicy.allows(HELD, true, at("d", 900), showing(forks + 100)))
                .isFalse();
    }

    @Test
    void the_takeover_record_allows_a_full_sync_only_to_a_set_that_holds_no_later_write() {
        Optional<SourceInfo> info = showing("source_takeover:" + new Takeover("f".repeat(40), at("a", 100)).text());

        assertThat(FullSyncPolicy.allows(HELD, true, at("d", 900), info)).isTrue();
        assertThat(FullSyncPolicy.allows(Optional.of(at("a", 101)), true, at("d", 900), info))
                .isFalse();
    }

    @Test
    void the_takeover_record_does_not_vouch_for_a_snapshot_from_before_the_takeover() {
        Optional<SourceInfo> info = showing("source_takeover:" + new Takeover("f".repeat(40), at("d", 100)).text());

        assertThat(FullSyncPolicy.allows(Optional.of(at("d", 100)), true, at("d", 99), info))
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
