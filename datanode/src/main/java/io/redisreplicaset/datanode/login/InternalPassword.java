package io.redisreplicaset.datanode.login;

import io.redisreplicaset.datanode.acl.InternalUser;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;
import javax.crypto.Cipher;
import javax.crypto.Mac;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/// The password with which the operator and the data nodes authenticate each other. Clients do not know it. To prevent
/// leaks, it has no public getter and `toString` hides it.
public final class InternalPassword {
    private static final String ALGORITHM = "HmacSHA256";
    private static final int NONCE_BYTES = 16;

    private static final int SEAL_NONCE_BYTES = 12;
    private static final int SEAL_TAG_BITS = 128;

    /// The valid passwords: normally one, and two during a password rotation. Incoming challenge-response logins
    /// use the first. Outgoing logins use whichever one the other node knows.
    private volatile List<byte[]> keys;

    /// The passwords of [InternalUser#SHARD]. A random one keeps that user out until the first routing map.
    private volatile List<byte[]> shardKeys;

    private final RandomGenerator random;

    /// @param text the password; not empty
    /// @param random must be unpredictable, since a predictable nonce allows replaying a proof
    public InternalPassword(String text, RandomGenerator random) {
        keys = List.of(text.getBytes(StandardCharsets.UTF_8));
        this.random = random;
        shardKeys = encode(List.of(newNonce()));
        // Compute a throwaway HMAC so that the JVM loads its security providers at startup rather than during a
        // failover.
        byte[] _ = sign(keys.getFirst(), "");
    }

    /// Replaces the passwords used for future logins. Logins with any other password are then
    /// [retired][InternalLogin#isRetired].
    ///
    /// @param texts the new passwords; an empty list is ignored
    public void replace(List<String> texts) {
        if (!texts.isEmpty()) {
            keys = encode(texts);
        }
    }

    /// Like [#replace], for the passwords that all shards of a sharded set have in common.
    public void replaceForShards(List<String> texts) {
        if (!texts.isEmpty()) {
            shardKeys = encode(texts);
        }
    }

    private static List<byte[]> encode(List<String> texts) {
        return texts.stream().map(text -> text.getBytes(StandardCharsets.UTF_8)).toList();
    }

    /// Returns the valid passwords of an internal user. Each user's password is derived from the operator's with an
    /// HMAC. So all passwords rotate together, and leaking a derived one reveals no other.
    List<byte[]> keys(InternalUser user) {
        if (user == InternalUser.SHARD) {
            return shardKeys;
        }
        return user == InternalUser.OPERATOR
                ? keys
                : keys.stream().map(key -> derive(key, user)).toList();
    }

    private static byte[] derive(byte[] key, InternalUser user) {
        return HexFormat.of()
                .formatHex(sign(key, "replicaset-user-1 " + user.user().name()))
                .getBytes(StandardCharsets.US_ASCII);
    }

    /// Derives 32 secret bytes for the hash tables of a set. They reveal nothing about the password.
    public byte[] hashSeed(String setId) {
        return sign(keys.getFirst(), "replicaset-hash-1 " + setId);
    }

    /// Decrypts text that the operator encrypted with this node's current password. Returns empty if decryption fails.
    public Optional<String> unseal(String base64) {
        try {
            byte[] sealed = Base64.getDecoder().decode(base64);
            Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
            cipher.init(
                    Cipher.DECRYPT_MODE,
                    new SecretKeySpec(sign(keys.getFirst(), "replicaset-seal-1"), "AES"),
                    new GCMParameterSpec(SEAL_TAG_BITS, sealed, 0, SEAL_NONCE_BYTES));
            byte[] text = cipher.doFinal(sealed, SEAL_NONCE_BYTES, sealed.length - SEAL_NONCE_BYTES);
            return Optional.of(new String(text, StandardCharsets.UTF_8));
        } catch (GeneralSecurityException | IllegalArgumentException foreign) {
            return Optional.empty();
        }
    }

    /// Checks a plain-text password for an internal user, in constant time.
    public boolean is(InternalUser user, byte[] given) {
        return keys(user).stream().anyMatch(key -> MessageDigest.isEqual(key, given));
    }

    /// Logs an internal user in with a plain-text password. Returns empty if that is wrong.
    public Optional<InternalLogin> logIn(InternalUser user, byte[] given) {
        return is(user, given) ? Optional.of(new InternalLogin(this, user, given.clone())) : Optional.empty();
    }

    /// Starts a login to another data node.
    ///
    /// @param address the remote `ip:port` of the connection
    public LoginCall call(String address) {
        return new LoginCall(InternalUser.NODE, this, address, newNonce());
    }

    /// Like [#call], for a data node of any shard of the same sharded set.
    public LoginCall callShard(String address) {
        return new LoginCall(InternalUser.SHARD, this, address, newNonce());
    }

    /// Creates the challenge for an incoming login.
    ///
    /// @param address the local `ip:port` of the connection
    /// @param callerNonce must satisfy [#isNonce]
    public LoginChallenge challenge(InternalUser user, String address, String callerNonce) {
        return new LoginChallenge(this, user, address, callerNonce, newNonce());
    }

    private String newNonce() {
        byte[] nonce = new byte[NONCE_BYTES];
        random.nextBytes(nonce);
        return HexFormat.of().formatHex(nonce);
    }

    /// Whether the text is a valid nonce: exactly 32 hex digits. Nonces are concatenated for signing, and a fixed
    /// length keeps the result unambiguous.
    public static boolean isNonce(String text) {
        return text.length() == 2 * NONCE_BYTES && text.chars().allMatch(HexFormat::isHexDigit);
    }

    /// Computes the HMAC that proves knowledge of the password.
    ///
    /// @param side who is signing: `node` (the server) or `caller` (the client). Including it stops an attacker
    ///     from sending an HMAC back as its own
    static String proof(byte[] key, String side, String address, String callerNonce, String nodeNonce) {
        String signed = String.join(" ", "replicaset-login-1", side, address, callerNonce, nodeNonce);
        return HexFormat.of().formatHex(sign(key, signed));
    }

    private static byte[] sign(byte[] key, String text) {
        try {
            Mac mac = Mac.getInstance(ALGORITHM);
            mac.init(new SecretKeySpec(key, ALGORITHM));
            return mac.doFinal(text.getBytes(StandardCharsets.UTF_8));
        } catch (GeneralSecurityException missing) {
            throw new IllegalStateException("The JVM does not provide " + ALGORITHM, missing);
        }
    }

    @Override
    public String toString() {
        return "(hidden)";
    }
}
