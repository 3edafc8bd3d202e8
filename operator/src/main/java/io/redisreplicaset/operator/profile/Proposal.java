package io.redisreplicaset.operator.profile;

import io.redisreplicaset.operator.api.ConfigKeys;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A change that a node may refuse. Each is tried by itself, so that a wrong one holds up no other.
///
/// @param subject what changes, in the words of the spec
/// @param profile the stored one with this change
public record Proposal(String subject, Profile profile) {
    static List<Proposal> all(Profile stored, ProfileWish wish) {
        List<Proposal> all = new ArrayList<>();
        Map<String, String> live = ConfigKeys.live(wish.config());
        if (!live.equals(stored.config())) {
            all.add(new Proposal(changedKeys(stored.config(), live), stored.withConfig(live, stored.startConfig())));
        }
        wish.rules().forEach((name, rules) -> {
            Account present = stored.users().getOrDefault(name, new Account("", List.of()));
            if (!present.rules().equals(rules)) {
                Account next = wish.withPassword(name, new Account(rules, present.passwords()));
                all.add(new Proposal("spec.auth.users[" + name + "]", stored.withUser(name, next)));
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
