package io.redisreplicaset.operator.verify;

import io.redisreplicaset.operator.api.OriginKind;
import io.redisreplicaset.operator.api.OriginStatus;
import io.redisreplicaset.operator.api.RedisReplicaSetStatus;
import io.redisreplicaset.operator.api.VerificationResult;
import io.redisreplicaset.operator.api.VerificationStatus;
import io.redisreplicaset.operator.api.VerifiedNodeStatus;
import io.redisreplicaset.operator.api.VoterStatus;
import io.redisreplicaset.operator.verify.NodeDigest.Computed;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Compares the digests of one verification, and decides which members are mismatched.
///
/// The *reference* is the data of a member that is not [suspect][#isSuspect], if there is one. Among those it is the
/// data of a majority of the compared members, or else the master's, which clients have seen. A member that differs
/// from the reference is mismatched, and stays so until it matches one that is not suspect, or all members are equal.
public final class Comparison {
    private final Measurement.Taken taken;
    private final List<VoterStatus> known;
    private final Computed ofMaster;

    /// Each member computes its own expiry times from the relative TTLs of a source older than Redis 7.0.
    private final boolean mayHaveOwnExpiries;

    private final SortedMap<String, Computed> compared = new TreeMap<>();

    /// Why each of the other members was not compared.
    private final SortedMap<String, String> problems = new TreeMap<>();

    private record Finding(
            VerificationResult result, String message, List<VerifiedNodeStatus> nodes, List<VoterStatus> mismatched) {}

    private Comparison(Measurement.Taken taken, List<VoterStatus> known, boolean mayHaveOwnExpiries) {
        if (!(taken.digests().get(taken.master()) instanceof Computed master)) {
            throw new IllegalStateException("a measurement without the digest of the master " + taken.master());
        }
        this.taken = taken;
        this.known = known;
        this.ofMaster = master;
        this.mayHaveOwnExpiries = mayHaveOwnExpiries;
        taken.digests().forEach((name, digest) -> {
            switch (digest) {
                case Computed computed when computed.format() == master.format() -> compared.put(name, computed);
                case Computed _ -> problems.put(name, "its release computes another digest than the master's");
                case NodeDigest.Missing missing -> problems.put(name, missing.why());
            }
        });
    }

    /// Returns the record that follows the one in `stored`.
    ///
    /// @param request the [VerifyRequest] that was answered; empty for a scheduled verification
    public static VerificationStatus record(
            RedisReplicaSetStatus stored, Optional<String> request, Measurement measurement, Instant now) {
        VerificationStatus last = stored.verification();
        List<VoterStatus> known = last == null ? List.of() : last.mismatched();
        Finding found = switch (measurement) {
            case Measurement.Taken taken -> new Comparison(taken, known, mayHaveImported(stored)).finding();
            case Measurement.Failed failed ->
                new Finding(VerificationResult.INCONCLUSIVE, "Nothing was compared: " + failed.why(), List.of(), known);
        };
        Instant lastEqualAt = last == null ? null : last.lastEqualAt();
        return new VerificationStatus(
                request.orElse(last == null ? null : last.request()),
                found.result(),
                found.message(),
                now,
                found.result() == VerificationResult.EQUAL ? now : lastEqualAt,
                found.nodes(),
                found.mismatched());
    }

    /// Neither release 0.4.0 nor a set that was re-created on its volumes has a record of an import. So only an
    /// earlier verification with equal expiry times rules one out.
    private static boolean mayHaveImported(RedisReplicaSetStatus stored) {
        VerificationStatus last = stored.verification();
        if (last == null || last.lastEqualAt() == null) {
            return true;
        }
        OriginStatus origin = stored.origin();
        OriginKind kind = origin == null ? null : origin.kind();
        return stored.source() != null || kind == OriginKind.IMPORT || kind == OriginKind.CUT_OVER;
    }

