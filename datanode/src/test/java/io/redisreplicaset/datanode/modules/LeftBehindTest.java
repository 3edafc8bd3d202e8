package io.redisreplicaset.datanode.modules;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.resp.Request;
import org.junit.jupiter.api.Test;

final class LeftBehindTest {
    private final LeftBehind state = new LeftBehind();

    private void apply(SearchCommand command, String... arguments) {
        command.apply(Request.of(arguments), 0, state, _ -> {});
    }

    @Test
    void dropping_an_index_by_its_alias_drops_its_aliases_and_synonyms_too() {
        apply(SearchCommand.CREATE, "", "a");
        apply(SearchCommand.CREATE, "", "b");
        apply(SearchCommand.SET_ALIAS, "", "moved", "a");
        apply(SearchCommand.SET_ALIAS, "", "moved", "b");
        apply(SearchCommand.SET_ALIAS, "", "current", "a");
        apply(SearchCommand.UPDATE_SYNONYMS, "", "current");
        assertThat(state.describe()).contains("synonyms of search index 'a'");

        apply(SearchCommand.DROP_INDEX, "", "current");

        assertThat(state.describe()).containsExactly("search index 'b'", "alias 'moved' of search index 'b'");
    }

    @Test
    void the_coordinator_of_valkey_search_drops_an_index_with_an_entry_that_has_no_content() {
        apply(SearchCommand.INTERNAL_UPDATE, "", "{2}items", "\b\1\"\2ab", "");
        assertThat(state.describe()).containsExactly("search index 'items' of database 2");

        apply(SearchCommand.INTERNAL_UPDATE, "", "{2}items", "\b\2", "");
        assertThat(state.isEmpty()).isTrue();
    }

    @Test
    void names_are_short_printable_and_distinct() {
        String start = "café\r\n\33[0m'\u202e" + "x".repeat(200);
        apply(SearchCommand.CREATE, "", start + "1");
        apply(SearchCommand.CREATE, "", start + "2");

        assertThat(state.describe()).hasSize(2).allMatch(line -> line.matches("search index '[^'\\p{C}]{73}'"));
        assertThat(LeftBehind.parse(state.text()).describe()).isEqualTo(state.describe());
    }

    @Test
    void a_long_list_is_bounded_and_never_looks_complete() {
        for (int i = 0; i < LeftBehind.MAX_ENTRIES; i++) {
            state.add(ModuleState.index(ModuleState.nameOf(("i" + i).getBytes(UTF_8)), 0));
        }
        assertThat(state.describe()).hasSize(LeftBehind.MAX_DESCRIBED + 1).endsWith("900 more");

        apply(SearchCommand.CREATE, "", "one too many");
        state.remove(_ -> true);

        assertThat(LeftBehind.parse(state.text()).describe()).containsExactly("more that are not listed");
    }
}
