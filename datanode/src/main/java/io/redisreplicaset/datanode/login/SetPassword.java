package io.redisreplicaset.datanode.login;

import io.redisreplicaset.datanode.acl.SetUser;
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

/// What the coordinator and the nodes of a set know, and its clients do not. This node shows others that it knows the
/// password, and can't be made to tell it: there is no way to read it here, and it prints itself as nothing.
public final class SetPassword {
    private static final String ALGORITHM = "HmacSHA256";
    private static final int NONCE_BYTES = 16;

    private static final int SEAL_NONCE_BYTES = 12;
    private static final int SEAL_TAG_BITS = 128;

    /// Two while the password is rotated. This node proves itself with the first, and believes a node that proves any.
    private volatile List<byte[]> keys;

    private final RandomGenerator random;

    /// @param text not empty
    /// @param random must be unpredictable: who can foresee a nonce can use an old proof again
    public SetPassword(String text, RandomGenerator random) {
        keys = List.of(text.getBytes(StandardCharsets.UTF_8));
        this.random = random;
        // The first signature of a process loads the security providers: at the start, not in the middle of a failover.
        byte[] _ = sign(keys.getFirst(), "");
    }

    /// Logins that begin from now on go by these passwords. Those who are logged in stay so.
    ///
    /// @param texts none changes nothing
    public void replace(List<String> texts) {
        if (!texts.isEmpty()) {
            keys = texts.stream()
                    .map(text -> text.getBytes(StandardCharsets.UTF_8))
                    .toList();
        }
    }

    /// The operator has the password of the set itself. That of each other user is derived from it, one way: so all are
    /// rotated in one go, and whoever is given one of those learns no other.
    List<byte[]> keys(SetUser user) {
        return user == SetUser.OPERATOR
                ? keys
                : keys.stream().map(key -> derive(key, user)).toList();
    }

    private static byte[] derive(byte[] key, SetUser user) {
        return HexFormat.of()
                .formatHex(sign(key, "replicaset-user-1 " + user.user().name()))
                .getBytes(StandardCharsets.US_ASCII);
    }

    /// The text that the coordinator has sealed with the password that this node proves; empty for any other bytes.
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

    /// Whether a person has typed the user's password. Takes as long for a wrong one as for the right one.
    public boolean is(SetUser user, byte[] given) {
        return keys(user).stream().anyMatch(key -> MessageDigest.isEqual(key, given));
    }

    /// A login of this node at another one.
    ///
    /// @param address `ip:port` that the connection leads to
    public LoginCall call(String address) {
        return new LoginCall(this, address, drawNonce());
    }

    /// What this node answers to a caller.
    ///
    /// @param address `ip:port` of this node's own end of the connection
    /// @param callerNonce as [#isNonce] wants it
    public LoginChallenge challenge(SetUser user, String address, String callerNonce) {
        return new LoginChallenge(user, keys(user).getFirst(), address, callerNonce, drawNonce());
    }

    private String drawNonce() {
        byte[] nonce = new byte[NONCE_BYTES];
        random.nextBytes(nonce);
        return HexFormat.of().formatHex(nonce);
    }

    /// Whether this is a nonce by its form. All are equally long, so that no two logins sign the same text.
    public static boolean isNonce(String text) {
        return text.length() == 2 * NONCE_BYTES && text.chars().allMatch(HexFormat::isHexDigit);
    }

    /// What only those can say who know the password.
    ///
    /// @param side whose proof it is: `node` or `caller`. Neither can send the other's proof back as its own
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
            throw new IllegalStateException("every Java has " + ALGORITHM, missing);
        }
    }

    @Override
    public String toString() {
        return "(hidden)";
    }
}
