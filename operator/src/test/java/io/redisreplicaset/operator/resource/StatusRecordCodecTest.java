package io.redisreplicaset.operator.resource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.redisreplicaset.operator.api.Durability;
import io.redisreplicaset.operator.api.FailoverKind;
import io.redisreplicaset.operator.api.FailoverStage;
import io.redisreplicaset.operator.api.Phase;
import io.redisreplicaset.operator.api.RedisReplicaSetStatus;
import io.redisreplicaset.operator.topology.model.Attempt;
import io.redisreplicaset.operator.topology.model.DataLoss;
import io.redisreplicaset.operator.topology.model.HistoryPosition;
import io.redisreplicaset.operator.topology.model.LastFailover;
import io.redisreplicaset.operator.topology.model.MasterRecord;
import io.redisreplicaset.operator.topology.model.SetRecord;
import io.redisreplicaset.operator.topology.model.UnreplicatedWrites;
import io.redisreplicaset.operator.topology.model.Voter;
import io.redisreplicaset.operator.topology.model.VoterGroup;
import io.redisreplicaset.testing.TestSeed;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

final class StatusRecordCodecTest {
    private static final Instant TEN = Instant.parse("2026-11-21T10:00:00Z");
    private static final Instant ELEVEN = Instant.parse("2026-11-21T11:00:00Z");
    private static final RedisReplicaSetStatus EMPTY = RedisReplicaSetStatus.empty();

    private final KubernetesSerialization serialization = new KubernetesSerialization();

    @Test
    void any_failover_state_round_trips_through_the_status() {
        long seed = TestSeed.next();
        Random random = new Random(seed);
        for (int run = 0; run < 500; run++) {
            SetRecord record = new RandomRecord(random).next();

            RedisReplicaSetStatus written =
                    StatusRecordCodec.write(EMPTY, record, TEN).build();

            assertThat(StatusRecordCodec.read(record.version(), throughTheWire(written)))
                    .as("seed %d, run %d", seed, run)
                    .isEqualTo(record);
        }
    }

    @ParameterizedTest
    @EnumSource
    void every_kind_of_election_round_trips_through_the_status(FailoverKind kind) {
        for (FailoverStage stage : FailoverStage.values()) {
            SetRecord record = ViewFixture.atRest().view().record().withAttempt(Optional.of(attempt(kind, stage)));

            RedisReplicaSetStatus written =
                    StatusRecordCodec.write(EMPTY, record, TEN).build();

            assertThat(StatusRecordCodec.read("7", throughTheWire(written)))
                    .as("%s", stage)
                    .isEqualTo(record);
        }
    }

    @Test
    void an_empty_status_decodes_as_an_uninitialized_set() {
        assertThat(StatusRecordCodec.read("1", EMPTY)).isEqualTo(SetRecord.initial("1"));
    }

    @Test
    void unrelated_status_fields_are_preserved() {
        RedisReplicaSetStatus before = EMPTY.toBuilder()
                .phase(Phase.RUNNING)
                .phaseReason("3 of 3 nodes serve")
                .replicas(3)
                .readyReplicas(3)
                .selector("a=b")
                .revision("0123456789")
                .build();

        RedisReplicaSetStatus after = StatusRecordCodec.write(
                        before, ViewFixture.atRest().view().record(), TEN)
                .build();

        assertThat(after)
                .extracting(
                        RedisReplicaSetStatus::phase,
                        RedisReplicaSetStatus::phaseReason,
                        RedisReplicaSetStatus::replicas,
                        RedisReplicaSetStatus::readyReplicas,
                        RedisReplicaSetStatus::selector,
                        RedisReplicaSetStatus::revision)
                .containsExactly(Phase.RUNNING, "3 of 3 nodes serve", 3, 3, "a=b", "0123456789");
    }

    @Test
    void master_since_is_set_when_a_new_master_is_written() {
        SetRecord record = ViewFixture.atRest().view().record();
        RedisReplicaSetStatus first =
                StatusRecordCodec.write(EMPTY, record, TEN).build();

        SetRecord moved = record.withMaster(new MasterRecord(new Voter("disk-1", "cache-1"), 2), 1);

        assertThat(first.masterSince()).isEqualTo(TEN);
        assertThat(StatusRecordCodec.write(first, moved, ELEVEN).build().masterSince())
                .isEqualTo(ELEVEN);
    }

    @Test
    void master_since_is_kept_when_the_same_master_is_reelected() {
        SetRecord record = ViewFixture.atRest().view().record();
        RedisReplicaSetStatus first =
                StatusRecordCodec.write(EMPTY, record, TEN).build();

        SetRecord again = record.withMaster(new MasterRecord(new Voter("disk-0", "cache-0"), 2), 1);

        assertThat(StatusRecordCodec.write(first, again, ELEVEN).build().masterSince())
                .isEqualTo(TEN);
    }

    @Test
    void a_finished_election_is_removed_from_the_status() {
        SetRecord record = ViewFixture.atRest().view().record();
        RedisReplicaSetStatus during = StatusRecordCodec.write(
                        EMPTY,
                        record.withAttempt(Optional.of(attempt(FailoverKind.FAILOVER, FailoverStage.FENCING))),
                        TEN)
                .build();

        assertThat(StatusRecordCodec.write(during, record, TEN).build().failover())
                .isNull();
    }

