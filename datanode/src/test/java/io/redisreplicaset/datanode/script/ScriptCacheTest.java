package io.redisreplicaset.datanode.script;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

final class ScriptCacheTest {
    private final ScriptUnderTest engine = new ScriptUnderTest();
    private final ScriptCache cache = new ScriptCache(20_000, () -> {});

    private Script script(int number) {
        return engine.engine.read(("return " + number).getBytes(StandardCharsets.US_ASCII));
    }

    @Test
    void scripts_that_were_only_run_go_first_and_the_oldest_before_the_others() {
        Script loaded = script(0);
        Script used = script(1);
        Script unused = script(2);
        cache.add(loaded, true);
        cache.add(used, false);
        cache.add(unused, false);
        for (int i = 3; i < 30; i++) {
            cache.find(used.digest());
            cache.add(script(i), false);
        }

        assertThat(cache.bytes()).isLessThanOrEqualTo(20_000);
        assertThat(cache.find(loaded.digest())).isNotNull();
        assertThat(cache.find(used.digest())).isNotNull();
        assertThat(cache.find(unused.digest())).isNull();
    }

    @Test
    void loaded_scripts_have_an_end_too() {
        for (int i = 0; i < 100; i++) {
            cache.add(script(i), true);
        }

        assertThat(cache.bytes()).isLessThanOrEqualTo(20_000);
        assertThat(cache.find(script(99).digest())).isNotNull();
    }

    @Test
    void a_script_that_is_loaded_after_it_was_run_stays() {
        cache.add(script(0), false);
        cache.add(script(0), true);
        long bytes = cache.bytes();
        for (int i = 1; i < 100; i++) {
            cache.add(script(i), false);
        }

        assertThat(bytes).isLessThan(2_000);
        assertThat(cache.find(script(0).digest())).isNotNull();
    }
}
