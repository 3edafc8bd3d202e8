package io.redisreplicaset.operator.reconcile.secret;

import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.redisreplicaset.operator.api.AuthSpec;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.coordinator.ProfileStore;
import io.redisreplicaset.operator.desired.ConnectionSecret;
import io.redisreplicaset.operator.desired.ExternalAddress;
import io.redisreplicaset.operator.desired.Names;
import io.redisreplicaset.operator.desired.NodeSecret;
import io.redisreplicaset.operator.desired.TlsSecret;
import io.redisreplicaset.operator.failure.Obstacle;
import io.redisreplicaset.operator.failure.ObstacleException;
import io.redisreplicaset.operator.node.SetUser;
import io.redisreplicaset.operator.profile.AclUser;
import io.redisreplicaset.operator.profile.DesiredRuntimeConfig;
import io.redisreplicaset.operator.profile.ProfileText;
import io.redisreplicaset.operator.profile.Revocations;
import io.redisreplicaset.operator.profile.RuntimeConfig;
import io.redisreplicaset.operator.reconcile.kube.OwnerChecks;
import io.redisreplicaset.operator.reconcile.kube.ReconcilePredicate;
import io.redisreplicaset.operator.telemetry.OperatorMetrics;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/// Reads and writes one replica set's Secrets by name, because the operator may not list or watch Secrets. Password
/// Secrets belong to the user, so they are only created if missing while they are in use. The operator updates two
/// Secrets: the data nodes' runtime configuration, and the connection details for applications.
///
/// Except for [#setPasswords] and the prefetch methods, call only from the reconcile thread, after [#refresh].
public final class SetSecrets implements ProfileStore {
    /// The maximum age of the cached Secrets.
    private static final Duration REREAD_AFTER = Duration.ofSeconds(50);

    /// How much later than scheduled the Secrets may be reread. This lets the regular once-a-minute reconcile
    /// reread them, without an extra reconcile.
    private static final Duration SLACK = Duration.ofSeconds(10);

    private static final Duration REREAD_LACKING_AFTER = Duration.ofSeconds(5);
    private static final SecureRandom RANDOM = new SecureRandom();

    private final NamedSecrets secrets;
    private final InstantSource clock;

    private RedisReplicaSet set;
    private DesiredRuntimeConfig desired;
    private final AtomicReference<List<String>> setPasswords = new AtomicReference<>(List.of());
    private @Nullable RuntimeConfig profile;
    private @Nullable Secret ofProfile;
    private @Nullable Secret ofConnection;
    private Optional<String> authorities = Optional.empty();
    private Optional<ExternalAddress> outside = Optional.empty();
    private Instant rereadAt = Instant.MIN;
    private List<Obstacle> problems = List.of();

    /// The error from the last read of the Secrets, or null. While it is set, no password change is applied,
    /// because the cached passwords may be out of date.
    private @Nullable Obstacle readError;

    public SetSecrets(RedisReplicaSet set, KubernetesClient client, InstantSource clock, OperatorMetrics metrics) {
        this.set = set;
        this.desired = DesiredRuntimeConfig.ofConfig(set.getSpec());
        this.secrets = new NamedSecrets(client, metrics);
        this.clock = clock;
    }

    /// Returns the cached internal passwords with which the operator logs in to data nodes. Makes no API request.
    public List<String> setPasswords() {
        return Objects.requireNonNull(setPasswords.get());
    }

    /// Reads the passwords with which the operator logs in to data nodes ([#setPasswords]) from the configuration
    /// Secret. The result is discarded if a concurrent reconcile has already updated them.
    void prefetchProfile(RedisReplicaSet owner) {
        List<String> before = setPasswords();
        Optional.ofNullable(secrets.read(
                        owner, Names.profileSecret(owner.getMetadata().getName())))
                .flatMap(secret -> profileIn(owner, secret))
                .ifPresent(found -> setPasswords.compareAndSet(before, found.setPasswords()));
    }

    /// Reads the operator's login password from the internal password Secret, as a fallback while [#setPasswords]
    /// is empty. During a rotation the data nodes may not accept that password yet.
    void prefetchInternalPassword(RedisReplicaSet owner) {
        AuthSpec.SecretRef reference = NodeSecret.internalReference(owner);
        Optional.ofNullable(secrets.read(owner, reference.name()))
                .flatMap(secret -> NodeSecret.password(secret, reference.key()))
                .ifPresent(found -> setPasswords.updateAndGet(known -> known.isEmpty() ? List.of(found) : known));
    }

    /// Forces the next [#refresh] to reread the Secrets, because another operator process may have changed them.
    public void expire() {
        rereadAt = Instant.MIN;
    }

