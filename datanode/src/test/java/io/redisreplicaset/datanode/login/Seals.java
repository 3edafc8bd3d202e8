package io.redisreplicaset.datanode.login;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.util.Base64;
import javax.crypto.Cipher;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/// Encrypts text with AES-GCM under a password-derived key, as the coordinator does.
public final class Seals {
    private Seals() {}

    public static String of(String password, String text) {
        try {
            Mac mac = Mac.getInstance("HmacSHA256");
            mac.init(new SecretKeySpec(password.getBytes(UTF_8), "HmacSHA256"));
            byte[] key = mac.doFinal("replicaset-seal-1".getBytes(UTF_8));
            Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
            cipher.init(Cipher.ENCRYPT_MODE, new SecretKeySpec(key, "AES"));
            byte[] nonce = cipher.getIV();
            byte[] hidden = cipher.doFinal(text.getBytes(UTF_8));
            byte[] all = new byte[nonce.length + hidden.length];
            ByteBuffer.wrap(all).put(nonce).put(hidden);
            return Base64.getEncoder().encodeToString(all);
        } catch (GeneralSecurityException missing) {
            throw new IllegalStateException("every Java has these algorithms", missing);
        }
    }
}
