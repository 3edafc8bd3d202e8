package io.redisreplicaset.operator.tls;

import io.redisreplicaset.operator.topology.NodeStatus;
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

/// The next change of the nodes' files, such that any two nodes trust each other at every moment.
///
/// ```
/// trust the new CA too ──► all nodes do ──► the new certificate ──► all nodes show it ──► trust only the wanted CAs
/// ```
/// A certificate of the same CA is one step. A node that does not answer is waited for: it may run with older files.
///
/// @param given what the nodes' Secret holds
/// @param nodes those that have TLS and may run, each with what it says; empty where it does not answer
public record Rollover(
        Credentials given, Credentials wanted, Map<String, Optional<NodeStatus.Certificates>> nodes, Instant now) {

    /// This close to the end of the old certificate, waiting for one node would cost the links of all.
    static final Duration LAST_CALL = Duration.ofHours(1);

    /// The CAs of two Secrets, and as many that are on their way out.
    private static final int MOST_AUTHORITIES = 4 * Pem.MOST_CERTIFICATES;

    public sealed interface Step {
        /// @param what a sentence for the Event
        record Give(Credentials next, String what) implements Step {}

        record Wait(String why) implements Step {}

        record Done() implements Step {}
    }

    public Step next() {
        if (!given.authorities().containsAll(wanted.authorities())) {
            List<X509Certificate> both = Stream.of(
                            wanted.authorities().stream(), given.anchor(now).stream(), given.authorities().stream())
                    .flatMap(each -> each)
                    .distinct()
                    .limit(MOST_AUTHORITIES)
                    .toList();
            return new Step.Give(given.trusting(both), "The nodes are given a new CA to trust");
        }
        if (!given.chain().equals(wanted.chain())) {
            return replaceCertificate();
        }
        String leaf = Pem.fingerprint(given.leaf());
        if (!wanted.authorities().containsAll(given.authorities())) {
            return waitFor(node -> node.own().equals(leaf), "show the new certificate")
                    .orElse(new Step.Give(wanted, "The nodes no longer trust a former CA"));
        }
        // Nothing more depends on it, so one that is down is no concern here.
        Set<String> authorities = fingerprints(given.authorities());
        return new Rollover(given, wanted, answering(), now)
                .waitFor(
                        node -> node.own().equals(leaf) && node.trusted().containsAll(authorities),
                        "read the new files")
                .orElse(new Step.Done());
    }

    private Step replaceCertificate() {
        // One that has ended is taken only as itself, and nodes show it until their kubelet has brought the new one.
        Stream<X509Certificate> ended = given.isValid(now) ? Stream.empty() : Stream.of(given.leaf());
        Step give = new Step.Give(
                wanted.trusting(
                        Stream.concat(given.authorities().stream(), ended).toList()),
                "The nodes are given a certificate that ends at " + wanted.notAfter());
        List<X509Certificate> anchor = wanted.anchor(now).stream().toList();
        boolean isOfTheSameAuthority = given.trusting(anchor).isValid(now);
        if (isOfTheSameAuthority || given.notAfter().isBefore(now.plus(LAST_CALL))) {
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
