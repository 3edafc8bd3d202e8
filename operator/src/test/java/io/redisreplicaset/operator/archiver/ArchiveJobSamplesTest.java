package io.redisreplicaset.operator.archiver;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.redisreplicaset.operator.CommittedFile;
import io.redisreplicaset.operator.app.RrsMain;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The arguments of the sample Jobs. `InstallIT` gives the manifests to an API server.
final class ArchiveJobSamplesTest {
    private static List<String> arguments(String sample) throws IOException {
        Job job = new KubernetesSerialization()
                .unmarshal(new CommittedFile("config/samples/backup/" + sample + ".yaml").text(), Job.class);
        return job.getSpec().getTemplate().getSpec().getContainers().getFirst().getArgs();
    }

    @Test
    void the_sample_verifies_an_archive_on_a_volume(@TempDir Path directory) throws IOException {
        Path store = RecordedArchives.copyTo(directory).store();
        String[] words = arguments("verify-an-archive").stream()
                .map(word -> word.replace("=/store", "=" + store).replace("shop/carts", RecordedArchives.SET))
                .toArray(String[]::new);

        assertThat(RrsMain.line().execute(words)).isZero();
    }

    @Test
    void the_sample_that_removes_an_archive_has_valid_options_and_does_not_confirm() throws IOException {
        var remove = RrsMain.line()
                .parseArgs(arguments("remove-an-archive").toArray(String[]::new))
                .subcommand()
                .subcommand();

        assertThat(remove.commandSpec().name()).isEqualTo("remove");
        assertThat(remove.hasMatchedOption("--yes")).isFalse();
    }
}
