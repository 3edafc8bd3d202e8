package io.redisreplicaset.operator.profile;

import io.redisreplicaset.operator.text.Digests;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// One ACL user.
///
/// @param passwords newest first; if empty, no password is accepted
/// @param isPasswordless ACL `nopass`: any password or none is accepted. The passwords are still kept and rotated
public record AclUser(String rules, List<Password> passwords, boolean isPasswordless) {
    /// The ACL user of clients that give no user name.
    public static final String DEFAULT = "default";

    /// Beyond this count, the oldest password is dropped before its grace period ends.
    static final int MAX_PASSWORDS = 8;

    /// One password of an ACL user.
    ///
    /// @param hash SHA-256 in hex, as in ACL rules
    /// @param replacedAt the start of this password's grace period: when all serving data nodes began to accept a
    ///     newer one
    public record Password(String hash, Optional<Instant> replacedAt) {}

    public AclUser {
        passwords = List.copyOf(passwords);
    }

    public AclUser(String rules, List<Password> passwords) {
        this(rules, passwords, false);
    }

    AclUser withPasswords(List<Password> next) {
        return new AclUser(rules, next, isPasswordless);
    }

    AclUser withPasswordless(boolean next) {
        return new AclUser(rules, passwords, next);
    }

    /// Returns a copy with `password` as the newest password. The older ones stay valid.
    AclUser withLatest(String password) {
        Password latest = new Password(hash(password), Optional.empty());
        Stream<Password> earlier =
                passwords.stream().filter(each -> !each.hash().equals(latest.hash()));
        return withPasswords(
                Stream.concat(Stream.of(latest), earlier).limit(MAX_PASSWORDS).toList());
    }

    public static String hash(String password) {
        return Digests.sha256(password);
    }
}
