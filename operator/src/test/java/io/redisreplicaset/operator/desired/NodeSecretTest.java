package io.redisreplicaset.operator.desired;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.redisreplicaset.operator.api.AuthSpec;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.api.SpecYaml;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class NodeSecretTest {
    private final RedisReplicaSet set = SpecYaml.set("cache", "{}");

    @Test
    void a_generated_password_is_long_and_url_safe() {
        Secret secret = NodeSecret.holding(set, NodeSecret.reference(set), NodeSecret.generate(new Random(1)));

        assertThat(secret.getMetadata().getName()).isEqualTo("cache-auth");
        assertThat(NodeSecret.password(secret, NodeSecret.reference(set).key()))
                .hasValueSatisfying(password -> assertThat(password).matches("[A-Za-z0-9]{40}"));
    }

    @Test
    void generated_passwords_use_all_62_alphanumeric_characters() {
        Set<Integer> letters = new HashSet<>();
        Random random = new Random(2);
        for (int i = 0; i < 100; i++) {
            NodeSecret.generate(random).chars().forEach(letters::add);
        }
        assertThat(letters).hasSize(62);
    }

    @Test
    void a_generated_password_depends_only_on_the_random_source() {
        assertThat(NodeSecret.generate(new Random(3))).isEqualTo(NodeSecret.generate(new Random(3)));
        assertThat(NodeSecret.generate(new Random(3))).isNotEqualTo(NodeSecret.generate(new Random(4)));
    }

    @Test
    void the_internal_password_always_has_its_own_secret() {
        RedisReplicaSet named = SpecYaml.set("cache", "auth: {secretRef: {name: mine, key: k}}");

        assertThat(NodeSecret.internalReference(named)).isEqualTo(new AuthSpec.SecretRef("cache-internal", "password"));
    }

    @Test
    void a_user_supplied_secret_takes_precedence() {
        assertThat(NodeSecret.reference(SpecYaml.set("cache", "auth: {secretRef: {name: mine, key: k}}")))
                .isEqualTo(new AuthSpec.SecretRef("mine", "k"));
    }

    @Test
    void one_trailing_newline_is_stripped_from_a_password() {
        assertThat(NodeSecret.password(secret("secret\n"), "k")).contains("secret");
        assertThat(NodeSecret.password(secret("secret\r\n"), "k")).contains("secret");
        assertThat(NodeSecret.password(secret("secret\n\n"), "k")).contains("secret\n");
        assertThat(NodeSecret.password(secret(" se cret "), "k")).contains(" se cret ");
    }

    @Test
    void an_empty_or_missing_secret_key_yields_no_password() {
        assertThat(NodeSecret.password(secret(""), "k")).isEmpty();
        assertThat(NodeSecret.password(secret("\n"), "k")).isEmpty();
        assertThat(NodeSecret.password(secret("secret"), "other")).isEmpty();
        assertThat(NodeSecret.password(new Secret(), "k")).isEmpty();
    }

    private static Secret secret(String value) {
        String encoded = Base64.getEncoder().encodeToString(value.getBytes(StandardCharsets.UTF_8));
        return new SecretBuilder().withData(Map.of("k", encoded)).build();
    }

    @Test
    void the_connection_secret_percent_encodes_the_password_in_its_uri() {
        RedisReplicaSet set = SpecYaml.set("cache", "{}");
        set.getMetadata().setNamespace("shop");

        Secret secret = ConnectionSecret.of(set, "a@b/ä 1", Optional.empty(), Optional.empty());

        assertThat(secret.getData())
                .containsOnlyKeys("type", "provider", "host", "port", "username", "password", "uri", "sentinels");
        assertThat(NodeSecret.password(secret, "uri"))
                .contains("redis://default:a%40b%2F%C3%A4%201@cache.shop.svc:6379");
        assertThat(NodeSecret.password(secret, "sentinels")).contains("cache-sentinel.shop.svc:26379");
    }
}
