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
    void evicts_least_recently_used_eval_scripts_before_loaded_scripts() {
        Script loaded = script(0);
        Script used = script(1);
        Script unused = script(2);
        cache.add(loaded, true);
        cache.add(used, false);
        cache.add(unused, false);
        for (int i = 3; i < 100; i++) {
            cache.find(used.digest());
            cache.add(script(i), false);
        }

        assertThat(cache.bytes() - cache.loadedBytes()).isLessThanOrEqualTo(20_000);
        assertThat(cache.source(loaded.digest())).isNotNull();
        assertThat(cache.source(used.digest())).isNotNull();
        assertThat(cache.source(unused.digest())).isNull();
    }

    @Test
    void loaded_scripts_lose_only_their_compiled_form() {
        for (int i = 0; i < 100; i++) {
            cache.add(script(i), true);
        }

        assertThat(cache.bytes() - cache.loadedBytes()).isLessThanOrEqualTo(20_000);
        assertThat(cache.find(script(0).digest())).isNull();
        assertThat(cache.size()).isEqualTo(100);
        assertThat(cache.find(script(99).digest())).isNotNull();
    }

    @Test
    void script_load_protects_a_cached_eval_script_from_eviction() {
        cache.add(script(0), false);
        cache.add(script(0), true);
        long bytes = cache.bytes();
        for (int i = 1; i < 100; i++) {
            cache.add(script(i), false);
        }

        assertThat(bytes).isLessThan(2_000);
        assertThat(cache.source(script(0).digest())).isNotNull();
    }
}