    private Finding finding() {
        String reference = reference();
        List<String> agreeing = names(digest -> data(digest).equals(reference));
        List<String> differing = names(digest -> !data(digest).equals(reference));
        List<String> otherExpiries = names(digest -> !digest.expiries().equals(ofMaster.expiries()));
        String at = " at offset " + taken.offset();
        List<String> sentences = new ArrayList<>();
        VerificationResult result = VerificationResult.INCONCLUSIVE;
        if (!differing.isEmpty()) {
            result = VerificationResult.MISMATCH;
            sentences.add("The data of " + String.join(", ", differing) + " differs from that of "
                    + String.join(", ", agreeing) + at);
            if (names(digest -> !digest.data().equals(ofMaster.data())).isEmpty()) {
                sentences.add("Only expiry times differ");
            }
            if (differing.stream().map(this::data).anyMatch(this::isMajority)) {
                sentences.add("The majority does not count, because it has the data of a mismatched data node");
            } else if (!isMajority(reference)) {
                sentences.add("No majority agrees, so either side may be wrong");
            }
        } else if (!otherExpiries.isEmpty()) {
            sentences.add("Keys and values are equal" + at + ", but expiry times on " + String.join(", ", otherExpiries)
                    + " differ from the master's. That is expected only after an import from a Redis older than 7.0."
                    + " Otherwise replace those replicas");
        } else if (compared.size() > 1) {
            result = problems.isEmpty() ? VerificationResult.EQUAL : result;
            sentences.add(String.join(", ", agreeing) + " had the same " + ofMaster.keys() + " keys" + at);
        }
        problems.forEach((name, why) -> sentences.add(name + " was not compared: " + why));
        return new Finding(result, String.join(". ", sentences), nodes(), mismatched(agreeing, differing));
    }

    private String reference() {
        Comparator<String> trustedFirst = Comparator.comparing(this::isSuspect)
                .thenComparing(name -> !isMajority(data(name)))
                .thenComparing(name -> !name.equals(taken.master()));
        return data(compared.keySet().stream().min(trustedFirst).orElseThrow());
    }

    private boolean isMajority(String data) {
        return 2 * names(digest -> data(digest).equals(data)).size() > compared.size();
    }

    private List<VoterStatus> mismatched(List<String> agreeing, List<String> differing) {
        boolean isConfirmed =
                agreeing.size() == taken.digests().size() || agreeing.stream().anyMatch(name -> !isSuspect(name));
        Stream<VoterStatus> standing = known.stream()
                .filter(node -> !differing.contains(node.name()))
                .filter(node -> !(isConfirmed && agreeing.contains(node.name())));
        return Stream.concat(standing, differing.stream().map(this::disk))
                .sorted(Comparator.comparing(VoterStatus::name))
                .toList();
    }

    /// Whether the member is known to be mismatched, or may have copied a mismatched master in a full sync.
    private boolean isSuspect(String name) {
        return isKnownMismatched(name)
                || (isKnownMismatched(taken.master()) && data(name).equals(data(ofMaster)));
    }

    private boolean isKnownMismatched(String name) {
        return known.contains(disk(name));
    }

    private VoterStatus disk(String name) {
        return new VoterStatus(Objects.requireNonNull(compared.get(name)).nodeId(), name);
    }

    private String data(String name) {
        return data(Objects.requireNonNull(compared.get(name)));
    }

    /// All that must be equal on every member.
    private String data(Computed digest) {
        return mayHaveOwnExpiries ? digest.data() : digest.data() + " " + digest.expiries();
    }

    private List<String> names(Predicate<Computed> matches) {
        return compared.entrySet().stream()
                .filter(member -> matches.test(member.getValue()))
                .map(Map.Entry::getKey)
                .toList();
    }

    private List<VerifiedNodeStatus> nodes() {
        return taken.digests().keySet().stream()
                .sorted()
                .map(name -> {
                    Computed digest = compared.get(name);
                    return digest == null
                            ? new VerifiedNodeStatus(name, null, null, problems.get(name))
                            : new VerifiedNodeStatus(name, digest.keys(), digest.data(), null);
                })
                .toList();
    }
}
