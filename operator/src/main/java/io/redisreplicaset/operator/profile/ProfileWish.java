package io.redisreplicaset.operator.profile;

import io.redisreplicaset.operator.api.AuthSpec;
import io.redisreplicaset.operator.api.RedisReplicaSetSpec;
import java.time.Duration;
import java.util.Collections;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/// What the spec and the Secrets ask for. A password that could not be read is absent, and then stays as it was.
///
/// @param config all of `spec.config`
/// @param rules by user
/// @param passwords by user
/// @param grace how long a user's replaced password stays valid
public record ProfileWish(
        Map<String, String> config,
        Map<String, String> rules,
        Map<String, String> passwords,
        Optional<String> setPassword,
        Duration grace) {
    private static final String EVERYTHING = "~* &* +@all";

    public ProfileWish {
        config = Map.copyOf(config);
        rules = Collections.unmodifiableMap(new TreeMap<>(rules));
        passwords = Map.copyOf(passwords);
    }

    public static ProfileWish of(
            RedisReplicaSetSpec spec, Map<String, String> passwords, Optional<String> setPassword) {
        AuthSpec auth = Objects.requireNonNullElse(spec.auth(), AuthSpec.UNSAID);
        Map<String, String> rules = new TreeMap<>(Map.of(Account.DEFAULT, EVERYTHING));
        auth.users().forEach(user -> rules.put(user.name(), user.rules()));
        return new ProfileWish(spec.config(), rules, passwords, setPassword, auth.rotationGrace());
    }

    /// For a runtime without Secrets.
    public static ProfileWish ofConfig(RedisReplicaSetSpec spec) {
        return new ProfileWish(spec.config(), Map.of(), Map.of(), Optional.empty(), Duration.ZERO);
    }

    Account withPassword(String user, Account account) {
        String password = passwords.get(user);
        return password == null ? account : account.withLatest(password);
    }

    @Override
    public String toString() {
        return "(hidden)";
    }
}
