package io.redisreplicaset.operator.node;

import java.io.ByteArrayOutputStream;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import javax.crypto.Cipher;
import javax.crypto.Mac;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/// Mutual challenge-response authentication with a data node. The password is never sent, because a cached IP address
/// may now belong to an unrelated pod. The node proves its knowledge first. See `docs/development/node-protocol.md`.
///
/// @param password the user's password
/// @param address the node's `ip:port`
/// @param nonce unique to each login
record NodeLogin(SetUser user, String password, String address, String nonce) {
    private static final String HELLO = "HELLO-1";
    private static final String PROOF = "PROOF-1";
    private static final String ALGORITHM = "HmacSHA256";
    private static final int NONCE_BYTES = 16;
    private static final int SEAL_NONCE_BYTES = 12;
    private static final int SEAL_TAG_BITS = 128;
    private static final SecureRandom RANDOM = new SecureRandom();

    static NodeLogin at(InetSocketAddress node, SetUser user, String password) {
        byte[] nonce = new byte[NONCE_BYTES];
        RANDOM.nextBytes(nonce);
        return new NodeLogin(user, password, text(node), HexFormat.of().formatHex(nonce));
    }

    /// Formats the address exactly as the node does: IPv6 in brackets, with all eight groups and no zone.
    private static String text(InetSocketAddress node) {
        String host = node.getAddress().getHostAddress();
        int zone = host.indexOf('%');
        String bare = zone < 0 ? host : host.substring(0, zone);
        return (bare.indexOf(':') >= 0 ? "[" + bare + "]" : bare) + ":" + node.getPort();
    }

    /// Builds the first AUTH command, which sends the caller's nonce.
    List<String> hello() {
        return List.of("AUTH", user.word(), HELLO, nonce);
    }

    /// Verifies the node's proof, and builds the second AUTH command with the caller's proof.
    ///
    /// @param answer the reply to [#hello]
    /// @return empty if the node's proof is invalid; nothing more may be sent in that case
    Optional<List<String>> proof(String answer) {
        String[] words = answer.split(" ", -1);
        if (words.length != 3 || !words[0].equals(PROOF) || !isNonce(words[1])) {
            return Optional.empty();
        }
        byte[] wanted = sign("node", words[1]).getBytes(StandardCharsets.US_ASCII);
        if (!MessageDigest.isEqual(wanted, words[2].getBytes(StandardCharsets.UTF_8))) {
            return Optional.empty();
        }
        return Optional.of(List.of("AUTH", user.word(), PROOF, sign("caller", words[1])));
    }

    private static boolean isNonce(String text) {
        return text.length() == 2 * NONCE_BYTES && text.chars().allMatch(HexFormat::isHexDigit);
    }

    /// Computes the HMAC with which one side of the login proves that it knows the password.
    ///
    /// @param side `node` or `caller`
    String sign(String side, String nodeNonce) {
        String signed = String.join(" ", "replicaset-login-1", side, address, nonce, nodeNonce);
        return HexFormat.of().formatHex(mac(password, signed));
    }

    /// Returns a copy with a different password and the same nonce.
    NodeLogin by(String other) {
        return new NodeLogin(user, other, address, nonce);
    }

    /// Encrypts text with AES-GCM, using a key derived from the password.
    String seal(String text) {
        byte[] once = new byte[SEAL_NONCE_BYTES];
        RANDOM.nextBytes(once);
        try {
            Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
            cipher.init(
                    Cipher.ENCRYPT_MODE,
                    new SecretKeySpec(mac(password, "replicaset-seal-1"), "AES"),
                    new GCMParameterSpec(SEAL_TAG_BITS, once));
            ByteArrayOutputStream sealed = new ByteArrayOutputStream();
            sealed.writeBytes(once);
            sealed.writeBytes(cipher.doFinal(text.getBytes(StandardCharsets.UTF_8)));
            return Base64.getEncoder().encodeToString(sealed.toByteArray());
        } catch (GeneralSecurityException missing) {
            throw new IllegalStateException("this JVM does not support AES-GCM", missing);
        }
    }

    static byte[] mac(String password, String signed) {
        try {
            Mac mac = Mac.getInstance(ALGORITHM);
            mac.init(new SecretKeySpec(password.getBytes(StandardCharsets.UTF_8), ALGORITHM));
            return mac.doFinal(signed.getBytes(StandardCharsets.UTF_8));
        } catch (GeneralSecurityException missing) {
            throw new IllegalStateException("this JVM does not support " + ALGORITHM, missing);
        }
    }

    @Override
    public String toString() {
        return "NodeLogin[" + address + "]";
    }
}
