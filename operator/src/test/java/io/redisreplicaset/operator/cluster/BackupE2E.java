package io.redisreplicaset.operator.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/// The samples of `config/samples/backup` under a real kubelet and Job controller, with TLS and passwords.
final class BackupE2E {
    @RegisterExtension
    static final KubernetesCluster CLUSTER = KubernetesCluster.withShortLivedNodes();

    private static void apply(String sample) throws IOException, InterruptedException {
        CLUSTER.kubectl("apply", "--filename", "config/samples/backup/" + sample + ".yaml");
    }

    @Test
    void a_backup_to_a_volume_is_restored_into_a_new_set() throws IOException, InterruptedException {
        apply("to-a-volume");
        // The restored set waits until its backup exists.
        apply("restored");
        UserSet original = CLUSTER.set("ledger").awaitRunning(2);
        CLUSTER.plugin("cli", "ledger", "SET", "balance", "42");

        String printed = CLUSTER.plugin("backup", "ledger", "--name", "before-the-upgrade");

        assertThat(printed).contains("Completed: PVC backups: ").doesNotContain("snapshot of " + original.master());
        UserSet copy = CLUSTER.set("ledger-again").awaitRunning(2);
        assertThat(CLUSTER.plugin("cli", "ledger-again", "GET", "balance").strip())
                .isEqualTo("42");
        copy.awaitReasons("RestoreCompleted");
        CLUSTER.kubectl("wait", "--for=condition=Completed", "--timeout=120s", "rrsbackup", "--all");
        CLUSTER.kubectl("wait", "--for=condition=BackedUp", "--timeout=120s", "rrs/ledger");
        await().atMost(UserSet.TIMEOUT)
                .untilAsserted(() -> assertThat(
                                CLUSTER.operator().metric("rrs_operator_set_backup_last_success_timestamp_seconds"))
                        .isPositive());
    }

    @Test
    void the_guide_restores_an_encrypted_backup(@TempDir Path directory) throws IOException, InterruptedException {
        String printed = new Guide("docs/backup-encryption.md", CLUSTER, directory)
                .withPlugin()
                .in(directory)
                .run();

        assertThat(printed).contains("vault-restored is ready").endsWith("4111 1111");
        assertThat(CLUSTER.kubectl("get", "rrsbackup", "first", "--output=jsonpath={.status.recipients}"))
                .contains("age1");
    }
}
