package io.redisreplicaset.operator.desired;

import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.redisreplicaset.operator.api.AuthSpec;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.random.RandomGenerator;

/// The two passwords of a set: that of its clients, and that of the operator, from which those of
/// nodes and backups are derived. Whoever holds only the first can read and write data, and not decide who is master.
public final class NodeSecret {
    public static final String PROFILE_KEY = "profile";

    private static final String PASSWORD_KEY = "password";
    private static final String BACKUP_KEY = "backup-passwords";

    /// 40 of 62 letters and digits: 238 bits, and nothing that a shell or a URL would take for more than a letter.
    private static final int PASSWORD_CHARS = 40;

    /// A node does not start with a longer one in its file.
    private static final int MOST_CHARS = 512;

    /// What bytes that are no UTF-8 are read as.
    private static final char UNREADABLE = '\uFFFD';

    private static final String ALPHABET = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789";

    private NodeSecret() {}

    /// Where the password is: the user's Secret, else the generated one.
    public static AuthSpec.SecretRef reference(RedisReplicaSet set) {
        AuthSpec.SecretRef named = set.getSpec().passwordSecret();
        return named != null
                ? named
                : new AuthSpec.SecretRef(Names.generatedSecret(set.getMetadata().getName()), PASSWORD_KEY);
    }

    /// Where the password of the operator and the nodes is.
    public static AuthSpec.SecretRef internalReference(RedisReplicaSet set) {
        return new AuthSpec.SecretRef(Names.internalSecret(set.getMetadata().getName()), PASSWORD_KEY);
    }

    /// A Secret of the set with this password. To be created where there is none, and never to be applied over one
    /// that exists.
    public static Secret holding(RedisReplicaSet set, AuthSpec.SecretRef reference, String password) {
        Map<String, String> labels = Labels.ofSet(set.getMetadata().getName());
        return new SecretBuilder()
                .withMetadata(Metadata.owned(set, reference.name(), labels).build())
                .withType("Opaque")
                .withData(Map.of(reference.key(), base64(password)))
                .build();
    }

    /// Where the passwords of backups are, one a line. They lie beside the profile, so that one write changes both.
    static AuthSpec.SecretRef backupReference(RedisReplicaSet set) {
        return new AuthSpec.SecretRef(Names.profileSecret(set.getMetadata().getName()), BACKUP_KEY);
    }

    /// The Secret that holds the text of the set's profile, and the passwords of backups that go with it.
    public static Secret ofProfile(RedisReplicaSet set, String text, List<String> ofBackups) {
        return holding(set, backupReference(set), String.join("\n", ofBackups))
                .edit()
                .addToData(PROFILE_KEY, base64(text))
                .build();
    }

    /// A new password.
    ///
    /// @param random must be unpredictable
    public static String draw(RandomGenerator random) {
        StringBuilder password = new StringBuilder(PASSWORD_CHARS);
        for (int i = 0; i < PASSWORD_CHARS; i++) {
            password.append(ALPHABET.charAt(random.nextInt(ALPHABET.length())));
        }
        return password.toString();
    }

    /// The password that a Secret holds under a key, read as a node reads its file: one line end at the end does not
    /// belong to it. Empty where there is no such key, or nothing under it.
    public static Optional<String> password(Secret secret, String key) {
        Map<String, String> data = secret.getData();
        String encoded = data == null ? null : data.get(key);
        if (encoded == null) {
            return Optional.empty();
        }
        String text = new String(Base64.getDecoder().decode(encoded), StandardCharsets.UTF_8);
        if (text.endsWith("\n")) {
            text = text.substring(0, text.length() - 1);
        }
        if (text.endsWith("\r")) {
            text = text.substring(0, text.length() - 1);
        }
        return text.isEmpty() ? Optional.empty() : Optional.of(text);
    }

    /// What is wanted in the place of a password that a node would take while it runs, and not at its next start; empty
    /// where it is fit.
    public static Optional<String> flaw(String password) {
        if (password.indexOf(UNREADABLE) >= 0) {
            return Optional.of("wanted text in UTF-8, got other bytes");
        }
        return password.length() > MOST_CHARS
                ? Optional.of("wanted at most " + MOST_CHARS + " characters, got " + password.length())
                : Optional.empty();
    }

    static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }
}
