package io.redisreplicaset.operator.tls;

import java.security.PrivateKey;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/// The CAs that the operator generates for one replica set, and their renewal schedule.
///
/// ```
/// year   0                                   9       9½      10
/// CA 1   ├── signs ──────────────────────────────────┤ trusted ┤
/// CA 2                                       ├ trusted ┼── signs ──────►
/// ```
/// A new CA is trusted for six months before it signs anything, so applications have time to load the new `ca.crt`. A
/// server certificate lasts 90 days and is renewed after 60.
public final class ManagedCas {
    public static final ManagedCas NONE = new ManagedCas(List.of());

    static final Duration LIFE = Duration.ofDays(3_650);
    static final Duration SUCCEEDED_BEFORE_END = Duration.ofDays(365);
    static final Duration TRUSTED_BEFORE_USE = Duration.ofDays(180);
    static final Duration LEAF_LIFE = Duration.ofDays(90);
    static final Duration LEAF_RENEWED_BEFORE_END = Duration.ofDays(30);

    private static final List<String> SLOTS = List.of("ca", "next");

    /// The current CA, followed by its successor if one has been created.
    private final List<CertificateAuthority> authorities;

    private ManagedCas(List<CertificateAuthority> authorities) {
        this.authorities = List.copyOf(authorities);
    }

    /// Parses the output of [#files].
    ///
    /// @param secret the Secret's name, for error messages
    public static ManagedCas read(String secret, Map<String, String> files) throws InvalidTlsSecretException {
        List<CertificateAuthority> found = new ArrayList<>();
        for (String slot : SLOTS) {
            if (found.isEmpty() || files.containsKey(slot + ".crt")) {
                X509Certificate certificate = Pem.certificates(secret + "[" + slot + ".crt]", files.get(slot + ".crt"))
                        .getFirst();
                String ofKey = secret + "[" + slot + ".key]";
                PrivateKey key = Pem.key(ofKey, files.get(slot + ".key"));
                if (!CertificateRules.isPair(key, certificate)) {
                    throw new InvalidTlsSecretException(ofKey, "the key of " + slot + ".crt", "another key");
                }
                found.add(new CertificateAuthority(certificate, key));
            }
        }
        return new ManagedCas(found);
    }

    public Map<String, String> files() {
        Map<String, String> files = new TreeMap<>();
        for (int i = 0; i < authorities.size(); i++) {
            files.put(SLOTS.get(i) + ".crt", Pem.of(List.of(authorities.get(i).certificate())));
            files.put(SLOTS.get(i) + ".key", Pem.of(authorities.get(i).key()));
        }
        return files;
    }

    /// Returns the CAs for `now`: drops expired ones, and creates a new one if due.
    public ManagedCas at(Instant now, String set, SecureRandom random) {
        List<CertificateAuthority> next = new ArrayList<>(authorities);
        next.removeIf(authority -> !authority.end().isAfter(now));
        boolean isDue = next.stream().noneMatch(authority -> authority.end().isAfter(now.plus(SUCCEEDED_BEFORE_END)));
        if (isDue && next.size() < SLOTS.size()) {
            next.add(CertificateAuthority.create(set, now, LIFE, random));
        }
        return new ManagedCas(next);
    }

    /// Returns the certificate, key and CAs that the data nodes should use. Issues a new certificate only if the
    /// current one needs replacing. Call this on the result of [#at], so that the CAs are up to date.
    ///
    /// @param further additional CAs to trust
    public Credentials credentials(
            Optional<Credentials> present,
            String set,
            List<String> hosts,
            List<X509Certificate> further,
            Instant now,
            SecureRandom random) {
        CertificateAuthority signer = signer(now);
        return present.filter(
                        kept -> kept.trusting(List.of(signer.certificate())).isValid(now))
                .filter(kept -> Credentials.end(kept.leaf()).isAfter(now.plus(LEAF_RENEWED_BEFORE_END)))
                .filter(kept -> AlternativeNames.match(kept.leaf(), hosts))
                .orElseGet(() -> signer.issue(set, hosts, now, LEAF_LIFE, random))
                .trusting(Stream.concat(authorities.stream().map(CertificateAuthority::certificate), further.stream())
                        .toList());
    }

    /// Chooses the CA that signs new certificates. The newer CA takes over once clients have had time to trust it,
    /// or earlier if a new certificate would outlive the older CA.
    private CertificateAuthority signer(Instant now) {
        CertificateAuthority older = authorities.getFirst();
        CertificateAuthority newer = authorities.getLast();
        boolean isKnown = !newer.madeAt().plus(TRUSTED_BEFORE_USE).isAfter(now);
        return isKnown || older.end().isBefore(now.plus(LEAF_LIFE)) ? newer : older;
    }
}
