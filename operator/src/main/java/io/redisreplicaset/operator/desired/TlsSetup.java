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

/// What of TLS a node reads only at its start. Certificates are not part of it: they change under a running node.
///
/// ```
/// no ◄──► allowed ◄──► preferred ◄──► required         each arrow is a rolling update
/// ```
/// The way is not recorded anywhere: the pods say where the set is, so an operator may die at any point of it.
public record TlsSetup(TlsMode mode, ClientAuth clientAuth) {
    public static final TlsSetup PLAIN = new TlsSetup(TlsMode.NO, ClientAuth.NONE);

    static final String DIRECTORY = "/etc/rrs-tls";

    private static final String MODE = "--replicaset-tls";
    private static final String CLIENT_AUTH = "--tls-auth-clients";

    public TlsSetup {
        clientAuth = mode == TlsMode.NO ? ClientAuth.NONE : clientAuth;
    }

    /// Where the way ends.
    public static TlsSetup wantedBy(RedisReplicaSetSpec spec) {
        TlsSpec tls = spec.tls();
        return tls == null
                ? PLAIN
                : new TlsSetup(tls.allowPlain() ? TlsMode.PREFERRED : TlsMode.REQUIRED, tls.clientAuth());
    }

    /// What a set comes from. One that ran plain and has no pod for the moment still does, for as long as there is no
    /// certificate: its next pod would wait for one.
    ///
    /// @return by the names of the pods, so that the same pods always give the same answer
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

    /// What a pod was made with.
    public static TlsSetup of(Pod pod) {
        List<String> arguments = pod.getSpec().getContainers().stream()
                .filter(container -> container.getName().equals(NodeContainer.NAME))
                .flatMap(container -> container.getArgs().stream())
                .toList();
        return new TlsSetup(
                Stream.of(TlsMode.values())
                        .filter(mode -> says(arguments, MODE, mode.directive()))
                        .findFirst()
                        .orElse(TlsMode.NO),
                Stream.of(ClientAuth.values())
                        .filter(auth -> says(arguments, CLIENT_AUTH, auth.directive()))
                        .findFirst()
                        .orElse(ClientAuth.NONE));
    }

    private static boolean says(List<String> arguments, String directive, String value) {
        return Collections.indexOfSubList(arguments, List.of(directive, value)) >= 0;
    }

    /// What pods are made with now, on the way to this setup: never two modes away from a pod that exists.
    ///
    /// @param present of the pods, those that are being deleted included
    /// @param isCertified the certificate is sound; if not, no change is begun that would depend on it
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

    /// Whether applications are told to use TLS: as soon, or for only as long, as every pod takes what they are told.
    public boolean isOfferedBy(Collection<TlsSetup> present) {
        return mode == TlsMode.NO
                ? present.stream().anyMatch(setup -> setup.mode == TlsMode.REQUIRED)
                : present.stream().allMatch(TlsSetup::hasTls);
    }

    /// How far all have come; as far as this one where there are none.
    public TlsMode lowest(Collection<TlsSetup> present) {
        return present.stream()
                .map(TlsSetup::mode)
                .min(Comparator.naturalOrder())
                .orElse(mode);
    }

    public boolean hasTls() {
        return mode != TlsMode.NO;
    }

    /// The end of a node's command line.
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