    private void use(RuntimeConfig next) {
        profile = next;
        setPasswords.set(next.setPasswords());
    }

    /// Returns when the Secrets must be reread, capped at `latest`.
    public Instant nextReconcileAt(Instant latest) {
        Instant deadline = rereadAt.plus(SLACK);
        return deadline.isAfter(clock.instant()) && deadline.isBefore(latest) ? deadline : latest;
    }

    /// Rereads the Secrets if the cache has expired, or the spec or an annotation has changed. Once the operator
    /// knows its own login password, a read error does not fail the reconcile, because failover needs no other
    /// password.
    ///
    /// @return an obstacle for each missing or invalid Secret
    public List<Obstacle> refresh(RedisReplicaSet latest) {
        if (rereadAt.isAfter(clock.instant()) && !ReconcilePredicate.isChange(latest, set)) {
            return List.of();
        }
        set = latest;
        rereadAt = Instant.MIN;
        List<Obstacle> errors;
        try {
            errors = readAll();
            readError = null;
        } catch (KubernetesClientException | IllegalStateException failed) {
            if (profile == null || setPasswords().isEmpty()) {
                throw failed;
            }
            readError = Obstacle.of(failed);
            errors = List.of(readError);
        }
        rereadAt = clock.instant().plus(errors.isEmpty() ? REREAD_AFTER : REREAD_LACKING_AFTER);
        problems = errors;
        return errors;
    }

    /// Returns the errors from the last [#refresh] that read the Secrets.
    public List<Obstacle> problems() {
        return problems;
    }

    /// Whether the Secret that the spec names had a valid client password when it was last read.
    public boolean hasClientPassword() {
        return readError == null && desired.passwords().containsKey(AclUser.DEFAULT);
    }

    private List<Obstacle> readAll() {
        List<Obstacle> lacking = new ArrayList<>();
        // Read the current configuration first and the desired passwords second. Otherwise, if another operator process
        // rotated a password between the two reads, this one would change it back.
        ofProfile = read(Names.profileSecret(set.getMetadata().getName()), lacking);
        ofConnection = read(Names.connectionSecret(set.getMetadata().getName()), lacking);
        Optional<RuntimeConfig> found = Optional.ofNullable(ofProfile).flatMap(secret -> profileIn(set, secret));
        found.ifPresent(this::use);
        desired = readDesired(lacking).revoking(Revocations.on(set));
        if (found.isEmpty()) {
            store(Objects.requireNonNullElseGet(profile, this::missingProfile));
        } else if (found.get().setPasswords().isEmpty() && desired.setPassword().isPresent()) {
            // The stored configuration lacks the internal password, so no data node can have run with it. Simply
            // replace it; no gradual password rotation is needed.
            store(RuntimeConfig.first(desired, clock.instant()));
        }
        updateUnusedPassword();
        if (connectionIsForeign()) {
            lacking.add(new Obstacle(
                    Obstacle.Cause.NAME_CONFLICT,
                    "Secret " + Names.connectionSecret(set.getMetadata().getName())
                            + " is not owned by this set, so the password is not written to it"));
        }
        return lacking;
    }

    private RuntimeConfig missingProfile() {
        boolean hasStarted = set.getStatus().epoch() > 0;
        return hasStarted
                ? RuntimeConfig.replacement(desired, clock.instant())
                : RuntimeConfig.first(desired, clock.instant());
    }

    /// Whether the name of the Secret for applications is taken by a Secret that this replica set does not own. A
    /// password rotation then skips updating that Secret. Waiting for it would keep the old password valid forever.
    private boolean connectionIsForeign() {
        return ofConnection != null && !ofConnection.hasOwnerReferenceFor(set);
    }

    private static Optional<RuntimeConfig> profileIn(RedisReplicaSet owner, Secret secret) {
        OwnerChecks.refuseForeign(secret, owner.getMetadata().getUid());
        return NodeSecret.password(secret, NodeSecret.PROFILE_KEY).flatMap(text -> ProfileText.read(text + "\n"));
    }

    private DesiredRuntimeConfig readDesired(List<Obstacle> lacking) {
        AuthSpec auth = Objects.requireNonNullElse(set.getSpec().auth(), AuthSpec.UNSAID);
        // If the generated password Secret was deleted, re-create it with the current password, so that an accidental
        // deletion does not change the password.
        Optional<String> ofClients = auth.secretRef() == null ? orGenerated(published()) : Optional.empty();
        Optional<String> ofNodes = orGenerated(setPasswords().stream().findFirst());
        Map<String, String> passwords = new HashMap<>();
        password(NodeSecret.reference(set), ofClients, lacking).ifPresent(text -> passwords.put(AclUser.DEFAULT, text));
        for (AuthSpec.User user : auth.users()) {
            password(user.secretRef(), Optional.empty(), lacking).ifPresent(text -> passwords.put(user.name(), text));
        }
        return DesiredRuntimeConfig.of(
                set.getSpec(), passwords, password(NodeSecret.internalReference(set), ofNodes, lacking));
    }

