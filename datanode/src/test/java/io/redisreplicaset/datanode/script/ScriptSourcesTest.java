package io.redisreplicaset.datanode.script;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.script.ScriptSources.Source;
import org.junit.jupiter.api.Test;

final class ScriptSourcesTest {
    /// The number of maximum-size scripts that fit.
    private static final int FITTING = ScriptSources.MAX_BYTES / ScriptSources.MAX_SCRIPT_BYTES - 1;

    private final ScriptSources sources = new ScriptSources();

    private static Source largest(boolean isLoaded) {
        return new Source(new byte[ScriptSources.MAX_SCRIPT_BYTES], isLoaded);
    }

    @Test
    void scripts_from_eval_are_evicted_before_older_loaded_ones() {
        sources.add("loaded", largest(true));
        for (int i = 0; i < FITTING; i++) {
            sources.add("eval" + i, largest(false));
        }

        assertThat(sources.all()).hasSize(FITTING);
        assertThat(sources.find("loaded")).isNotNull();
        assertThat(sources.find("eval0")).isNull();
    }

    @Test
    void a_loaded_script_is_evicted_only_by_another_script_load() {
        for (int i = 0; i < FITTING; i++) {
            sources.add("loaded" + i, largest(true));
        }

        assertThat(sources.accepts("new", largest(false))).isFalse();
        sources.add("new", largest(true));
        assertThat(sources.find("new")).isNotNull();
        assertThat(sources.find("loaded0")).isNull();
        assertThat(sources.find("loaded1")).isNotNull();
    }

    @Test
    void a_script_stored_by_eval_is_stored_again_by_script_load_but_not_by_another_eval() {
        sources.add("a", largest(false));
        assertThat(sources.accepts("a", largest(false))).isFalse();

        sources.add("a", largest(true));
        assertThat(sources.all()).singleElement().matches(Source::isLoaded);
        assertThat(sources.accepts("a", largest(true))).isFalse();
    }

    @Test
    void a_script_above_the_limit_is_not_kept() {
        sources.add("a", new Source(new byte[ScriptSources.MAX_SCRIPT_BYTES + 1], true));

        assertThat(sources.all()).isEmpty();
    }
}
