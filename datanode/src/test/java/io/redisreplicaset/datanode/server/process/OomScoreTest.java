package io.redisreplicaset.datanode.server.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.redisreplicaset.datanode.config.ConfigException;
import io.redisreplicaset.datanode.config.Directive;
import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.config.Settings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class OomScoreTest {
    @TempDir
    Path directory = Path.of("");

    private final Settings settings = new Settings();
    private boolean isReplica;

    private OomScore score(String present) throws IOException {
        Files.writeString(directory.resolve("score"), present);
        return new OomScore(settings, (level, line) -> {}, () -> isReplica, directory.resolve("score"));
    }

    private void set(Directive<?> directive, String value) throws ConfigException {
        settings.apply(settings.check(directive, List.of(value)));
    }

    private String written() throws IOException {
        return Files.readString(directory.resolve("score")).trim();
    }

    @Test
    void oom_score_adj_applies_relative_or_absolute_values_and_restores_the_original()
            throws IOException, ConfigException {
        OomScore score = score("22");
        set(Directives.OOM_SCORE_ADJ_VALUES, "9 20 30");
        score.applySettings();
        assertThat(written()).isEqualTo("22");

        set(Directives.OOM_SCORE_ADJ, "relative");
        score.applySettings();
        assertThat(written()).isEqualTo("31");
        set(Directives.OOM_SCORE_ADJ, "absolute");
        score.applySettings();
        assertThat(written()).isEqualTo("9");

        set(Directives.OOM_SCORE_ADJ, "no");
        score.applySettings();
        assertThat(written()).isEqualTo("22");
    }

    @Test
    void the_score_changes_when_the_node_becomes_a_replica() throws IOException, ConfigException {
        OomScore score = score("0");
        set(Directives.OOM_SCORE_ADJ, "yes");
        score.applySettings();
        isReplica = true;
        score.tick(0);

        assertThat(written()).isEqualTo("200");
    }

    @Test
    void reports_a_failure_to_set_the_score() throws IOException, ConfigException {
        OomScore score = score("nonsense");
        set(Directives.OOM_SCORE_ADJ, "yes");

        assertThatThrownBy(score::applySettings).hasMessage("Failed to set current oom_score_adj. Check server logs.");
    }
}
