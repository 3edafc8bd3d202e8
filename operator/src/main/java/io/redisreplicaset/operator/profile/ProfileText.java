package io.redisreplicaset.operator.profile;

import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Encodes and parses the text form of the runtime configuration. See `docs/development/node-protocol.md` for the
/// format.
public final class ProfileText {
    private static final String NO_PASSWORD = "nopass";

    /// The directive that must be off while the `default` user needs no password, or Redis would refuse all remote
    /// connections, including replication. It is derived from that user instead of stored in
    /// [RuntimeConfig#config], so that a node gets both changes at once.
    private static final String PROTECTED_MODE = "protected-mode";

    private ProfileText() {}

    public static String of(RuntimeConfig profile) {
        List<String> lines = new ArrayList<>(List.of("serial " + profile.serial()));
        profile.config().forEach((key, value) -> lines.add(verbOf(key) + " " + key + " " + value));
        profile.startConfig().forEach((key, value) -> lines.add("started-with " + key + " " + value));
        profile.users().forEach((name, account) -> {
            lines.add("user " + name + " " + account.rules());
            for (AclUser.Password password : account.passwords()) {
                String since = password.replacedAt().map(at -> " " + at).orElse("");
                lines.add("password " + name + " " + password.hash() + since);
            }
            if (account.isPasswordless()) {
                // Write `nopass` after the user's passwords, because adding a password cancels an earlier `nopass`.
                lines.add("user " + name + " " + NO_PASSWORD);
                lines.add("config " + PROTECTED_MODE + " no");
            }
        });
        profile.revocations().forEach((name, id) -> lines.add("revoked " + name + " " + id));
        for (String password : profile.setPasswords()) {
            lines.add("set-password " + Base64.getEncoder().encodeToString(password.getBytes(StandardCharsets.UTF_8)));
        }
        return String.join("\n", lines) + "\nend\n";
    }

    /// Returns the keyword that starts a directive's line: `config`, or `optional-config` if older data nodes do
    /// not know the directive. A node skips an unknown optional directive instead of rejecting it.
    private static String verbOf(String directive) {
        return directive.equals(DesiredRuntimeConfig.ANNOUNCE_MASTER_PORT) ? "optional-config" : "config";
    }

    /// Parses a runtime configuration, or returns empty if the text is truncated or malformed.
    public static Optional<RuntimeConfig> read(String text) {
        try {
            return text.endsWith("\nend\n") ? Optional.of(parse(text)) : Optional.empty();
        } catch (IllegalArgumentException | IndexOutOfBoundsException | DateTimeException damaged) {
            return Optional.empty();
        }
    }

    private static RuntimeConfig parse(String text) {
        long serial = 0;
        Map<String, String> config = new TreeMap<>();
        Map<String, String> startConfig = new TreeMap<>();
        Map<String, AclUser> users = new TreeMap<>();
        List<String> setPasswords = new ArrayList<>();
        Map<String, String> revocations = new TreeMap<>();
        for (String line : text.lines().toList()) {
            String[] words = line.split(" ", 3);
            switch (words[0]) {
                case "serial" -> serial = Long.parseLong(words[1]);
                case "config", "optional-config" -> config.put(words[1], words[2]);
                case "started-with" -> startConfig.put(words[1], words[2]);
                case "user" -> users.compute(words[1], (_, account) -> withRules(account, words[2]));
                case "password" -> users.computeIfPresent(words[1], (_, account) -> withPassword(account, words[2]));
                case "set-password" ->
                    setPasswords.add(new String(Base64.getDecoder().decode(words[1]), StandardCharsets.UTF_8));
                case "revoked" -> revocations.put(words[1], words[2]);
                default -> {}
            }
        }
        config.remove(PROTECTED_MODE);
        return new RuntimeConfig(serial, config, startConfig, users, setPasswords, revocations);
    }

    private static AclUser withRules(@Nullable AclUser account, String rules) {
        return account != null && rules.equals(NO_PASSWORD)
                ? account.withPasswordless(true)
                : new AclUser(rules, List.of());
    }

    private static AclUser withPassword(AclUser account, String text) {
        String[] words = text.split(" ", 2);
        List<AclUser.Password> passwords = new ArrayList<>(account.passwords());
        passwords.add(new AclUser.Password(
                words[0], Stream.of(words).skip(1).findFirst().map(Instant::parse)));
        return account.withPasswords(passwords);
    }
}