    private static Optional<String> orGenerated(Optional<String> known) {
        return known.or(() -> Optional.of(NodeSecret.generate(RANDOM)));
    }

    private Optional<String> published() {
        return Optional.ofNullable(ofConnection)
                .filter(secret -> secret.hasOwnerReferenceFor(set))
                .flatMap(secret -> NodeSecret.password(secret, "password"));
    }

    /// Reads a password from a Secret, and adds any error to `lacking`.
    ///
    /// @param fresh if present, a missing Secret is created with this password
    private Optional<String> password(AuthSpec.SecretRef reference, Optional<String> fresh, List<Obstacle> lacking) {
        Optional<String> password = Optional.ofNullable(
                        fresh.isPresent() ? read(reference.name(), lacking) : secrets.read(set, reference.name()))
                .or(() -> fresh.map(text -> write(NodeSecret.holding(set, reference, text), null)))
                .flatMap(secret -> NodeSecret.password(secret, reference.key()));
        if (password.isEmpty()) {
            lacking.add(Obstacle.missingPassword(reference.name(), reference.key()));
        }
        Optional<String> flaw = password.flatMap(NodeSecret::validationError);
        flaw.ifPresent(why -> lacking.add(new Obstacle(
                Obstacle.Cause.SECRET_INVALID, "Secret " + reference.name() + "[" + reference.key() + "]: " + why)));
        return password.filter(_ -> flaw.isEmpty());
    }

    @Override
    public DesiredRuntimeConfig desired() {
        if (readError != null) {
            throw new ObstacleException(readError);
        }
        return desired;
    }

    @Override
    public RuntimeConfig stored() {
        return Objects.requireNonNull(profile, "the Secrets have not been read yet");
    }

    @Override
    public void store(RuntimeConfig next) {
        List<String> ofBackups =
                next.setPasswords().stream().map(SetUser.BACKUP::password).toList();
        ofProfile = write(NodeSecret.ofProfile(set, ProfileText.of(next), ofBackups), ofProfile);
        use(next);
    }

    /// Sets the CA certificates to publish in the connection Secret.
    ///
    /// @param latest the CAs as PEM; empty for no TLS, or a blank string to keep the published ones
    public void offerTls(Optional<String> latest) {
        Map<String, String> publishedFiles = ofConnection == null ? Map.of() : TlsSecret.files(ofConnection);
        authorities =
                latest.map(text -> text.isBlank() ? publishedFiles.getOrDefault(TlsSecret.AUTHORITIES, "") : text);
    }

    /// Sets the external address to publish in the connection Secret.
    public void announce(Optional<ExternalAddress> latest) {
        outside = latest;
    }

    private Optional<Secret> wantedConnection() {
        return Optional.ofNullable(desired.passwords().get(AclUser.DEFAULT))
                .map(text -> ConnectionSecret.of(set, text, authorities, outside));
    }

    @Override
    public boolean isPublished() {
        Map<String, String> present = ofConnection == null ? Map.of() : ofConnection.getData();
        return connectionIsForeign()
                || wantedConnection().stream()
                        .allMatch(wanted -> wanted.getData().equals(present));
    }

    @Override
    public void publish() {
        ofConnection = write(wantedConnection().orElseThrow(), ofConnection);
        updateUnusedPassword();
    }

    /// A shard has no generated Secret of its own.
    private void updateUnusedPassword() {
        String generated = Names.generatedSecret(set.getMetadata().getName());
        published()
                .filter(_ -> set.getSpec().shard() == null)
                .ifPresent(password -> secrets.updateUnusedPassword(set, set.getSpec(), generated, password));
    }

    /// Creates or updates a Secret. Fails if it has changed since it was read; the next reconcile then rereads all
    /// Secrets.
    private Secret write(Secret wanted, @Nullable Secret present) {
        try {
            return secrets.write(set, wanted, present);
        } catch (RuntimeException refused) {
            rereadAt = Instant.MIN;
            throw refused;
        }
    }

    /// Reads a Secret that the operator generates.
    private @Nullable Secret read(String name, List<Obstacle> problems) {
        return secrets.inheritMetadata(set, secrets.readGenerated(set, name), problems::add);
    }
}
