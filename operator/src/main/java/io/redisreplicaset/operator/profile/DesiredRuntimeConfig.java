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
        boolean isDefaultPasswordless,
        Revocations revocations) {
    private static final String EVERYTHING = "~* &* +@all";

    /// The directive that lets a replica forward a client's connection to the master with no time limit. Normally
    /// such a connection is closed after a while. That would not help a client of the `<set>-all` Service, which
    /// may just reconnect to a replica, nor one of a Service that still leads to the master before a self-election.
    private static final String PERSISTENT_PROXY = "replicaset-proxy-persistent";

    /// The directive that makes Sentinel replies announce the port that always forwards to the master. It is on by
    /// default only in new replica sets, because an existing NetworkPolicy may block that port.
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
                config,
                rules,
                passwords,
                setPassword,
                auth.rotationGrace(),
                spec.allowsPasswordless(),
                Revocations.NONE);
    }

    /// Builds the desired configuration without ACL users or passwords, for `rrs local`, which has no Secrets.
    public static DesiredRuntimeConfig ofConfig(RedisReplicaSetSpec spec) {
        return new DesiredRuntimeConfig(
                configOf(spec), Map.of(), Map.of(), Optional.empty(), Duration.ZERO, false, Revocations.NONE);
    }

    /// @param requested must have been read before the passwords. Otherwise a revocation could keep the leaked one
    public DesiredRuntimeConfig revoking(Revocations requested) {
        return new DesiredRuntimeConfig(config, rules, passwords, setPassword, grace, isDefaultPasswordless, requested);
    }

    private static Map<String, String> configOf(RedisReplicaSetSpec spec) {
        Map<String, String> config = new TreeMap<>(spec.config());
        if (spec.failover().allowsSelfElection()) {
            config.put(PERSISTENT_PROXY, "yes");
        }
        Boolean announces = spec.services().sentinelAnnouncesMasterPort();
        if (announces != null) {
            config.put(ANNOUNCE_MASTER_PORT, announces ? "yes" : "no");
        }
        return config;
    }

    /// Returns the desired directives that can be applied without a restart.
    ///
    /// @param present the current directives. `ANNOUNCE_MASTER_PORT` keeps its value from here unless the spec sets
    ///     it
    Map<String, String> liveConfig(Map<String, String> present) {
        Map<String, String> live = ConfigKeys.live(config);
        Optional.ofNullable(present.get(ANNOUNCE_MASTER_PORT))
                .ifPresent(value -> live.putIfAbsent(ANNOUNCE_MASTER_PORT, value));
        return live;
    }

    boolean isPasswordless(String user) {
        return isDefaultPasswordless && user.equals(AclUser.DEFAULT);
    }

    /// Builds an ACL user with the desired rules and password. Its current passwords, given in `present`, stay valid.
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
