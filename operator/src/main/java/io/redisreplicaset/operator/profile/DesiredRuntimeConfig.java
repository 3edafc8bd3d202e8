package io.redisreplicaset.operator.profile;

import io.redisreplicaset.operator.api.AuthSpec;
import io.redisreplicaset.operator.api.ConfigKeys;
import io.redisreplicaset.operator.api.RedisReplicaSetSpec;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/// The desired runtime configuration, from the spec and Secrets. An unreadable password is omitted and stays unchanged.
///
/// @param config all of `spec.config`, and the directives that other fields imply
/// @param rules ACL rules by user name
/// @param passwords passwords by user name
/// @param grace how long a user's replaced password stays valid
/// @param isDefaultPasswordless whether the user `default` needs no password
public record DesiredRuntimeConfig(
        Map<String, String> config,
        Map<String, String> rules,
        Map<String, String> passwords,
        Optional<String> setPassword,
        Duration grace,
        boolean isDefaultPasswordless) {
    private static final String EVERYTHING = "~* &* +@all";

    /// The directive that keeps client connections open which a replica proxies to the master. They normally have a
    /// maximum age, but a client of the `<set>-all` Service would not reach the master by reconnecting.
    private static final String PERSISTENT_PROXY = "replicaset-proxy-persistent";

    /// The directive that makes Sentinel replies announce the dedicated master port. Enabled by default only in new
    /// sets, because a NetworkPolicy written for an existing set's Sentinel clients may not allow that port.
    static final String ANNOUNCE_MASTER_PORT = "replicaset-sentinel-announce-master-port";

    public DesiredRuntimeConfig {
        config = Map.copyOf(config);
        rules = Collections.unmodifiableMap(new TreeMap<>(rules));
        passwords = Map.copyOf(passwords);
    }

    public static DesiredRuntimeConfig of(
            RedisReplicaSetSpec spec, Map<String, String> passwords, Optional<String> setPassword) {
        AuthSpec auth = Objects.requireNonNullElse(spec.auth(), AuthSpec.UNSAID);
        String defaultRules = Optional.ofNullable(auth.defaultUser())
                .map(AuthSpec.DefaultUser::rules)
                .orElse(EVERYTHING);
        Map<String, String> rules = new TreeMap<>(Map.of(AclUser.DEFAULT, defaultRules));
        auth.users().forEach(user -> rules.put(user.name(), user.rules()));
        Map<String, String> config = configOf(spec);
        if (spec.services().allNodes() != null) {
            config.put(PERSISTENT_PROXY, "yes");
        }
        return new DesiredRuntimeConfig(
                config, rules, passwords, setPassword, auth.rotationGrace(), spec.allowsPasswordless());
    }

    /// Builds the desired state with settings only, for a runtime without Secrets.
    public static DesiredRuntimeConfig ofConfig(RedisReplicaSetSpec spec) {
        return new DesiredRuntimeConfig(configOf(spec), Map.of(), Map.of(), Optional.empty(), Duration.ZERO, false);
    }

    private static Map<String, String> configOf(RedisReplicaSetSpec spec) {
        Map<String, String> config = new TreeMap<>(spec.config());
        Boolean announces = spec.services().sentinelAnnouncesMasterPort();
        if (announces != null) {
            config.put(ANNOUNCE_MASTER_PORT, announces ? "yes" : "no");
        }
        return config;
    }

    /// Returns the desired directives that can be applied without a restart.
    ///
    /// @param present the current directives, used if the spec does not say whether to announce the master port
    Map<String, String> liveConfig(Map<String, String> present) {
        Map<String, String> live = ConfigKeys.live(config);
        Optional.ofNullable(present.get(ANNOUNCE_MASTER_PORT))
                .ifPresent(value -> live.putIfAbsent(ANNOUNCE_MASTER_PORT, value));
        return live;
    }

    boolean isPasswordless(String user) {
        return isDefaultPasswordless && user.equals(AclUser.DEFAULT);
    }

    /// Returns the desired ACL user, keeping its current passwords (`present`) valid.
    AclUser account(String user, String userRules, List<AclUser.Password> present) {
        return withPassword(user, new AclUser(userRules, present, isPasswordless(user)));
    }

    AclUser withPassword(String user, AclUser account) {
        String password = passwords.get(user);
        return password == null ? account : account.withLatest(password);
    }

    @Override
    public String toString() {
        return "(hidden)";
    }
}
