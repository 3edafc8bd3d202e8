package io.redisreplicaset.operator.api;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Validates a sharded set in Java, repeating the rules of its CRD as [SpecRules] does for a replica set.
public final class ShardedSetRules {
    /// Matches the names that the Services of replica sets and shards have.
    static final String RESERVED_NAME_REGEX = "^.*-(ro|nodes|sentinel|s[0-9]+)$";

    static final String VALID_NAME = "a DNS label of at most " + Bounds.SHARDED_SET_NAME_CHARS
            + " characters that starts with a letter and does not end in -ro, -nodes, -sentinel or -s and a number";

    private static final JsonMapper JSON = new JsonMapper();

    private ShardedSetRules() {}

    /// Returns all validation errors of a sharded set.
    ///
    /// @param old the last accepted spec, or null for a set that has not started
    public static List<Problem> problems(RedisShardedSet set, @Nullable RedisShardedSetSpec old) {
        String name = set.getMetadata().getName();
        RedisShardedSetSpec spec = set.getSpec();
        List<Problem> problems = new ArrayList<>();
        if (!isValidName(name)) {
            problems.add(new Problem("metadata.name", VALID_NAME, String.valueOf(name)));
        }
        if (spec.shards() < 1 || spec.shards() > Bounds.MAX_SHARDS) {
            problems.add(new Problem("spec.shards", "1 to " + Bounds.MAX_SHARDS, String.valueOf(spec.shards())));
        }
        String adopt = spec.adopt();
        if (adopt != null
                && (!SetName.isValid(adopt)
                        || adopt.replaceFirst("-s[0-9]+$", "").equals(name))) {
            problems.add(new Problem("spec.adopt", "a name other than those of this set and its shards", adopt));
        }
        problems.addAll(SpecRules.sourceProblems(spec));
        JsonNode template = JSON.valueToTree(spec.template());
        TemplateRestriction.ALL.forEach(rule -> rule.problem(template).ifPresent(problems::add));
        SpecRules.problems(spec.template(), old == null ? null : old.template())
                .forEach(problem -> problems.add(inTemplate(problem)));
        problems.addAll(SpecRules.backupProblems(spec));
        if (set.getStatus().term() == 0) {
            RestoreTimeRules.weekdayProblem(spec.bootstrap()).ifPresent(problems::add);
        }
        problems.addAll(SpecRules.externalProblems(spec.external()));
        if (spec.external() != null) {
            problems.addAll(conflicts(spec.external(), spec.template()));
        }
        if (old != null) {
            problems.addAll(changes(spec, old));
        }
        return List.copyOf(problems);
    }

    /// Returns an error for each field in which the template differs from the spec of the set to adopt. Adoption
    /// replaces that spec, and must not silently drop its users, TLS or backups.
    public static List<Problem> adoptionProblems(RedisShardedSet set, RedisReplicaSet adopted) {
        JsonNode template = JSON.valueToTree(set.getSpec().template());
        JsonNode spec = JSON.valueToTree(adopted.getSpec());
        return Stream.concat(spec.propertyStream(), template.propertyStream())
                .map(Map.Entry::getKey)
                .distinct()
                // The sharded set's own `spec.backup` takes over.
                .filter(field -> !field.equals("backup") || set.getSpec().backup() == null)
                .filter(field -> !spec.path(field).equals(template.path(field)))
                .map(field -> new Problem(
                        "spec.template." + field,
                        JacksonProblem.shown(spec.path(field)),
                        JacksonProblem.shown(template.path(field))))
                .toList();
    }

    /// Moves an error in a replica set's `spec` to the same field of `spec.template`.
    public static Problem inTemplate(Problem problem) {
        return new Problem(problem.field().replaceFirst("^spec", "spec.template"), problem.wanted(), problem.got());
    }

    static boolean isValidName(@Nullable String name) {
        return name != null
                && SetName.isValid(name)
                && name.length() <= Bounds.SHARDED_SET_NAME_CHARS
                && !name.matches(RESERVED_NAME_REGEX);
    }

    /// Returns the conflicts between external access and the template. The CRD does not check them.
    private static List<Problem> conflicts(ExternalSpec external, RedisReplicaSetSpec template) {
        List<Problem> problems = new ArrayList<>();
        TlsSpec tls = template.tls();
        boolean requiresCertificate = tls != null && tls.clientAuth() == ClientAuth.REQUIRED && !tls.allowPlain();
        if (template.allowsPasswordless() && external.loadBalancerSourceRanges().isEmpty() && !requiresCertificate) {
            problems.add(new Problem(
                    "spec.external",
                    "loadBalancerSourceRanges, or template.tls.clientAuth: Required without allowPlain",
                    "a passwordless default user that is open to every source"));
        }
        SpecRules.externalPortProblems(template.podTemplate()).forEach(problem -> problems.add(inTemplate(problem)));
        return problems;
    }

    private static List<Problem> changes(RedisShardedSetSpec spec, RedisShardedSetSpec old) {
        List<Problem> problems = new ArrayList<>();
        if (!Objects.equals(spec.adopt(), old.adopt())) {
            problems.add(new Problem(
                    "spec.adopt",
                    Objects.toString(old.adopt(), "nothing") + " as it was created",
                    Objects.toString(spec.adopt(), "nothing")));
        }
        if (spec.bootstrap() != null && old.bootstrap() == null) {
            problems.add(new Problem("spec.bootstrap", "no value, since only a new set is restored", "a backup"));
        }
        TlsSpec now = spec.template().tls();
        TlsSpec before = old.template().tls();
        if ((now == null && refusesPlain(before)) || (before == null && refusesPlain(now))) {
            problems.add(new Problem(
                    "spec.template.tls",
                    "allowPlain: true when TLS is added or removed (the shards change one at a time)",
                    "allowPlain: false"));
        }
        return problems;
    }

    private static boolean refusesPlain(@Nullable TlsSpec tls) {
        return tls != null && !tls.allowPlain();
    }
}
