package io.redisreplicaset.operator.tls;

import io.redisreplicaset.operator.desired.TlsSecret;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;
import org.bouncycastle.asn1.x509.GeneralName;

/// The subject alternative names of a certificate: DNS names, and IP addresses with [TlsSecret#IP_PREFIX].
final class AlternativeNames {
    private AlternativeNames() {}

    static GeneralName parse(String name) {
        return name.startsWith(TlsSecret.IP_PREFIX)
                ? new GeneralName(GeneralName.iPAddress, name.substring(TlsSecret.IP_PREFIX.length()))
                : new GeneralName(GeneralName.dNSName, name);
    }

    /// Whether the certificate has all these names and no other DNS name. The IP address of a deleted pod may
    /// remain, so that replacing a pod takes one new certificate instead of two.
    static boolean match(X509Certificate certificate, List<String> names) {
        List<GeneralName> wanted = names.stream().map(AlternativeNames::parse).toList();
        List<GeneralName> present = of(certificate);
        return present.containsAll(wanted)
                && present.stream().allMatch(name -> name.getTagNo() == GeneralName.iPAddress || wanted.contains(name));
    }

    private static List<GeneralName> of(X509Certificate certificate) {
        try {
            return Stream.ofNullable(certificate.getSubjectAlternativeNames())
                    .flatMap(Collection::stream)
                    .filter(name -> name.getFirst().equals(GeneralName.dNSName)
                            || name.getFirst().equals(GeneralName.iPAddress))
                    .map(name -> new GeneralName((Integer) name.getFirst(), (String) name.getLast()))
                    .toList();
        } catch (CertificateParsingException unreadable) {
            return List.of();
        }
    }
}
