package io.redisreplicaset.operator.resource;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.api.ConditionStatus;
import io.redisreplicaset.operator.api.ConditionType;
import io.redisreplicaset.operator.api.Phase;
import io.redisreplicaset.operator.api.RedisReplicaSetStatus;
import io.redisreplicaset.operator.api.SetCondition;
import io.redisreplicaset.operator.failure.Obstacle;
import io.redisreplicaset.operator.failure.ObstacleException;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

final class HealthReportTest {
    private static final Obstacle QUOTA = Obstacle.of("creating node cache-2: exceeded quota: team");
    private static final Obstacle WEBHOOK = Obstacle.of("Pod cache-1: failed calling webhook");

    private final ViewFixture scene = ViewFixture.atRest();
    private final RedisReplicaSetStatus running =
            StatusReport.of(RedisReplicaSetStatus.empty(), scene.view(), scene.step(), 1, "");

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            EndpointRestricted | endpointslices "a" is forbidden: endpoint address 10.128.0.5 is not allowed
            QuotaExceeded      | pods "a" is forbidden: failed quota: team: must specify limits.memory for: node
            LimitRangeViolated | pods "a" is forbidden: maximum memory usage per Container is 1Gi, but limit is 2Gi
            AdmissionDenied    | admission webhook "policy.example.com" denied the request: no
            AdmissionDenied    | pods "a" is forbidden: violates PodSecurity "restricted:latest": runAsNonRoot != true
            Forbidden          | pods is forbidden: User "operator" cannot create resource "pods" in API group ""
            WebhookFailing     | Internal error occurred: failed calling webhook "a": Connection refused
            VolumeUnavailable  | Pod cache-1 does not start: FailedAttachVolume: Multi-Attach error
            ObjectInvalid      | Service "cache" is invalid: spec.ports[0].nodePort: Invalid value
            ObjectInvalid      | strict decoding error: unknown field "spec.containers[1].comand"
            ActionFailed       | something else
            """)
    void the_condition_reason_is_derived_from_the_error(String reason, String failure) {
        assertThat(Obstacle.of(failure).cause().reason()).isEqualTo(reason);
    }

    @Test
    void the_advice_for_a_refused_archiver_names_its_own_resources() {
        List<String> refusals = List.of(
                "exceeded quota: team",
                "maximum cpu usage per Container is 500m, but limit is 1",
                "spec.containers[0].resources.requests: Invalid value: must be less than or equal to cpu limit of 1");

        assertThat(refusals)
                .map(refusal -> Obstacle.of(refusal).messageForPod("change spec.backup.resources"))
                .allMatch(advice -> advice.endsWith("spec.backup.resources") && !advice.contains("spec.resources"));
        assertThat(WEBHOOK.messageForPod("change spec.backup.resources")).isEqualTo(WEBHOOK.message());
    }

    @Test
    void an_exceeded_quota_sets_the_stalled_condition_and_a_failing_webhook_does_not() {
        assertThat(summary(describe(running))).isEmpty();
        assertThat(summary(describe(running, WEBHOOK)))
                .containsExactly("Obstructed WebhookFailing", "Reconciling WebhookFailing");
        assertThat(summary(describe(running, WEBHOOK, QUOTA)))
                .containsExactly("Obstructed QuotaExceeded", "Stalled QuotaExceeded");
    }

    @Test
    void the_error_in_the_phase_reason_is_updated_and_cleared() {
        RedisReplicaSetStatus obstructed = describe(describe(running, WEBHOOK), WEBHOOK, QUOTA);

        assertThat(obstructed.phaseReason())
                .isEqualTo("3 of 3 nodes serve; obstructed: " + QUOTA.message() + " (and 1 more)");
        assertThat(HealthReport.describe(obstructed, List.of(WEBHOOK, QUOTA), ViewFixture.NOW.plusSeconds(9)))
                .isEqualTo(obstructed);
        assertThat(describe(obstructed)).isEqualTo(describe(running));
    }

    @Test
    void truncating_a_long_message_keeps_the_suggested_fix() {
        RedisReplicaSetStatus verbose =
                running.toBuilder().phaseReason("x".repeat(2_000)).build();

        assertThat(describe(verbose, Obstacle.of("exceeded quota " + "y".repeat(2_000)))
                        .phaseReason())
                .endsWith("Raise the ResourceQuota, or fit the spec to it");
    }

    @ParameterizedTest
    @CsvSource({"280, 10", "280, 2000", "2000, 10", "2000, 2000"})
    void an_obstacle_leaves_the_command_at_the_end_of_the_phase_reason_whole(int reasonChars, int errorChars) {
        String command = "run: kubectl annotate --overwrite -n %s rrs %s redisreplicaset.io/allow-data-loss=12"
                .formatted("n".repeat(63), "s".repeat(63));
        RedisReplicaSetStatus blocked = running.toBuilder()
                .phaseReason("x".repeat(reasonChars) + command)
                .build();
        Obstacle quota = Obstacle.of("exceeded quota " + "y".repeat(errorChars));

        RedisReplicaSetStatus obstructed = describe(blocked, quota);

        assertThat(obstructed.phaseReason())
                .contains(command + "; obstructed: exceeded quota")
                .endsWith("fit the spec to it");
        assertThat(describe(obstructed, quota)).isEqualTo(obstructed);
    }

    @Test
    void a_ready_set_is_reconciling_until_its_pods_are_up_to_date() {
        assertThat(summary(describe(running.toBuilder().updatedReplicas(0).build())))
                .containsExactly("Reconciling Updating");
    }

    @Test
    void an_invalid_spec_sets_the_stalled_condition() {
        SetCondition refused = ConditionReport.refused(List.of(), ViewFixture.NOW, 1);

        assertThat(summary(describe(running.toBuilder()
                        .phase(Phase.INVALID)
                        .condition(refused)
                        .build())))
                .containsExactly("Stalled SpecRejected");
    }

    @ParameterizedTest
    @EnumSource
    void an_exception_with_an_explicit_cause_is_not_reclassified_by_its_message_text(Obstacle.Cause cause) {
        Exception thrown = new ObstacleException(new Obstacle(cause, "exceeded quota"));

        assertThat(Obstacle.of(thrown).during("creating a pod"))
                .isEqualTo(new Obstacle(cause, "creating a pod: exceeded quota"));
    }

    private static RedisReplicaSetStatus describe(RedisReplicaSetStatus status, Obstacle... obstacles) {
        return HealthReport.describe(status, List.of(obstacles), ViewFixture.NOW);
    }

    private static List<String> summary(RedisReplicaSetStatus status) {
        Set<ConditionType> types = Set.of(ConditionType.OBSTRUCTED, ConditionType.STALLED, ConditionType.RECONCILING);
        return status.conditions().stream()
                .filter(condition -> types.contains(condition.type()) && condition.status() == ConditionStatus.TRUE)
                .map(condition -> condition.type().word() + " " + condition.reason())
                .toList();
    }
}