    @Test
    void a_reason_that_is_longer_than_the_schema_allows_is_cut() {
        Attempt attempt = new Attempt(
                2,
                "somebody",
                FailoverKind.FAILOVER,
                FailoverStage.FENCING,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                "x".repeat(300),
                0,
                TEN);

        RedisReplicaSetStatus written = StatusRecordCodec.write(
                        EMPTY, ViewFixture.atRest().view().record().withAttempt(Optional.of(attempt)), TEN)
                .build();

        assertThat(StatusRecordCodec.read("7", written).attempt().orElseThrow().reason())
                .isEqualTo("x".repeat(255) + "…");
    }

    @ParameterizedTest
    @CsvSource({"kind, Dreaming, Fencing", "stage, Failover, Dreaming"})
    void an_election_with_values_from_a_newer_release_is_not_acted_upon(String field, String kind, String stage) {
        RedisReplicaSetStatus status = serialization.unmarshal("""
            epoch: 8
            failover: {epoch: 8, kind: %s, stage: %s, coordinator: x, reason: dead, detectMillis: 0,
              startedAt: "2026-11-21T10:00:00Z"}
            """.formatted(kind, stage), RedisReplicaSetStatus.class);

        assertThatThrownBy(() -> StatusRecordCodec.read("1", status))
                .isInstanceOf(StatusRecordCodec.NewerStatus.class)
                .hasMessage("status.failover." + field
                        + " has a value from a newer release, so this operator cannot manage the set. "
                        + "Upgrade the operator");
    }

    @Test
    void a_master_without_a_node_id_decodes_as_no_master() {
        RedisReplicaSetStatus status =
                EMPTY.toBuilder().epoch(4).master("cache-0").masterEpoch(4).build();

        assertThat(StatusRecordCodec.read("1", status).master()).isEmpty();
    }

    private RedisReplicaSetStatus throughTheWire(RedisReplicaSetStatus status) {
        return serialization.unmarshal(serialization.asJson(status), RedisReplicaSetStatus.class);
    }

    private static Attempt attempt(FailoverKind kind, FailoverStage stage) {
        return new Attempt(
                2,
                "operator-7f-1",
                kind,
                stage,
                Optional.of(new Voter("disk-0", "cache-0")),
                Optional.of(new Voter("disk-1", "cache-1")),
                Optional.of(new VoterGroup(List.of(new Voter("disk-1", "cache-1")), 1)),
                "cache-0: it does not answer",
                2100,
                TEN);
    }

    /// Generates random records that the CRD schema can hold.
    private record RandomRecord(Random random) {
        SetRecord next() {
            return new SetRecord(
                    String.valueOf(random.nextInt(1000)),
                    random.nextInt(100),
                    random.nextInt(100),
                    random.nextInt(100),
                    random.nextBoolean() ? VoterGroup.NONE : group(),
                    maybe(this::group),
                    maybe(() -> new MasterRecord(voter(random.nextInt(9)), random.nextInt(100))),
                    maybe(this::attempt),
                    random.nextInt(100),
                    maybe(this::last),
                    maybe(() -> "revision-" + random.nextInt(100)),
                    maybe(() ->
                            new DataLoss(random.nextInt(100), "by allow-data-loss", instant(), random.nextInt(100))),
                    maybe(() -> one(List.of(Durability.values()))),
                    0,
                    new UnreplicatedWrites(
                            maybe(() -> new HistoryPosition(1 + random.nextInt(100), random.nextInt(5000))),
                            random.nextBoolean()));
        }

        private <T> T one(List<T> all) {
            return all.get(random.nextInt(all.size()));
        }

        private Attempt attempt() {
            return new Attempt(
                    random.nextInt(100),
                    "coordinator-" + random.nextInt(10),
                    one(List.of(FailoverKind.values())),
                    one(List.of(FailoverStage.values())),
                    maybe(() -> voter(random.nextInt(9))),
                    maybe(() -> voter(random.nextInt(9))),
                    maybe(this::group),
                    "reason " + random.nextInt(100),
                    random.nextInt(5000),
                    instant());
        }

        private LastFailover last() {
            return new LastFailover(
                    maybe(() -> "cache-" + random.nextInt(9)),
                    "cache-" + random.nextInt(9),
                    "reason " + random.nextInt(100),
                    random.nextInt(5000),
                    random.nextInt(5000),
                    instant());
        }

        private Instant instant() {
            return TEN.plusNanos(random.nextLong(1_000_000_000_000L));
        }

        private VoterGroup group() {
            int size = 1 + random.nextInt(9);
            return new VoterGroup(IntStream.range(0, size).mapToObj(this::voter).toList(), 1 + random.nextInt(size));
        }

        private Voter voter(int ordinal) {
            return new Voter("disk-" + random.nextInt(1000), "cache-" + ordinal);
        }

        private <T> Optional<T> maybe(Supplier<T> value) {
            return random.nextBoolean() ? Optional.of(value.get()) : Optional.empty();
        }
    }

    @Test
    void a_permit_is_stored_and_is_absent_from_the_status_of_other_sets() {
        SetRecord plain = SetRecord.initial("1");
        RedisReplicaSetStatus empty = RedisReplicaSetStatus.empty();

        RedisReplicaSetStatus stored =
                StatusRecordCodec.write(empty, plain.withPermit(100), TEN).build();

        assertThat(StatusRecordCodec.read("1", stored)).isEqualTo(plain.withPermit(100));
        assertThat(StatusRecordCodec.write(empty, plain, TEN).build().permitLimit())
                .isNull();
    }
}
