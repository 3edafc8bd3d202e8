package io.redisreplicaset.datanode.tls;

import io.redisreplicaset.datanode.text.LosslessUtf8;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.MessageDigest;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.SignatureException;
import java.security.spec.InvalidKeySpecException;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Arrays;
import java.util.HexFormat;
import javax.crypto.Cipher;
import javax.crypto.EncryptedPrivateKeyInfo;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.PBEKeySpec;
import javax.crypto.spec.SecretKeySpec;

/// Reads a certificate's private key from a PEM file. The JDK supports only PKCS#8, so PKCS#1 (`RSA PRIVATE KEY`) and
/// SEC1 (`EC PRIVATE KEY`) keys are wrapped in it.
final class PrivateKeys {
    private static final int SEQUENCE = 0x30;
    private static final int OCTET_STRING = 0x04;
    private static final byte[] VERSION_0 = {0x02, 0x01, 0x00};
    private static final int SALT_BYTES = 8;

    private PrivateKeys() {}

    /// Reads the private key that belongs to `certified` from PEM text.
    ///
    /// @param password decrypts the key; empty for none
    /// @throws GeneralSecurityException the key is missing, unreadable, or another certificate's
    static PrivateKey read(String text, String password, PublicKey certified) throws GeneralSecurityException {
        Pem block = Pem.blocks(text).stream()
                .filter(each -> each.label().endsWith("PRIVATE KEY"))
                .findFirst()
                .orElseThrow(() -> new GeneralSecurityException("expected a private key in PEM form, got none"));
        byte[] plain = decrypted(block, password);
        byte[] pkcs8 = switch (block.label()) {
            case "PRIVATE KEY", "ENCRYPTED PRIVATE KEY" -> plain;
            default -> der(SEQUENCE, VERSION_0, algorithmOf(certified), der(OCTET_STRING, plain));
        };
        PrivateKey key;
        try {
            key = KeyFactory.getInstance(certified.getAlgorithm()).generatePrivate(new PKCS8EncodedKeySpec(pkcs8));
        } catch (InvalidKeySpecException other) {
            throw new GeneralSecurityException(
                    "expected an " + certified.getAlgorithm() + " key as in the certificate, got something else",
                    other);
        }
        if (!belongTogether(key, certified)) {
            throw new GeneralSecurityException("the private key does not match the certificate");
        }
        return key;
    }

    private static boolean belongTogether(PrivateKey key, PublicKey certified) throws GeneralSecurityException {
        Signature signature = Signature.getInstance(
                switch (key.getAlgorithm()) {
                    case "RSA", "RSASSA-PSS" -> "SHA256withRSA";
                    case "EC" -> "SHA256withECDSA";
                    default -> key.getAlgorithm();
                });
        signature.initSign(key);
        signature.update(VERSION_0);
        byte[] signed = signature.sign();
        signature.initVerify(certified);
        signature.update(VERSION_0);
        try {
            return signature.verify(signed);
        } catch (SignatureException _) {
            return false; // verify() throws if the private and public key have different sizes
        }
    }

    private static byte[] decrypted(Pem block, String password) throws GeneralSecurityException {
        byte[] bytes = block.bytes();
        boolean isPkcs8 = block.label().startsWith("ENCRYPTED");
        if (!isPkcs8 && block.encryption().isEmpty()) {
            return bytes;
        }
        if (password.isEmpty()) {
            throw new GeneralSecurityException("expected a password for the encrypted key, got none");
        }
        try {
            return isPkcs8 ? decryptPkcs8(bytes, password) : decryptTraditional(bytes, block.encryption(), password);
        } catch (GeneralSecurityException | IOException | IllegalArgumentException failed) {
            throw new GeneralSecurityException(
                    "the key can't be decrypted: the password is wrong, or the cipher is not AES-CBC", failed);
        }
    }

    private static byte[] decryptPkcs8(byte[] bytes, String password) throws GeneralSecurityException, IOException {
        EncryptedPrivateKeyInfo info = new EncryptedPrivateKeyInfo(bytes);
        SecretKeyFactory secrets = SecretKeyFactory.getInstance(info.getAlgName());
        return info.getKeySpec(secrets.generateSecret(new PBEKeySpec(password.toCharArray())))
                .getEncoded();
    }

    /// Decrypts a key in OpenSSL's traditional format. The AES key is derived from the password by EVP_BytesToKey, with
    /// MD5 and one round.
    ///
    /// @param encryption such as `AES-256-CBC,<the IV in hex>`
    private static byte[] decryptTraditional(byte[] bytes, String encryption, String password)
            throws GeneralSecurityException {
        if (!encryption.matches("AES-(128|192|256)-CBC,\\p{XDigit}{32}")) {
            throw new GeneralSecurityException(encryption);
        }
        int secretBytes = Integer.parseInt(encryption.substring(4, 7)) / Byte.SIZE;
        byte[] iv = HexFormat.of().parseHex(encryption.substring(encryption.indexOf(',') + 1));
        MessageDigest md5 = MessageDigest.getInstance("MD5");
        ByteArrayOutputStream secret = new ByteArrayOutputStream();
        byte[] last = {};
        while (secret.size() < secretBytes) {
            md5.update(last);
            md5.update(LosslessUtf8.encode(password));
            last = md5.digest(Arrays.copyOf(iv, SALT_BYTES));
            secret.writeBytes(last);
        }
        Cipher cipher = Cipher.getInstance("AES/CBC/PKCS5Padding");
        cipher.init(
                Cipher.DECRYPT_MODE,
                new SecretKeySpec(secret.toByteArray(), 0, secretBytes, "AES"),
                new IvParameterSpec(iv));
        return cipher.doFinal(bytes);
    }

    /// Returns the DER-encoded algorithm and curve identifier of a public key, which is needed to build the private
    /// key's PKCS#8 form. The identifier is shorter than 128 bytes, so its length field is one byte.
    private static byte[] algorithmOf(PublicKey key) {
        byte[] encoded = key.getEncoded();
        int from = 2 + (encoded[1] < 0 ? encoded[1] & 0x7f : 0);
        return Arrays.copyOfRange(encoded, from, from + 2 + (encoded[from + 1] & 0x7f));
    }

    private static byte[] der(int tag, byte[]... parts) {
        int length = Arrays.stream(parts).mapToInt(part -> part.length).sum();
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.write(tag);
        if (length < 0x80) {
            out.write(length);
        } else {
            int count = Math.ceilDiv(Integer.SIZE - Integer.numberOfLeadingZeros(length), Byte.SIZE);
            out.write(0x80 | count);
            for (int i = count - 1; i >= 0; i--) {
                out.write(length >>> (i * Byte.SIZE));
            }
        }
        Arrays.stream(parts).forEach(out::writeBytes);
        return out.toByteArray();
    }
}
