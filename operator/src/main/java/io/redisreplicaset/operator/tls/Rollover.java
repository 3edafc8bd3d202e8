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
/// A certificate from the same CA needs one step. The rotation waits for unresponsive nodes, which may have older
/// files.
///
/// @param given the credentials in the data nodes' Secret
/// @param nodes the certificates reported by each TLS data node that may be running; empty if it does not respond
public record Rollover(
        Credentials given, Credentials wanted, Map<String, Optional<NodeStatus.Certificates>> nodes, Instant now) {

    /// When the old certificate expires within this time, the new one is deployed even if some node does not trust
    /// its CA yet. Otherwise the expiry would break the links of all nodes.
    static final Duration EXPIRY_MARGIN = Duration.ofHours(1);

    /// The maximum number of trusted CAs during a rotation: those of the user's two TLS Secrets, plus as many old ones.
    private static final int MAX_AUTHORITIES = 4 * Pem.MAX_CERTIFICATES;

    public sealed interface Step {
        /// @param what the Event message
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
        // Finally, wait for the reachable data nodes to load the new certificates. Nodes that are down are ignored,
        // because no later step depends on them.
        Set<String> authorities = fingerprints(given.authorities());
        return new Rollover(given, wanted, answering(), now)
                .waitFor(
                        node -> node.own().equals(leaf) && node.trusted().containsAll(authorities),
                        "read the new files")
                .orElse(new Step.Done());
    }

    private Step replaceCertificate() {
        // Keep trusting an expired leaf directly: data nodes present it until their kubelet delivers the new one.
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
