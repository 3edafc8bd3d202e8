package io.redisreplicaset.operator.verify;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.api.ConditionType;
import io.redisreplicaset.operator.api.OriginKind;
import io.redisreplicaset.operator.api.OriginStatus;
import io.redisreplicaset.operator.api.RedisReplicaSetStatus;
import io.redisreplicaset.operator.api.SetCondition;
import io.redisreplicaset.operator.api.VerificationResult;
import io.redisreplicaset.operator.api.VerificationStatus;
import io.redisreplicaset.operator.api.VoterStatus;
import io.redisreplicaset.operator.topology.SetFixture;
import io.redisreplicaset.operator.topology.model.DataTypes;
import io.redisreplicaset.operator.topology.model.ReplicationReport;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// A verification is written as one letter per member, the master first. A letter stands for its data, `?` for no
/// digest, `F` for another format, and `T` for the data `a` with other expiry times.
final class ComparisonTest {
    private static RedisReplicaSetStatus statusWith(@Nullable VerificationStatus last) {
        return RedisReplicaSetStatus.empty().toBuilder().verification(last).build();
    }

    private static VerificationStatus verified(@Nullable VerificationStatus last, String letters) {
        return verifiedIn(statusWith(last), letters);
    }

    private static VerificationStatus verifiedIn(RedisReplicaSetStatus stored, String letters) {
        Map<String, NodeDigest> digests = new HashMap<>();
        for (int i = 0; i < letters.length(); i++) {
            String disk = SetFixture.disk(i);
            digests.put(
                    SetFixture.name(i),
                    switch (letters.charAt(i)) {
                        case '?' -> NodeDigest.Missing.lasting("it does not answer");
                        case 'F' -> new NodeDigest.Computed(disk, 2, 7, "other", "");
                        case 'T' -> new NodeDigest.Computed(disk, 1, 7, "a", "other");
                        default -> new NodeDigest.Computed(disk, 1, 7, letters.substring(i, i + 1), "");
                    });
        }
        return Comparison.record(
                stored, Optional.empty(), new Measurement.Taken("cache-0", 100, digests), SetFixture.NOW);
    }

