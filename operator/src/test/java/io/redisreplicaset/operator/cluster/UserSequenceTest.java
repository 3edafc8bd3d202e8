package io.redisreplicaset.operator.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.cluster.ExpectedSet.Standby;
import io.redisreplicaset.operator.cluster.ExpectedSet.Yielded;
import io.redisreplicaset.operator.cluster.UserOperation.BackUp;
import io.redisreplicaset.operator.cluster.UserOperation.CorrectTarget;
import io.redisreplicaset.operator.cluster.UserOperation.Create;
import io.redisreplicaset.operator.cluster.UserOperation.CreateStandby;
import io.redisreplicaset.operator.cluster.UserOperation.CutOver;
import io.redisreplicaset.operator.cluster.UserOperation.Delete;
import io.redisreplicaset.operator.cluster.UserOperation.FailBack;
import io.redisreplicaset.operator.cluster.UserOperation.Flush;
import io.redisreplicaset.operator.cluster.UserOperation.Follow;
import io.redisreplicaset.operator.cluster.UserOperation.Hibernate;
import io.redisreplicaset.operator.cluster.UserOperation.RestoreArchive;
import io.redisreplicaset.operator.cluster.UserOperation.Wake;
import io.redisreplicaset.operator.cluster.UserOperation.Write;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/// Tests the generator and the model of [UserSequenceE2E].
final class UserSequenceTest {
    private final UserModel model = new UserModel();

    private void apply(UserOperation... operations) {
        List.of(operations).forEach(model::apply);
    }

    private static List<String> kinds(List<UserOperation> operations) {
        return operations.stream()
                .map(operation -> operation.getClass().getSimpleName())
                .toList();
    }

    @Test
    void the_sequence_of_ci_has_the_main_operations() {
        assertThat(kinds(UserSequence.of(UserSequence.CI_SEED, UserSequence.CI_LENGTH)))
                .contains(
                        "Write",
                        "BackUp",
                        "Flush",
                        "CorrectTarget",
                        "CreateStandby",
                        "Follow",
                        "CutOver",
                        "FailBack",
                        "ChangeVolumes",
                        "ChangeSecret");
    }

    @Test
    void fifty_sequences_have_every_operation_several_times() {
        List<UserOperation> all = LongStream.rangeClosed(1, 50)
                .boxed()
                .flatMap(seed -> UserSequence.of(seed, UserSequence.FULL_LENGTH).stream())
                .toList();

        for (Class<?> kind : UserOperation.class.getPermittedSubclasses()) {
            assertThat(all)
                    .filteredOn(kind::isInstance)
                    .as(kind.getSimpleName())
                    .hasSizeGreaterThan(4);
        }
    }

    @Test
    void a_shorter_sequence_is_a_prefix_of_a_longer_one() {
        assertThat(UserSequence.of(7, 10)).isEqualTo(UserSequence.of(7, 30).subList(0, 10));
    }

    @Test
    void a_point_keeps_its_keys_after_its_set_is_deleted() {
        apply(new Create("a", true), new Write("a", "x"), new BackUp("a"), new Write("a", "y"), new Flush("a"));
        apply(new Delete("a"), new RestoreArchive("a", 1), new CorrectTarget("b", 1, 0));

        assertThat(model.set("a").keys()).containsKeys("x", "y");
        assertThat(model.set("b").keys()).containsKey("x").doesNotContainKey("y");
    }

    @Test
    void a_set_gets_an_archive_only_if_a_point_is_taken_from_it() {
        assertThat(UserSequence.needsArchive("a", List.of(new Delete("b"), new Flush("a"))))
                .isTrue();
        assertThat(UserSequence.needsArchive("a", List.of(new Flush("b"), new Delete("a"), new Flush("a"))))
                .isFalse();
    }

    @Test
    void a_standby_catches_up_when_it_wakes() {
        apply(new Create("a", true), new CreateStandby("b", "a", true), new Hibernate("b"), new Write("a", "x"));
        assertThat(model.set("b").keys()).isEmpty();

        apply(new Wake("b"));

        assertThat(model.set("b").keys()).containsKey("x");
    }

    @Test
    void after_one_failback_the_sets_swap_roles_by_themselves() {
        apply(new Create("a", true), new Create("b", true), new Follow("b", "a"), new CutOver("b"));
        apply(new Write("b", "x"));
        assertThat(model.set("a").role()).isEqualTo(new Yielded("b", true));
        assertThat(model.set("a").keys()).isEmpty();

        apply(new FailBack("a", "b"), new CutOver("a"));

        assertThat(model.set("a").keys()).containsKey("x");
        assertThat(model.set("b").role()).isEqualTo(new Standby("a"));
    }
}
