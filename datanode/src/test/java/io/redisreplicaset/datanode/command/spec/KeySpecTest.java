package io.redisreplicaset.datanode.command.spec;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.resp.Request;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class KeySpecTest {
    private static List<String> keys(KeySpec spec, String line) {
        Request request = Request.of(line.split(" "));
        List<String> keys = new ArrayList<>();
        spec.find(request, index -> keys.add(request.text(index)));
        return keys;
    }

    @Test
    void a_key_range_supports_a_negative_last_key_and_a_step() {
        assertThat(keys(new KeySpec.Range(1, -1, 1, KeyUse.READS), "DEL a b c")).containsExactly("a", "b", "c");
        assertThat(keys(new KeySpec.Range(1, -2, 1, KeyUse.READS), "BLPOP a b 0"))
                .containsExactly("a", "b");
        assertThat(keys(new KeySpec.Range(1, -1, 2, KeyUse.READS), "MSET a 1 b 2"))
                .containsExactly("a", "b");
        assertThat(keys(new KeySpec.Range(1, 2, 1, KeyUse.READS), "RENAME a")).containsExactly("a");
    }

    @Test
    void an_invalid_numkeys_yields_no_keys() {
        KeySpec spec = new KeySpec.Counted(1, KeyUse.READS);

        assertThat(keys(spec, "ZUNION 2 a b WITHSCORES")).containsExactly("a", "b");
        assertThat(keys(spec, "ZUNION 3 a b")).isEmpty();
        assertThat(keys(spec, "ZUNION 9223372036854775807 a b")).isEmpty();
        assertThat(keys(spec, "ZUNION -1 a b")).isEmpty();
        assertThat(keys(spec, "ZUNION many a b")).isEmpty();
        assertThat(keys(spec, "ZUNION")).isEmpty();
    }

    @Test
    void xread_keys_are_the_first_half_of_the_arguments_after_streams() {
        KeySpec spec = new KeySpec.HalfAfterOption("streams", 1, Map.of("count", 1, "group", 2), KeyUse.READS);

        assertThat(keys(spec, "XREAD COUNT 2 STREAMS a b 0 0")).containsExactly("a", "b");
        assertThat(keys(spec, "XREADGROUP GROUP g streams STREAMS a >")).containsExactly("a");
        assertThat(keys(spec, "XREAD COUNT 2")).isEmpty();
    }

    @Test
    void an_option_value_is_not_mistaken_for_the_store_keyword() {
        KeySpec spec = new KeySpec.AfterOption("store", 2, Map.of("limit", 2, "by", 1, "get", 1), KeyUse.OVERWRITES);

        assertThat(keys(spec, "SORT k BY store GET # LIMIT 0 1 Store a DESC store b"))
                .containsExactly("b");
        assertThat(keys(spec, "SORT k ALPHA")).isEmpty();
        assertThat(keys(spec, "SORT k STORE")).isEmpty();
    }

    @Test
    void migrate_uses_the_keys_option_only_if_the_key_argument_is_empty() {
        KeySpec spec = new KeySpec.FixedOrAfterOption(
                new KeySpec.Range(3, 3, 1, KeyUse.READS), "keys", 6, Map.of("auth", 1, "auth2", 2));

        assertThat(keys(spec, "MIGRATE host 1 k 0 0 COPY AUTH KEYS")).containsExactly("k");
        assertThat(keys(spec, "MIGRATE host 1  0 0 AUTH2 keys keys KEYS a b")).containsExactly("a", "b");
        assertThat(keys(spec, "MIGRATE host 1 k 0 0 KEYS a b")).isEmpty();
        assertThat(spec.fixed()).isEqualTo(new KeySpec.Range(3, 3, 1, KeyUse.READS));
    }
}
