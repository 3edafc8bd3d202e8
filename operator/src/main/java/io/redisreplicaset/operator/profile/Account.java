package io.redisreplicaset.operator.profile;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// One ACL user.
///
/// @param passwords the latest first; with none nobody logs in
/// @param isPasswordless clients log in with any password or none. The passwords are kept and rotated meanwhile
public record Account(String rules, List<Password> passwords, boolean isPasswordless) {
    /// The user whom a client is that names none.
    public static final String DEFAULT = "default";

    /// Beyond so many the oldest goes before its grace has ended.
    static final int MOST_PASSWORDS = 8;

    /// @param hash SHA-256, as ACL rules have it
    /// @param replacedAt since when all nodes that serve take a later password
    public record Password(String hash, Optional<Instant> replacedAt) {}

    public Account {
        passwords = List.copyOf(passwords);
    }

    public Account(String rules, List<Password> passwords) {
        this(rules, passwords, false);
    }

    Account withPasswords(List<Password> next) {
        return new Account(rules, next, isPasswordless);
    }

    Account withPasswordless(boolean next) {
        return new Account(rules, passwords, next);
    }

    /// The same user with this as the latest password. The earlier ones stay valid.
    Account withLatest(String password) {
        Password latest = new Password(hash(password), Optional.empty());
        Stream<Password> earlier =
                passwords.stream().filter(each -> !each.hash().equals(latest.hash()));
        return withPasswords(
                Stream.concat(Stream.of(latest), earlier).limit(MOST_PASSWORDS).toList());
    }

    static String hash(String password) {
        try {
            return HexFormat.of()
                    .formatHex(MessageDigest.getInstance("SHA-256").digest(password.getBytes(StandardCharsets.UTF_8)));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has SHA-256", e);
        }
    }
}
