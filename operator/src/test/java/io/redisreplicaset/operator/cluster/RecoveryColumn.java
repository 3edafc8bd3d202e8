package io.redisreplicaset.operator.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.CommittedFile;
import io.redisreplicaset.operator.cluster.RecoveryCell.Setup;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;

/// Takes one set through cells of the same [Setup], and prints a line for each. After a failure it continues with a new
/// set, so that one cell cannot fail the next.
final class RecoveryColumn {
    private static final Path EVIDENCE = CommittedFile.repository().resolve("operator/target/recovery-matrix");

    private final KubernetesCluster cluster;
    private final Setup setup;
    private int failures;

    RecoveryColumn(KubernetesCluster cluster, Setup setup) {
        this.cluster = cluster;
        this.setup = setup;
    }

    RecoveryOutcome check(RecoveryCell cell) throws IOException, InterruptedException {
        UserSet set = set().apply(setup.spec());
        try {
            RecoveryOutcome observed = new RecoveryTrial(cluster, set, cell).run();
            assertThat(cell.outcomes())
                    .withFailMessage("expected %s, got [%s]", cell.outcomes(), observed)
                    .anyMatch(documented -> documented.allows(observed));
            report(cell, "matches: " + observed);
            return observed;
        } catch (AssertionError | RuntimeException failure) {
            Path file = EVIDENCE.resolve(RecoveryCell.slug(cell.name()) + ".txt");
            report(cell, "FAILED: " + failure.toString().replaceAll("\\s+", " ") + "; see " + file);
            try {
                Files.createDirectories(EVIDENCE);
                Files.writeString(file, evidence(set));
            } finally {
                deleteSet();
                failures++;
            }
            throw failure;
        }
    }

    void deleteSet() {
        set().resource().delete();
    }

    private UserSet set() {
        return cluster.set(RecoveryCell.slug(setup.name()) + failures);
    }

    private static void report(RecoveryCell cell, String result) {
        System.out.printf("cell  %-58s %s%n", cell.name(), result);
    }

    private String evidence(UserSet set) throws IOException, InterruptedException {
        return String.join(
                "\n\n",
                cluster.kubectl("describe", "rrs", set.name()),
                cluster.operator()
                        .log()
                        .lines()
                        .filter(line -> line.contains(set.name()))
                        .collect(Collectors.joining("\n")),
                cluster.kubectl(
                        "logs",
                        "--selector=redisreplicaset.io/set=" + set.name(),
                        "--prefix",
                        "--tail=100",
                        "--ignore-errors"));
    }
}
