package io.redisreplicaset.operator.desired;

import io.fabric8.kubernetes.api.model.Pod;
import io.redisreplicaset.operator.api.ClientAuth;
import io.redisreplicaset.operator.api.RedisReplicaSetSpec;
import io.redisreplicaset.operator.api.RedisReplicaSetStatus;
import io.redisreplicaset.operator.api.TlsMode;
import io.redisreplicaset.operator.api.TlsSpec;
import io.redisreplicaset.operator.api.TlsStatus;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/// The TLS settings that need a pod restart to change. Certificates are not among them, because nodes reload those
/// while running.
///
/// TLS is turned on or off one mode at a time:
///
/// ```
/// no ◄──► allowed ◄──► preferred ◄──► required         each arrow is a rolling update
/// ```
/// The operator reads the current mode from the pods, so it can resume after a crash at any point.
public record TlsSetup(TlsMode mode, ClientAuth clientAuth) {
    public static final TlsSetup PLAIN = new TlsSetup(TlsMode.NO, ClientAuth.NONE);

    static final String DIRECTORY = "/etc/rrs-tls";

    private static final String MODE = "--replicaset-tls";
    private static final String CLIENT_AUTH = "--tls-auth-clients";

    public TlsSetup {
        clientAuth = mode == TlsMode.NO ? ClientAuth.NONE : clientAuth;
    }

    /// Returns the final TLS settings that the spec asks for.
    public static TlsSetup wantedBy(RedisReplicaSetSpec spec) {
        TlsSpec tls = spec.tls();
        return tls == null
                ? PLAIN
                : new TlsSetup(tls.allowPlain() ? TlsMode.PREFERRED : TlsMode.REQUIRED, tls.clientAuth());
    }

    /// Returns the TLS settings of each existing pod.
    ///
    /// If a plaintext replica set has lost all its pods and has no certificate yet, returns one plaintext entry.
    /// Its next pod can then start without waiting for a certificate.
    ///
    /// @return the settings, sorted by pod name to be deterministic
    public static List<TlsSetup> present(List<Pod> pods, RedisReplicaSetStatus status, boolean isCertified) {
        TlsStatus tls = status.tls();
        boolean ranPlain = status.rootEpoch() > 0 && (tls == null || tls.mode() == TlsMode.NO);
        if (pods.isEmpty() && !isCertified && ranPlain) {
            return List.of(PLAIN);
        }
        return pods.stream()
                .sorted(Comparator.comparing(pod -> pod.getMetadata().getName()))
                .map(TlsSetup::of)
                .toList();
    }

    /// Reads a pod's TLS settings from its arguments.
    public static TlsSetup of(Pod pod) {
        List<String> arguments = PodFields.nodeArguments(pod);
        return new TlsSetup(
                Stream.of(TlsMode.values())
                        .filter(mode -> hasArgument(arguments, MODE, mode.directive()))
                        .findFirst()
                        .orElse(TlsMode.NO),
                Stream.of(ClientAuth.values())
                        .filter(auth -> hasArgument(arguments, CLIENT_AUTH, auth.directive()))
                        .findFirst()
                        .orElse(ClientAuth.NONE));
    }

    private static boolean hasArgument(List<String> arguments, String directive, String value) {
        return Collections.indexOfSubList(arguments, List.of(directive, value)) >= 0;
    }

    /// Returns the TLS settings for new pods, as the next step towards these settings. The mode differs from every
    /// existing pod's by at most one step, so that all nodes can still connect.
    ///
    /// @param present the settings of all pods, including terminating ones
    /// @param isCertified whether a valid certificate exists; if not, no step that needs one is started
    public TlsSetup nextFrom(Collection<TlsSetup> present, boolean isCertified) {
        if (present.isEmpty()) {
            return this;
        }
        TlsMode lowest = lowest(present);
        TlsSetup highest = Collections.max(present, Comparator.comparing(TlsSetup::mode));
        TlsMode next = lowest.compareTo(mode) < 0 ? lowest.towards(mode) : highest.mode.towards(mode);
        if (isCertified || mode == TlsMode.NO) {
            return new TlsSetup(next, clientAuth);
        }
        boolean hasBegun = present.stream().anyMatch(setup -> setup.clientAuth == clientAuth);
        return new TlsSetup(Collections.min(List.of(next, highest.mode)), hasBegun ? clientAuth : highest.clientAuth);
    }

    /// Whether applications should be told to connect with TLS. When TLS is being turned on, this becomes true once
    /// all pods accept TLS. When it is being turned off, this becomes false once all pods accept plaintext.
    public boolean isOfferedBy(Collection<TlsSetup> present) {
        return mode == TlsMode.NO
                ? present.stream().anyMatch(setup -> setup.mode == TlsMode.REQUIRED)
                : present.stream().allMatch(TlsSetup::hasTls);
    }

    /// Returns the lowest TLS mode among the pods, or this mode if there are no pods.
    public TlsMode lowest(Collection<TlsSetup> present) {
        return present.stream()
                .map(TlsSetup::mode)
                .min(Comparator.naturalOrder())
                .orElse(mode);
    }

    public boolean hasTls() {
        return mode != TlsMode.NO;
    }

    /// The TLS arguments appended to a data node's command line.
    List<String> arguments() {
        if (!hasTls()) {
            return List.of();
        }
        return Stream.of(
                        List.of(MODE, mode.directive()),
                        List.of(CLIENT_AUTH, clientAuth.directive()),
                        List.of("--tls-cert-file", DIRECTORY + "/" + TlsSecret.CERTIFICATE),
                        List.of("--tls-key-file", DIRECTORY + "/" + TlsSecret.KEY),
                        List.of("--tls-ca-cert-file", DIRECTORY + "/" + TlsSecret.TRUSTED))
                .flatMap(List::stream)
                .toList();
    }
}
