package io.redisreplicaset.operator.profile;

import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.text.Digests;
import java.util.Collection;
import java.util.Collections;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// The annotation that revokes ACL users: `user=value` pairs, separated by commas. A new value ends the grace period of
/// that user's earlier passwords, and closes its connections on every data node.
///
/// @param values by user name
public record Revocations(Map<String, String> values) {
    public static final String ANNOTATION = RedisReplicaSet.GROUP + "/revoke";
    public static final Revocations NONE = new Revocations(Map.of());

    private static final int ID_HEX_DIGITS = 16;

    public Revocations {
        values = Collections.unmodifiableMap(new TreeMap<>(values));
    }

    /// Reads a set's annotation. A user without `=` has an empty value.
    public static Revocations on(RedisReplicaSet set) {
        Map<String, String> annotations =
                Objects.requireNonNullElse(set.getMetadata().getAnnotations(), Map.of());
        Map<String, String> values = new TreeMap<>();
        for (String pair : annotations.getOrDefault(ANNOTATION, "").split(",", -1)) {
            String[] parts = pair.split("=", 2);
            values.put(parts[0].strip(), parts.length > 1 ? parts[1].strip() : "");
        }
        values.remove("");
        return new Revocations(values);
    }

    /// Adds a request, and keeps those for other users, which the operator may not have seen yet.
    public Revocations with(Collection<String> users, String value) {
        Map<String, String> next = new TreeMap<>(values);
        users.forEach(user -> next.put(user, value));
        return new Revocations(next);
    }

    public String annotationValue() {
        return values.entrySet().stream()
                .map(each -> each.getKey() + "=" + each.getValue())
                .collect(Collectors.joining(","));
    }

    /// The id that stands for a value in the profile, where the user's own text could add lines.
    public static String idOf(String value) {
        return Digests.sha256(value).substring(0, ID_HEX_DIGITS);
    }

    Optional<String> id(String user) {
        return Optional.ofNullable(values.get(user)).map(Revocations::idOf);
    }
}
