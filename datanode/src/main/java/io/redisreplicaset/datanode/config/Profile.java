package io.redisreplicaset.datanode.config;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// The settings, ACL users and passwords that the operator (or `rrs local`) sends to running data nodes. The format is
/// in `docs/development/node-protocol.md`.
///
/// @param serial a version number, which increases with each change
/// @param users the ACL rules of each user, including passwords
/// @param setPasswords the passwords for internal logins within the replica set. This node logs in with the first one.
///     If the list is empty, the node keeps its current password
/// @param revocations the id of each user's latest revocation. A new id closes that user's connections
public record Profile(
        long serial,
        Map<Directive<?>, String> config,
        Map<String, List<String>> users,
        List<String> setPasswords,
        Map<String, String> revocations) {
    public static final Profile NONE = new Profile(0, Map.of(), Map.of(), List.of(), Map.of());

    /// Parses the settings, users and passwords from their text form.
    ///
    /// @throws ConfigException the text is truncated or malformed, or names a directive that cannot change at
    ///     runtime
    public static Profile parse(String text) throws ConfigException {
        if (!text.endsWith("\nend\n")) {
            throw new ConfigException("the profile is truncated: expected 'end' as its last line");
        }
        long serial = 0;
        Map<Directive<?>, String> config = new LinkedHashMap<>();
        Map<String, List<String>> users = new LinkedHashMap<>();
        List<String> setPasswords = new ArrayList<>();
        Map<String, String> revocations = new LinkedHashMap<>();
        for (String line : text.lines().toList()) {
            String[] words = line.split(" ", 3);
            try {
                switch (words[0]) {
                    case "serial" -> serial = Long.parseLong(words[1]);
                    case "config" -> config.put(live(words[1]), words[2]);
                    case "optional-config" -> {
                        if (Directives.find(words[1]) != null) {
                            config.put(live(words[1]), words[2]);
                        }
                    }
                    case "user" -> rulesOf(users, words[1]).addAll(List.of(words[2].split(" ", -1)));
                    case "password" -> rulesOf(users, words[1]).add("#" + words[2].split(" ", 2)[0]);
                    case "set-password" -> setPasswords.add(decoded(words[1]));
                    case "revoked" -> revocations.put(words[1], words[2]);
                    default -> {} // skip lines that only the operator uses, and line types from newer releases
                }
            } catch (IllegalArgumentException | IndexOutOfBoundsException malformed) {
                // Quote only the line's first word in the error, because the rest may contain a password.
                throw new ConfigException("a line '" + words[0] + "' of the profile is malformed");
            }
        }
        return new Profile(serial, config, users, setPasswords, revocations);
    }

    private static String decoded(String base64) throws ConfigException {
        if (base64.isEmpty()) {
            throw new ConfigException("set-password: expected a password, got an empty value");
        }
        return new String(Base64.getDecoder().decode(base64), StandardCharsets.UTF_8);
    }

    private static List<String> rulesOf(Map<String, List<String>> users, String name) {
        return users.computeIfAbsent(name, _ -> new ArrayList<>(List.of("reset", "resetchannels", "on")));
    }

    private static Directive<?> live(String name) throws ConfigException {
        Directive<?> directive = Directives.find(name);
        if (directive == null || directive.change() != Directive.Change.LIVE) {
            throw new ConfigException(
                    name + (directive == null ? ": unknown directive" : ": can only be set at startup"));
        }
        // An older operator lets these aliases into spec.config, because it does not know that they name its settings.
        boolean isLogin = directive.equals(Directives.MASTER_USER) || directive.equals(Directives.MASTER_AUTH);
        if (isLogin && !name.equals(directive.name())) {
            throw new ConfigException(name + ": belongs to the operator");
        }
        return directive;
    }

    /// Returns a copy of `base` with the operator's settings applied on top.
    ///
    /// @param base the node's own settings, without any from the operator
    public Settings over(Settings base) throws ConfigException {
        Settings settings = base.copy();
        putInto(settings);
        return settings;
    }

    /// Applies the operator's settings to `settings`.
    ///
    /// @throws ConfigException if a value is invalid; the message names the directive
    public void putInto(Settings settings) throws ConfigException {
        for (Map.Entry<Directive<?>, String> each : config.entrySet()) {
            try {
                settings.apply(settings.check(each.getKey(), List.of(each.getValue())));
            } catch (ConfigException refused) {
                throw new ConfigException(each.getKey().name() + ": " + refused.getMessage());
            }
        }
    }

    @Override
    public String toString() {
        return "profile " + serial;
    }
}
