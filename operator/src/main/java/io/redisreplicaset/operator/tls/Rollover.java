package io.redisreplicaset.operator.tls;

import io.redisreplicaset.operator.topology.model.NodeStatus;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Plans the next step of a certificate rotation, so that any two data nodes always trust each other.
///
/// ```
/// add the new CA ──► all nodes trust it ──► new certificate ──► all nodes present it ──► remove the old CAs
/// ```
/// If the CA is unchanged, the new certificate is deployed in one step. The rotation waits for unresponsive nodes,
/// because they may still use the old certificates.
///
/// @param given the certificates currently in the data nodes' Secret
/// @param nodes the certificates that each TLS data node reports, by node name; empty for a node that may be running
///     but does not respond
public record Rollover(
        Credentials given, Credentials wanted, Map<String, Optional<NodeStatus.Certificates>> nodes, Instant now) {

    /// Once the old certificate is this close to expiry, the new one is deployed without waiting for every node to
    /// trust its CA. Letting the old one expire would break the connections of all nodes.
    static final Duration EXPIRY_MARGIN = Duration.ofHours(1);

    /// The maximum number of trusted CAs during a rotation. The user can supply CAs in two Secrets, and both the
    /// old and new CAs of each are trusted, hence the factor 4.
    private static final int MAX_AUTHORITIES = 4 * Pem.MAX_CERTIFICATES;

    public sealed interface Step {
        /// Write the certificates `next` to the Secret that the data nodes mount.
        ///
        /// @param what the message of the Event that reports this step
        record Deploy(Credentials next, String what) implements Step {}

        record Wait(String why) implements Step {}

        record Done() implements Step {}
    }

    public Step next() {
        if (!given.authorities().containsAll(wanted.authorities())) {
            List<X509Certificate> both = Stream.of(
                            wanted.authorities().stream(), given.anchor(now).stream(), given.authorities().stream())
                    .flatMap(each -> each)
                    .distinct()
                    .limit(MAX_AUTHORITIES)
                    .toList();
            return new Step.Deploy(given.trusting(both), "Adding a new CA to the nodes' trust store");
        }
        if (!given.chain().equals(wanted.chain())) {
            return replaceCertificate();
        }
        String leaf = Pem.fingerprint(given.leaf());
        if (!wanted.authorities().containsAll(given.authorities())) {
            return waitFor(node -> node.own().equals(leaf), "present the new certificate")
                    .orElse(new Step.Deploy(wanted, "The nodes no longer trust a former CA"));
        }
        // The Secret is now up to date. Wait for the reachable data nodes to load it. This is the last step, so there
        // is no need to wait for nodes that are down.
        Set<String> authorities = fingerprints(given.authorities());
        return new Rollover(given, wanted, answering(), now)
                .waitFor(
                        node -> node.own().equals(leaf) && node.trusted().containsAll(authorities),
                        "read the new files")
                .orElse(new Step.Done());
    }

    private Step replaceCertificate() {
        // If the old certificate has expired, keep it in the trust store. Data nodes still present it until their
        // kubelet delivers the new one.
        Stream<X509Certificate> ended = given.isValid(now) ? Stream.empty() : Stream.of(given.leaf());
        Step give = new Step.Deploy(
                wanted.trusting(
                        Stream.concat(given.authorities().stream(), ended).toList()),
                "Deploying a new certificate that expires at " + wanted.notAfter());
        List<X509Certificate> anchor = wanted.anchor(now).stream().toList();
        boolean isOfTheSameAuthority = given.trusting(anchor).isValid(now);
        if (isOfTheSameAuthority || given.notAfter().isBefore(now.plus(EXPIRY_MARGIN))) {
            return give;
        }
        Set<String> needed = fingerprints(anchor);
        return waitFor(node -> node.trusted().containsAll(needed), "trust the new CA")
                .orElse(give);
    }

    private Optional<Step> waitFor(Predicate<NodeStatus.Certificates> isDone, String what) {
        String late = nodes.entrySet().stream()
                .filter(node -> node.getValue().filter(isDone).isEmpty())
                .map(Map.Entry::getKey)
                .sorted()
                .collect(Collectors.joining(", "));
        return late.isEmpty() ? Optional.empty() : Optional.of(new Step.Wait("Waiting for " + late + " to " + what));
    }

    private Map<String, Optional<NodeStatus.Certificates>> answering() {
        Map<String, Optional<NodeStatus.Certificates>> answering = new HashMap<>(nodes);
        answering.values().removeIf(Optional::isEmpty);
        return answering;
    }

    private static Set<String> fingerprints(List<X509Certificate> certificates) {
        return certificates.stream().map(Pem::fingerprint).collect(Collectors.toSet());
    }
}