    private static SetCondition condition(VerificationStatus record, SetFixture set) {
        RedisReplicaSetStatus status =
                RedisReplicaSetStatus.empty().toBuilder().master("cache-0").build();
        return MismatchReport.describe(status, record, set.view())
                .condition(ConditionType.DATA_MISMATCH)
                .orElseThrow();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            aaa       | EQUAL        | []                 | cache-0, cache-1, cache-2 had the same 7 keys at offset 100
            aab       | MISMATCH     | [cache-2]          | cache-2 differs from that of cache-0, cache-1
            abb       | MISMATCH     | [cache-0]          | cache-0 differs from that of cache-1, cache-2
            ab        | MISMATCH     | [cache-1]          | either side may be wrong
            abc       | MISMATCH     | [cache-1, cache-2] | either side may be wrong
            ab?       | MISMATCH     | [cache-1]          | cache-2 was not compared
            aa?       | INCONCLUSIVE | []                 | cache-2 was not compared: it does not answer
            a?        | INCONCLUSIVE | []                 | cache-1 was not compared
            aaF       | INCONCLUSIVE | []                 | its release computes another digest
            aaT       | INCONCLUSIVE | []                 | expiry times on cache-2 differ
            aaa aaT   | MISMATCH     | [cache-2]          | Only expiry times differ
            aaa Taa   | MISMATCH     | [cache-0]          | Only expiry times differ
            aab aaa   | EQUAL        | []                 | the same
            aab aa?   | INCONCLUSIVE | [cache-2]          | not compared
            aab a?a   | INCONCLUSIVE | []                 | not compared
            abb a??   | INCONCLUSIVE | [cache-0]          | not compared
            abb ab?   | MISMATCH     | [cache-0]          | cache-0 differs
            abb aab   | MISMATCH     | [cache-0, cache-1] | The majority does not count
            abb aa?   | INCONCLUSIVE | [cache-0]          | not compared
            abc abb   | MISMATCH     | [cache-1, cache-2] | The majority does not count
            abb aaa   | EQUAL        | []                 | the same
            """)
    void each_verification_updates_the_mismatched_members(
            String verifications, VerificationResult result, String mismatched, String message) {
        VerificationStatus last = null;
        for (String letters : verifications.split(" ", -1)) {
            last = verified(last, letters);
        }

        VerificationStatus record = Objects.requireNonNull(last);
        assertThat(record.result()).isEqualTo(result);
        assertThat(record.mismatched().stream().map(VoterStatus::name).toList()).hasToString(mismatched);
        assertThat(record.message()).contains(message);
    }

    @Test
    void a_failed_verification_keeps_what_is_known() {
        VerificationStatus before = verified(verified(null, "aaa"), "aab");
        Measurement failed = Measurement.Failed.lasting("the master changed");

        VerificationStatus asked =
                Comparison.record(statusWith(before), Optional.of("request"), failed, SetFixture.NOW);
        VerificationStatus scheduled = Comparison.record(statusWith(asked), Optional.empty(), failed, SetFixture.NOW);

        assertThat(scheduled.result()).isEqualTo(VerificationResult.INCONCLUSIVE);
        assertThat(scheduled.mismatched()).isEqualTo(before.mismatched());
        assertThat(scheduled.lastEqualAt()).isEqualTo(SetFixture.NOW);
        assertThat(scheduled.request()).isEqualTo("request");
    }

    @Test
    void the_condition_holds_until_the_member_is_replaced_or_scaled_away() {
        VerificationStatus record = verified(null, "aab");

        assertThat(condition(record, SetFixture.running(3).killed(2)).holds()).isTrue();
        assertThat(condition(record, SetFixture.running(3).without(2)).holds()).isTrue();
        assertThat(condition(record, SetFixture.running(2)).holds()).isFalse();
        assertThat(condition(record, SetFixture.running(3).with(2, node -> node.disk = "f".repeat(40)))
                        .reason())
                .isEqualTo("MismatchedNodesReplaced");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void a_member_that_returns_from_a_scale_down_on_its_volume_is_still_mismatched(int scaledTo) {
        RedisReplicaSetStatus scaled = MismatchReport.describe(
                statusWith(null),
                verified(null, "aab"),
                SetFixture.running(scaledTo).view());
        assertThat(scaled.holds(ConditionType.DATA_MISMATCH)).isFalse();

        VerificationStatus later = verifiedIn(scaled, "a".repeat(scaledTo));

        assertThat(condition(later, SetFixture.running(scaledTo)).holds()).isFalse();
        assertThat(condition(later, SetFixture.running(3)).message()).contains("kept from planned promotion: cache-2");
    }

    @Test
    void a_full_sync_from_a_mismatched_member_passes_the_mismatch_on() {
        SetFixture set = SetFixture.running(3).with(0, node -> node.replication = servedFullSync(1, 5));

        RedisReplicaSetStatus copied = MismatchReport.describe(statusWith(null), verified(null, "baa"), set.view());

        assertThat(MismatchReport.mismatchedNodes(copied)).containsExactly("cache-0", "cache-1");
        // The master has restarted and forgotten the sync.
        VerificationStatus kept = Objects.requireNonNull(copied.verification());
        assertThat(condition(kept, SetFixture.running(3)).message()).startsWith("Mismatched: cache-0, cache-1.");
        assertThat(verified(kept, "bba").mismatched()).map(VoterStatus::name).containsExactly("cache-0", "cache-1");
        assertThat(verified(kept, "bbb").mismatched()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"baa, -5, cache-0", "aab, 5, cache-2"})
    void a_full_sync_before_the_verification_or_from_a_sound_member_passes_nothing_on(
            String letters, int seconds, String mismatched) {
        SetFixture set = SetFixture.running(3).with(0, node -> node.replication = servedFullSync(1, seconds));

        RedisReplicaSetStatus status = MismatchReport.describe(statusWith(null), verified(null, letters), set.view());

        assertThat(MismatchReport.mismatchedNodes(status)).containsExactly(mismatched);
    }

    @Test
    void a_full_sync_during_the_verification_passes_the_mismatch_on_although_the_replica_matched() {
        SetFixture set = SetFixture.running(3).with(0, node -> node.replication = servedFullSync(1, -5));

        VerificationStatus record =
                MismatchReport.withCopies(verified(null, "baa"), SetFixture.NOW.minusSeconds(10), set.view());

        assertThat(record.mismatched()).map(VoterStatus::name).containsExactly("cache-0", "cache-1");
        assertThat(condition(record, set).message()).contains("one at a time");
    }

    private static ReplicationReport servedFullSync(int replica, int secondsAfterVerification) {
        var sync = new ReplicationReport.FullSync(
                SetFixture.disk(replica), "no-history", 1, SetFixture.NOW.plusSeconds(secondsAfterVerification));
        return new ReplicationReport(List.of(sync), Optional.empty(), List.of(), DataTypes.NONE);
    }

    @Test
    void a_member_without_a_volume_is_forgotten_once_it_is_scaled_away() {
        SetFixture set = SetFixture.running(2);
        set.persistent = false;

        RedisReplicaSetStatus scaled = MismatchReport.describe(statusWith(null), verified(null, "aab"), set.view());

        assertThat(MismatchReport.mismatchedNodes(scaled)).isEmpty();
    }

    @Test
    void the_only_member_that_remains_is_not_mismatched() {
        VerificationStatus record = verified(null, "abb");
        SetFixture shrinking = SetFixture.running(3);
        shrinking.replicas = 1;

        assertThat(condition(record, shrinking).holds()).isTrue();
        assertThat(condition(record, SetFixture.running(1)).holds()).isFalse();
    }

    @Test
    void other_expiry_times_are_no_mismatch_after_an_import() {
        var origin = new OriginStatus(OriginKind.CUT_OVER, "old-redis:6379", "", null, null, "", "");

        VerificationStatus record = verifiedIn(
                statusWith(verified(null, "aaa")).toBuilder().origin(origin).build(), "aaT");

        assertThat(record.result()).isEqualTo(VerificationResult.INCONCLUSIVE);
        assertThat(record.mismatched()).isEmpty();
        assertThat(record.message()).contains("expiry times on cache-2 differ");
    }

    @Test
    void the_advice_never_copies_a_mismatched_master() {
        SetFixture set = SetFixture.running(3);

        assertThat(condition(verified(null, "aab"), set).message()).contains("delete the PVC and the pod");
        assertThat(condition(verified(null, "abb"), set).message())
                .contains("replace no replica yet", "verify again, promote");
    }
}
