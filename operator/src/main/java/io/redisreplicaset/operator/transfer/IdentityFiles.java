package io.redisreplicaset.operator.transfer;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Reads age private keys from files. It finds them in any surrounding text, and no error repeats that text.
final class IdentityFiles {
    private static final Pattern KEY = Pattern.compile("AGE-SECRET-KEY-1[0-9A-Z]*");

    private IdentityFiles() {}

    /// Reads a file, or the files of a directory such as a mounted Secret, of which some may have other content.
    static List<AgeIdentity> read(Path path) throws IOException {
        List<Path> files = files(path);
        if (files.isEmpty()) {
            throw new IOException(path + " has no files: the Secret with the age private keys is missing or empty");
        }
        List<AgeIdentity> identities = new ArrayList<>();
        List<String> others = new ArrayList<>();
        for (Path file : files) {
            String text = KeyFile.read(file).toUpperCase(Locale.ROOT);
            for (Matcher key = KEY.matcher(text); key.find(); ) {
                identities.add(identity(file, key.group()));
            }
            others.add(describe(text) + " in " + file);
        }
        if (identities.isEmpty()) {
            throw new IOException(
                    "expected an age private key (AGE-SECRET-KEY-1…), got " + String.join(", and ", others));
        }
        return identities;
    }

    private static List<Path> files(Path path) throws IOException {
        if (!Files.isDirectory(path)) {
            return List.of(path);
        }
        try (Stream<Path> entries = Files.list(path)) {
            return entries.filter(Files::isRegularFile).sorted().toList();
        }
    }

    private static AgeIdentity identity(Path file, String key) throws IOException {
        try {
            return new AgeIdentity(key);
        } catch (GeneralSecurityException | IllegalArgumentException _) {
            throw new IOException(file + " has an age private key that is truncated or has a typing error");
        }
    }

    private static String describe(String text) {
        if (text.contains("AGE-ENCRYPTION.ORG/") || text.contains("BEGIN AGE ENCRYPTED FILE")) {
            return "a file that is itself encrypted, which age --decrypt opens,";
        }
        if (text.contains("AGE-PLUGIN-") || text.contains("AGE-SECRET-KEY-") || text.contains("PRIVATE KEY")) {
            return "a key of another kind than X25519";
        }
        if (text.contains("QUDFLVNFQ1JFVC1LRVK") || text.startsWith("IYBJCMVHDGVK")) {
            return "one that is encoded in Base64 once too often";
        }
        return text.contains("AGE1") ? "only a public key" : "none";
    }
}
