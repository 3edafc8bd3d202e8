package io.redisreplicaset.operator.api;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The part of [SpecRules] that validates `spec.auth`.
final class AuthRules {
    private final List<Problem> problems = new ArrayList<>();
    private final Set<String> names = new HashSet<>();

    private AuthRules() {}

    static List<Problem> problems(@Nullable AuthSpec auth) {
        AuthRules rules = new AuthRules();
        if (auth != null) {
            rules.auth(auth);
        }
        return rules.problems;
    }

    /// Validates a Secret reference outside `spec.auth`.
    static List<Problem> problems(String field, AuthSpec.SecretRef secret) {
        AuthRules rules = new AuthRules();
        rules.secret(field, secret);
        return rules.problems;
    }

    private void auth(AuthSpec auth) {
        if (auth.secretRef() != null) {
            secret("spec.auth.secretRef", auth.secretRef());
        }
        long grace = auth.rotationGrace().toSeconds();
        if (grace < 0 || grace > Bounds.MAX_ROTATION_GRACE_SECONDS) {
            problem("spec.auth.rotationGraceSeconds", "0 to " + Bounds.MAX_ROTATION_GRACE_SECONDS, grace);
        }
        if (auth.users().size() > Bounds.USERS) {
            problem("spec.auth.users", "at most " + Bounds.USERS, auth.users().size());
        }
        if (auth.defaultUser() != null && auth.defaultUser().rules() != null) {
            aclRules("spec.auth.defaultUser.rules", auth.defaultUser().rules());
        }
        for (int i = 0; i < auth.users().size(); i++) {
            user("spec.auth.users[" + i + "]", auth.users().get(i));
        }
    }

    private void user(String field, AuthSpec.User user) {
        if (!fits(user.name(), Bounds.USER_NAME_CHARS, AuthSpec.User.NAME_REGEX)) {
            problem(field + ".name", "1 to " + Bounds.USER_NAME_CHARS + " letters, digits and _.@-", user.name());
        } else if (Set.of("default", "replicaset").contains(user.name())) {
            problem(field + ".name", "a name that is not reserved for the operator", user.name());
        } else if (!names.add(user.name())) {
            problem(field, "each name once", user.name() + " again");
        }
        aclRules(field + ".rules", user.rules());
        if (user.secretRef() == null) {
            problem(field + ".secretRef", "a Secret with the password", "nothing");
        } else {
            secret(field + ".secretRef", user.secretRef());
        }
    }

    private void aclRules(String field, @Nullable String rules) {
        if (!fits(rules, Bounds.USER_RULES_CHARS, AuthSpec.User.RULES_REGEX)) {
            // Do not echo the ACL rules in the error, because they may contain a password.
            problem(
                    field,
                    "ACL rules for keys, channels and commands, separated by single spaces",
                    "an invalid value (hidden, since it may contain a password)");
        }
    }

    private static boolean fits(@Nullable String text, int maxChars, String regex) {
        return text != null && text.length() <= maxChars && text.matches(regex);
    }

    private void secret(String field, AuthSpec.SecretRef secret) {
        if (secret.name() == null) {
            problem(field + ".name", "the name of a Secret", "nothing");
        } else {
            length(field + ".name", secret.name(), Bounds.OBJECT_NAME_CHARS);
        }
        length(field + ".key", secret.key(), Bounds.SECRET_KEY_CHARS);
    }

    private void length(String field, String value, int maxChars) {
        if (value.isEmpty() || value.length() > maxChars) {
            problem(field, "1 to " + maxChars + " characters", value.length() + " characters");
        }
    }

    private void problem(String field, String wanted, @Nullable Object got) {
        problems.add(new Problem(field, wanted, Objects.toString(got, "nothing")));
    }
}
