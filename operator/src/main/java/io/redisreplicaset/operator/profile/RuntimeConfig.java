package io.redisreplicaset.operator.profile;

import io.redisreplicaset.operator.api.ConfigKeys;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// The runtime configuration (profile) of a replica set: the settings, ACL users and passwords of all its data nodes.
///
/// @param serial an increasing version number; a data node never returns to a lower one
/// @param config the directives that can change without a restart
/// @param startConfig the rest of `spec.config`, as last rolled out to the command lines of all data nodes
/// @param setPasswords internal passwords of the operator and data nodes: the first is used to log in, all are accepted
/// @param revocations the id of each user's latest revocation
public record RuntimeConfig(
        long serial,
        Map<String, String> config,
        Map<String, String> startConfig,
        Map<String, AclUser> users,
        List<String> setPasswords,
        Map<String, String> revocations) {
    public RuntimeConfig {
        config = Collections.unmodifiableMap(new TreeMap<>(config));
        startConfig = Collections.unmodifiableMap(new TreeMap<>(startConfig));
        users = Collections.unmodifiableMap(new TreeMap<>(users));
        setPasswords = List.copyOf(setPasswords);
        revocations = Collections.unmodifiableMap(new TreeMap<>(revocations));
    }

    /// Creates the runtime configuration of a new replica set. Its first data node validates it at startup.
    public static RuntimeConfig first(DesiredRuntimeConfig desired, Instant now) {
        return create(desired, Map.of(DesiredRuntimeConfig.ANNOUNCE_MASTER_PORT, "yes"), now);
    }

    /// Rebuilds an existing replica set's configuration after the stored copy was lost. It does not add the default
    /// settings that only new replica sets get.
    public static RuntimeConfig replacement(DesiredRuntimeConfig desired, Instant now) {
        return create(desired, Map.of(), now);
    }

    private static RuntimeConfig create(DesiredRuntimeConfig desired, Map<String, String> defaults, Instant now) {
        Map<String, AclUser> users = new TreeMap<>();
        desired.rules().forEach((name, rules) -> users.put(name, desired.account(name, rules, List.of())));
        Map<String, String> revocations = new TreeMap<>();
        users.keySet().forEach(name -> desired.revocations().id(name).ifPresent(id -> revocations.put(name, id)));
        // Start the version number at the current time. If an earlier configuration was lost, running data nodes still
        // have its version number, and the new one must differ.
        return new RuntimeConfig(
                now.toEpochMilli(),
                desired.liveConfig(defaults),
                ConfigKeys.readAtStart(desired.config()),
                users,
                desired.setPassword().stream().toList(),
                revocations);
    }

    /// Returns a copy of this configuration whose version number is `earlier + 1`.
    RuntimeConfig after(long earlier) {
        return new RuntimeConfig(earlier + 1, config, startConfig, users, setPasswords, revocations);
    }

    RuntimeConfig withConfig(Map<String, String> live, Map<String, String> atStart) {
        return new RuntimeConfig(serial + 1, live, atStart, users, setPasswords, revocations);
    }

    RuntimeConfig withUser(String name, AclUser account) {
        Map<String, AclUser> next = new TreeMap<>(users);
        next.put(name, account);
        return new RuntimeConfig(serial + 1, config, startConfig, next, setPasswords, revocations);
    }

    /// Keeps the id of the user's revocation, which would otherwise be repeated if the user is added again.
    RuntimeConfig withoutUser(String name) {
        Map<String, AclUser> next = new TreeMap<>(users);
        next.remove(name);
        return new RuntimeConfig(serial + 1, config, startConfig, next, setPasswords, revocations);
    }

    /// Returns a copy in which the user has only its latest password.
    RuntimeConfig withRevocation(String name, String id) {
        Map<String, AclUser> next = new TreeMap<>(users);
        next.computeIfPresent(
                name,
                (_, user) ->
                        user.withPasswords(user.passwords().stream().limit(1).toList()));
        Map<String, String> all = new TreeMap<>(revocations);
        all.put(name, id);
        return new RuntimeConfig(serial + 1, config, startConfig, next, setPasswords, all);
    }

    RuntimeConfig withSetPasswords(String... passwords) {
        return new RuntimeConfig(serial + 1, config, startConfig, users, List.of(passwords), revocations);
    }

    @Override
    public String toString() {
        return "profile " + serial;
    }
}
