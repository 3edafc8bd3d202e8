package io.redisreplicaset.operator.reconcile;

import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.api.TlsSpec;
import io.redisreplicaset.operator.desired.Names;
import io.redisreplicaset.operator.desired.TlsSecret;
import io.redisreplicaset.operator.failure.PlainReason;
import io.redisreplicaset.operator.tls.CertificateRules;
import io.redisreplicaset.operator.tls.Credentials;
import io.redisreplicaset.operator.tls.OwnAuthorities;
import io.redisreplicaset.operator.tls.UnfitException;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/// The Secrets with the certificates of one set: what the nodes are given, and what they should be.
///
/// All but [#context], [#prefetch] and [#isSound] belongs to the thread that reconciles the set.
final class TlsSecrets {
    private static final SecureRandom RANDOM = new SecureRandom();

    private final NamedSecrets secrets;

    private @Nullable Secret ofNodes;
    private Optional<Credentials> given = Optional.empty();
    private Optional<Credentials> wanted = Optional.empty();
    private Optional<String> refusal = Optional.empty();

    private final AtomicReference<@Nullable Identity> identity = new AtomicReference<>();
    private volatile boolean isSound;

    /// What the operator connects to the data nodes with.
    private record Identity(Credentials credentials, SSLContext context) {}

    TlsSecrets(NamedSecrets secrets) {
        this.secrets = secrets;
    }

    /// What the nodes' Secret holds, or held before somebody broke it.
    Optional<Credentials> given() {
        return given;
    }

    /// Empty where there is a [#refusal].
    Optional<Credentials> wanted() {
        return wanted;
    }

    Optional<String> refusal() {
        return refusal;
    }

    Optional<SSLContext> context() {
        return Optional.ofNullable(identity.get()).map(Identity::context);
    }

    /// Takes the [#context] from the nodes' Secret, unless the reconcile has set a newer one meanwhile.
    void prefetch(RedisReplicaSet set) {
        Identity before = identity.get();
        String name = Names.nodesTlsSecret(set.getMetadata().getName());
        Secret found = secrets.read(set, name);
        if (found != null) {
            ChildObjects.refuseForeign(found, set.getMetadata().getUid());
            try {
                identity.compareAndSet(before, identityOf(Credentials.read(name, TlsSecret.files(found)), before));
            } catch (UnfitException broken) {
                throw new IllegalStateException(broken.getMessage(), broken);
            }
        }
    }

    /// Whether a pod that is made now would work with what it is given, in the setup that the spec asks for.
    boolean isSound() {
        return isSound;
    }

    /// Reads all of them, and makes those that lack. What is amiss becomes the [#refusal].
    ///
    /// @param isShownToNodes some node asks its clients for a certificate, or is to
    void read(RedisReplicaSet set, boolean isShownToNodes, Instant now) {
        refusal = Optional.empty();
        try {
            // The nodes' first: a source that was read before it could undo the renewal of another operator.
            boolean isIntact = readGiven(set);
            if (!isIntact && given.isPresent()) {
                give(set, given.get());
            }
            Credentials found = readWanted(set, isShownToNodes, now);
            if (given.isEmpty()) {
                give(set, found);
            }
            wanted = Optional.of(found);
        } catch (UnfitException | KubernetesClientException | IllegalStateException amiss) {
            refuse(amiss);
        }
        isSound = wanted.isPresent()
                && given.filter(files -> files.isValid(now) && (files.servesClients() || !isShownToNodes))
                        .isPresent();
    }

    void refuse(Exception amiss) {
        wanted = Optional.empty();
        refusal = Optional.of(
                amiss instanceof UnfitException ? String.valueOf(amiss.getMessage()) : PlainReason.of(amiss));
    }

    private boolean readGiven(RedisReplicaSet set) {
        String name = Names.nodesTlsSecret(set.getMetadata().getName());
        Secret found = ownWithMetadata(set, name);
        ofNodes = found;
        if (found == null) {
            return false;
        }
        try {
            use(Credentials.read(name, TlsSecret.files(found)));
            return true;
        } catch (UnfitException broken) {
            // It is the operator's own copy, and is written anew.
            return false;
        }
    }

    private Credentials readWanted(RedisReplicaSet set, boolean isShownToNodes, Instant now) throws UnfitException {
        TlsSpec tls = set.getSpec().tls();
        if (tls == null) {
            // On the way back to plain, which must be open even where the certificate has ended or never came.
            Optional<Credentials> kept = given.filter(files -> files.isValid(now));
            return kept.isPresent() ? kept.get() : ofOwnAuthority(set, TlsSpec.DEFAULT, List.of(), now);
        }
        String ofAuthorities = tls.caSecretName();
        List<X509Certificate> further = ofAuthorities == null
                ? List.of()
                : CertificateRules.authorities(ofAuthorities, files(set, ofAuthorities));
        String name = tls.secretName();
        return name == null
                ? ofOwnAuthority(set, tls, further, now)
                : CertificateRules.credentials(name, files(set, name), further, isShownToNodes, now);
    }

    private Credentials ofOwnAuthority(RedisReplicaSet set, TlsSpec tls, List<X509Certificate> further, Instant now)
            throws UnfitException {
        String setName = set.getMetadata().getName();
        String name = Names.authoritySecret(setName);
        Secret present = ownWithMetadata(set, name);
        OwnAuthorities before =
                present == null ? OwnAuthorities.NONE : OwnAuthorities.read(name, TlsSecret.files(present));
        OwnAuthorities after = before.at(now, setName, RANDOM);
        if (!after.files().equals(before.files())) {
            secrets.write(set, TlsSecret.holding(set, name, after.files()), present);
        }
        return after.credentials(given, setName, TlsSecret.dnsNames(set, tls), further, now, RANDOM);
    }

    /// Replaces the nodes' files, unless somebody else has since they were read.
    ///
    /// @return the version of their Secret
    String give(RedisReplicaSet set, Credentials next) {
        String name = Names.nodesTlsSecret(set.getMetadata().getName());
        Secret written = secrets.write(set, TlsSecret.holding(set, name, next.files()), ofNodes);
        ofNodes = written;
        use(next);
        return written.getMetadata().getResourceVersion();
    }

    private void use(Credentials next) {
        identity.set(identityOf(next, identity.get()));
        given = Optional.of(next);
    }

    /// A context keeps the sessions by which a connection is opened quickly, so it stays for as long as it can.
    private static Identity identityOf(Credentials next, @Nullable Identity present) {
        return present != null && present.credentials().equals(next) ? present : new Identity(next, next.context());
    }

    /// A refused label is reported, and does not hold up a renewal.
    private @Nullable Secret ownWithMetadata(RedisReplicaSet set, String name) {
        return secrets.inheritMetadata(set, own(set, name), why -> refusal = Optional.of(why));
    }

    private @Nullable Secret own(RedisReplicaSet set, String name) {
        Secret secret = secrets.readGenerated(set, name);
        if (secret != null) {
            ChildObjects.refuseForeign(secret, set.getMetadata().getUid());
        }
        return secret;
    }

    private Optional<Map<String, String>> files(RedisReplicaSet set, String name) {
        return Optional.ofNullable(secrets.read(set, name)).map(TlsSecret::files);
    }
}
