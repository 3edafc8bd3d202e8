package io.redisreplicaset.operator.reconcile.secret;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Secret;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.redisreplicaset.operator.api.RedisShardedSet;
import io.redisreplicaset.operator.api.SpecYaml;
import io.redisreplicaset.operator.desired.NodeSecret;
import io.redisreplicaset.operator.reconcile.FakeSecrets;
import io.redisreplicaset.operator.telemetry.OperatorMetrics;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class SharedSecretsTest {
    private static final RedisShardedSet ORDERS = SpecYaml.shardedSet("orders", "shards: 2");

    private final FakeSecrets api = new FakeSecrets();
    private Instant now = Instant.EPOCH;
    private final SharedSecrets secrets = new SharedSecrets(
            new NamedSecrets(api.client(), new OperatorMetrics(new SimpleMeterRegistry())), () -> now);

    @Test
    void a_new_password_is_published_after_a_timeout_if_one_shard_has_not_applied_it() {
        store("old", "orders-auth", "orders-s0-connection", "orders-s1-connection");
        assertThat(publish()).contains("old");

        store("new", "orders-auth", "orders-s1-connection");
        assertThat(publish()).contains("old");

        now = now.plusSeconds(31);
        assertThat(publish()).contains("new");
    }

    private void store(String password, String... names) {
        for (String name : names) {
            Secret secret = NodeSecret.holding(ORDERS, name, Map.of("password", password));
            secret.getMetadata().setResourceVersion(password);
            api.stored.put(name, secret);
        }
    }

    private Optional<String> publish() {
        secrets.publish(ORDERS, List.of("orders-s0", "orders-s1"));
        return NodeSecret.password(Objects.requireNonNull(api.stored.get("orders-connection")), "password");
    }
}
