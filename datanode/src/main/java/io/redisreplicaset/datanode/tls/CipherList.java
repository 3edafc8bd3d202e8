package io.redisreplicaset.datanode.tls;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/// Selects JDK cipher suites by an OpenSSL cipher list (see the man page `openssl-ciphers`). As in OpenSSL, unknown
/// names select nothing.
final class CipherList {
    private CipherList() {}

    /// Parses `tls-ciphersuites` (TLS 1.3): colon-separated names. An empty string selects all.
    static List<String> ofTls13(String text, List<String> offered) {
        List<String> suites = offered.stream().filter(CipherList::isOfTls13).toList();
        return text.isEmpty()
                ? suites
                : words(text).stream().filter(suites::contains).distinct().toList();
    }

    /// Parses `tls-ciphers` (TLS 1.2): `name` adds ciphers, `-name` removes them, `!name` removes them permanently,
    /// `+name` moves them to the end, and `a+b` is an intersection. An empty string selects all.
    static List<String> ofTls12(String text, List<String> offered) {
        List<String> left = new ArrayList<>(
                offered.stream().filter(suite -> suite.contains("_WITH_")).toList());
        Set<String> chosen = new LinkedHashSet<>();
        for (String word : words(text.isEmpty() ? "DEFAULT" : text)) {
            List<String> parts = List.of(word.replaceFirst("^[-!+]", "").split("\\+", -1));
            List<String> meant = left.stream()
                    .filter(suite -> parts.stream().allMatch(part -> means(part, suite)))
                    .toList();
            switch (word.charAt(0)) {
                case '-' -> meant.forEach(chosen::remove);
                case '!' -> {
                    meant.forEach(chosen::remove);
                    left.removeAll(meant);
                }
                case '+' -> List.copyOf(chosen).stream().filter(meant::contains).forEach(suite -> toEnd(chosen, suite));
                default -> chosen.addAll(meant);
            }
        }
        return List.copyOf(chosen);
    }

    private static void toEnd(Set<String> chosen, String suite) {
        chosen.remove(suite);
        chosen.add(suite);
    }

    private static List<String> words(String text) {
        return Arrays.stream(text.split("[:, ]"))
                .filter(word -> !word.isEmpty())
                .toList();
    }

    private static boolean isOfTls13(String suite) {
        return suite.startsWith("TLS_AES_") || suite.startsWith("TLS_CHACHA20_");
    }

    private static boolean means(String word, String suite) {
        return switch (word) {
            case "DEFAULT", "ALL", "HIGH" -> true;
            case "ECDHE", "EECDH", "ECDH", "kECDHE", "kEECDH" -> suite.startsWith("TLS_ECDHE_");
            case "DHE", "EDH", "DH", "kDHE", "kEDH" -> suite.startsWith("TLS_DHE_");
            case "RSA", "kRSA" -> suite.startsWith("TLS_RSA_");
            case "aRSA" -> suite.contains("_RSA_");
            case "ECDSA", "aECDSA" -> suite.contains("_ECDSA_");
            case "DSS", "aDSS" -> suite.contains("_DSS_");
            case "AES", "CBC", "CHACHA20" -> suite.contains("_" + word + "_");
            case "AES128" -> suite.contains("_AES_128_");
            case "AES256" -> suite.contains("_AES_256_");
            case "AESGCM" -> suite.contains("_GCM_");
            case "SHA", "SHA1", "SSLv3", "TLSv1", "TLSv1.0" -> suite.endsWith("_SHA");
            case "SHA256", "SHA384" -> suite.endsWith("_CBC_" + word);
            case "TLSv1.2" -> !suite.endsWith("_SHA");
            default -> word.equals(suite) || word.equals(openSslName(suite));
        };
    }

    /// Converts a JDK cipher suite name to OpenSSL's, such as `TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256` to
    /// `ECDHE-RSA-AES128-GCM-SHA256`.
    private static String openSslName(String suite) {
        return suite.replaceFirst("^TLS_(RSA_)?", "")
                .replace("WITH_", "")
                .replace("AES_", "AES")
                .replace("CBC_", "")
                .replace("POLY1305_SHA256", "POLY1305")
                .replace('_', '-');
    }
}
