package io.redisreplicaset.operator.reconcile.secret;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.api.model.Secret;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.api.SpecYaml;
import io.redisreplicaset.operator.desired.ConnectionSecret;
import io.redisreplicaset.operator.desired.NodeSecret;
import io.redisreplicaset.operator.failure.Obstacle;
import io.redisreplicaset.operator.reconcile.FakeSecrets;
import io.redisreplicaset.operator.telemetry.OperatorMetrics;
import java.time.Instant;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class SetSecretsTest {
    private final RedisReplicaSet set = SpecYaml.set("cache", "{}");
    private final FakeSecrets api = new FakeSecrets();
    private final Map<String, Secret> stored = api.stored;
    private Instant now = Instant.parse("2026-01-01T00:00:00Z");

    private SetSecrets afterOperatorRestart() {
        return new SetSecrets(set, api.client(), () -> now, new OperatorMetrics(new SimpleMeterRegistry()));
    }

    @Test
    void a_rejected_secret_write_blocks_config_changes_but_not_the_reconcile() {
        assertThat(afterOperatorRestart().refresh(set)).isEmpty();
        stored.remove("cache-auth");
        api.refusesWrites = true;
        SetSecrets secrets = afterOperatorRestart();

        assertThat(secrets.refresh(set)).containsExactly(Obstacle.of("exceeded quota"));
        assertThat(secrets.setPasswords()).hasSize(1);
        assertThatThrownBy(secrets::desired).hasMessage("exceeded quota");
        assertThat(secrets.refresh(set)).as("not asked again at once").isEmpty();

        api.refusesWrites = false;
        now = now.plusSeconds(5);
        assertThat(secrets.refresh(set)).isEmpty();
        assertThat(secrets.desired().passwords()).containsKey("default");
    }

    @ParameterizedTest
    @CsvSource({"cache-auth, 255, 32", "cache-auth, 120, 513", "cache-internal, 255, 32", "cache-internal, 120, 513"})
    void an_invalid_password_is_reported_and_starts_no_rotation(String name, int octet, int count) {
        SetSecrets secrets = afterOperatorRestart();
        assertThat(secrets.refresh(set)).isEmpty();
        byte[] invalid = new byte[count];
        Arrays.fill(invalid, (byte) octet);
        Objects.requireNonNull(stored.get(name))
                .setData(Map.of("password", Base64.getEncoder().encodeToString(invalid)));
        now = now.plusSeconds(60);

        assertThat(secrets.refresh(set))
                .singleElement()
                .returns(Obstacle.Cause.SECRET_INVALID, Obstacle::cause)
                .extracting(Obstacle::failure)
                .asString()
                .startsWith("Secret " + name + "[password]: expected");
        assertThat(secrets.desired().passwords().size()
                        + secrets.desired().setPassword().stream().count())
                .isOne();
    }

    @ParameterizedTest
    @CsvSource({"0, yes", "3, "})
    void sentinel_announce_master_port_defaults_to_yes_only_for_a_set_that_never_started(long epoch, String announces) {
        set.setStatus(set.getStatus().toBuilder().epoch(epoch).build());
        SetSecrets secrets = afterOperatorRestart();

        assertThat(secrets.refresh(set)).isEmpty();

        assertThat(secrets.stored().config().get("replicaset-sentinel-announce-master-port"))
                .isEqualTo(announces);
    }

    @Test
    void a_rejected_secret_write_fails_the_reconcile_if_there_is_no_node_password() {
        api.refusesWrites = true;

        assertThatThrownBy(() -> afterOperatorRestart().refresh(set)).hasMessage("exceeded quota");
    }

    @Test
    void removing_the_secret_reference_does_not_bring_back_the_generated_password() {
        SetSecrets secrets = afterOperatorRestart();
        secrets.refresh(set);
        secrets.publish();
        stored.put("mine", NodeSecret.holding(set, "mine", Map.of("password", "my own")));
        secrets.refresh(set.withSpec(SpecYaml.spec("auth: {secretRef: {name: mine}}"), 2));
        secrets.publish();

        secrets.refresh(set.withSpec(set.getSpec(), 3));

        assertThat(secrets.desired().passwords()).containsEntry("default", "my own");
    }

    @Test
    void an_unowned_connection_secret_is_reported_and_not_waited_for() {
        Secret foreign = ConnectionSecret.of(set, "theirs", Optional.empty(), Optional.empty());
        foreign.getMetadata().setOwnerReferences(List.of());
        foreign.getMetadata().setLabels(Map.of());
        stored.put("cache-connection", foreign);
        SetSecrets secrets = afterOperatorRestart();

        List<Obstacle> reported = secrets.refresh(set);

        assertThat(secrets.isPublished()).isTrue();
        assertThat(reported)
                .containsExactly(new Obstacle(
                        Obstacle.Cause.NAME_CONFLICT,
                        "Secret cache-connection is not owned by this set, so the password is not written" + " to it"));
    }
}
