package io.redisreplicaset.operator.desired;

import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.redisreplicaset.operator.api.AuthSpec;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.api.RedisShardedSet;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.random.RandomGenerator;

/// Builds and reads the Secrets for the two passwords of a replica set. The client password allows data access, but no
/// control over failover. The internal password is the operator's; node and backup passwords are derived from it.
public final class NodeSecret {
    public static final String PROFILE_KEY = "profile";

    public static final String PASSWORD_KEY = "password";
    private static final String BACKUP_KEY = "backup-passwords";

    /// 40 alphanumeric characters give 238 bits, and need no escaping in a shell or URL.
    private static final int PASSWORD_CHARS = 40;

    /// The maximum password length. A data node refuses to start with a longer one.
    private static final int MAX_CHARS = 512;

    /// The replacement character that invalid UTF-8 decodes to.
    private static final char UNREADABLE = '\uFFFD';

    private static final String ALPHABET = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789";

    private NodeSecret() {}

    /// The Secret key with the client password: in the user's Secret if specified, otherwise in the generated one.
    public static AuthSpec.SecretRef reference(RedisReplicaSet set) {
        AuthSpec.SecretRef named = set.getSpec().passwordSecret();
        return named != null
                ? named
                : new AuthSpec.SecretRef(Names.generatedSecret(set.getMetadata().getName()), PASSWORD_KEY);
    }

    /// The Secret key with the internal password of the operator and the data nodes.
    public static AuthSpec.SecretRef internalReference(RedisReplicaSet set) {
        return new AuthSpec.SecretRef(Names.internalSecret(set.getMetadata().getName()), PASSWORD_KEY);
    }

    /// Builds a Secret with this password. Create it only if it is missing; never apply it over an existing Secret.
    public static Secret holding(RedisReplicaSet set, AuthSpec.SecretRef reference, String password) {
        return holding(set, reference.name(), Map.of(reference.key(), password));
    }

    public static Secret holding(RedisReplicaSet set, String name, Map<String, String> entries) {
        return of(Metadata.owned(set, name), "Opaque", entries);
    }

    /// Builds a Secret that a sharded set owns.
    public static Secret holding(RedisShardedSet set, String name, Map<String, String> entries) {
        return of(Metadata.owned(set, name), "Opaque", entries);
    }

    public static Secret withPassword(Secret secret, String password) {
        return secret.edit().addToData(PASSWORD_KEY, base64(password)).build();
    }

    static Secret of(ObjectMetaBuilder metadata, String type, Map<String, String> entries) {
        Map<String, String> data = new TreeMap<>(entries);
        data.replaceAll((_, text) -> base64(text));
        return new SecretBuilder()
                .withMetadata(metadata.build())
                .withType(type)
                .withData(data)
                .build();
    }

    /// Returns the Secret key with the passwords that backup Jobs log in with, one per line. The nodes'
    /// configuration is in the same Secret, so that both change atomically.
    static AuthSpec.SecretRef backupReference(RedisReplicaSet set) {
        return new AuthSpec.SecretRef(Names.profileSecret(set.getMetadata().getName()), BACKUP_KEY);
    }

    /// Builds the Secret that holds the nodes' settings and users (`text`), and the passwords that backup Jobs log
    /// in with (`ofBackups`).
    public static Secret ofProfile(RedisReplicaSet set, String text, List<String> ofBackups) {
        return holding(set, backupReference(set), String.join("\n", ofBackups))
                .edit()
                .addToData(PROFILE_KEY, base64(text))
                .build();
    }

    /// Generates a random password.
    ///
    /// @param random must be cryptographically secure
    public static String generate(RandomGenerator random) {
        StringBuilder password = new StringBuilder(PASSWORD_CHARS);
        for (int i = 0; i < PASSWORD_CHARS; i++) {
            password.append(ALPHABET.charAt(random.nextInt(ALPHABET.length())));
        }
        return password.toString();
    }

    /// Reads a password from a Secret, stripping one trailing newline as a data node does. Empty if the key is missing
    /// or its value is empty.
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

    /// Validates a password. Returns an error if a running node would accept it but then fail to restart with it.
    public static Optional<String> validationError(String password) {
        if (password.indexOf(UNREADABLE) >= 0) {
            return Optional.of("expected text in UTF-8, got other bytes");
        }
        return password.length() > MAX_CHARS
                ? Optional.of("expected at most " + MAX_CHARS + " characters, got " + password.length())
                : Optional.empty();
    }

    static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }
}
