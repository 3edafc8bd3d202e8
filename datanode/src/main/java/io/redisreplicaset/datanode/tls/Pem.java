package io.redisreplicaset.datanode.tls;

import java.io.ByteArrayInputStream;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;

/// One block of a PEM file (RFC 7468).
///
/// @param label such as `CERTIFICATE`
/// @param encryption the header `DEK-Info` of a key that is encrypted in OpenSSL's old way; else empty
record Pem(String label, String encryption, String base64) {
    private static final String BEGIN = "-----BEGIN ";
    private static final String DASHES = "-----";
    private static final String ENCRYPTION = "DEK-Info:";

    /// Parses all PEM blocks, ignoring text between them.
    ///
    /// @throws GeneralSecurityException a block has no END line, as in a partly written file
    static List<Pem> blocks(String text) throws GeneralSecurityException {
        List<Pem> blocks = new ArrayList<>();
        String label = "";
        String encryption = "";
        StringBuilder body = new StringBuilder();
        for (String line : text.lines().map(String::strip).toList()) {
            if (label.isEmpty()) {
                if (line.startsWith(BEGIN)) {
                    label = line.substring(BEGIN.length()).replace(DASHES, "");
                    encryption = "";
                    body.setLength(0);
                }
            } else if (line.equals("-----END " + label + DASHES)) {
                blocks.add(new Pem(label, encryption, body.toString()));
                label = "";
            } else if (line.startsWith(ENCRYPTION)) {
                encryption = line.substring(ENCRYPTION.length()).strip();
            } else if (!line.contains(":")) {
                body.append(line);
            }
        }
        if (!label.isEmpty()) {
            throw new GeneralSecurityException("expected the line END " + label + ", got the end of the file");
        }
        return blocks;
    }

    /// All certificates of a file, in their order; at least one.
    static List<X509Certificate> certificates(String text) throws GeneralSecurityException {
        CertificateFactory factory = CertificateFactory.getInstance("X.509");
        List<X509Certificate> all = new ArrayList<>();
        for (Pem block : blocks(text)) {
            if (block.label.equals("CERTIFICATE")) {
                all.add((X509Certificate) factory.generateCertificate(new ByteArrayInputStream(block.bytes())));
            }
        }
        if (all.isEmpty()) {
            throw new GeneralSecurityException("expected a certificate in PEM form, got none");
        }
        return List.copyOf(all);
    }

    byte[] bytes() throws GeneralSecurityException {
        try {
            return Base64.getDecoder().decode(base64);
        } catch (IllegalArgumentException damaged) {
            throw new GeneralSecurityException("expected base64 in the block " + label + ", got other text", damaged);
        }
    }

    /// Returns only the label, because the contents may be a private key.
    @Override
    public String toString() {
        return label;
    }
}
