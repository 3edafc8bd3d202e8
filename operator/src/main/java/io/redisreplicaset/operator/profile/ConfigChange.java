package io.redisreplicaset.operator.profile;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A configuration change that a data node may reject. Each is tested separately, so an invalid one blocks no other.
///
/// @param subject the spec field that changes
/// @param profile the stored runtime configuration with this change applied
public record ConfigChange(String subject, RuntimeConfig profile) {
    static List<ConfigChange> all(RuntimeConfig stored, DesiredRuntimeConfig desired) {
        List<ConfigChange> all = new ArrayList<>();
        Map<String, String> live = desired.liveConfig(stored.config());
        if (!live.equals(stored.config())) {
            all.add(new ConfigChange(
                    changedKeys(stored.config(), live), stored.withConfig(live, stored.startConfig())));
        }
        desired.rules().forEach((name, rules) -> {
            AclUser present = stored.users().getOrDefault(name, new AclUser("", List.of()));
            // Apply the ACL rules and `nopass` as one change. Otherwise, if the new rules were rejected, the user could
            // become passwordless with its old permissions.
            if (!present.rules().equals(rules) || present.isPasswordless() != desired.isPasswordless(name)) {
                String subject =
                        name.equals(AclUser.DEFAULT) ? "spec.auth.defaultUser" : "spec.auth.users[" + name + "]";
                all.add(new ConfigChange(
                        subject, stored.withUser(name, desired.account(name, rules, present.passwords()))));
            }
        });
        return all;
    }

    static String changedKeys(Map<String, String> from, Map<String, String> to) {
        return Stream.concat(from.keySet().stream(), to.keySet().stream())
                .filter(key -> !Objects.equals(from.get(key), to.get(key)))
                .distinct()
                .sorted()
                .collect(Collectors.joining(", ", "spec.config[", "]"));
    }
}
