package io.redisreplicaset.datanode.script;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.redisreplicaset.datanode.script.lua.Call;
import io.redisreplicaset.datanode.script.lua.LuaString;
import io.redisreplicaset.datanode.script.lua.NativeFunction;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

final class FunctionLibrariesTest {
    private final FunctionLibraries libraries = new FunctionLibraries();

    private static FunctionLibrary library(String name, long bytes, String... functions) {
        List<LibraryFunction> all = Arrays.stream(functions)
                .map(each -> new LibraryFunction(each, null, Set.of(), new NativeFunction(_ -> Call.nothing())))
                .toList();
        return new FunctionLibrary(name, LuaString.EMPTY, all, bytes);
    }

    private String summary() {
        return libraries.all().stream()
                        .map(each -> each.name()
                                + each.functions().stream()
                                        .map(LibraryFunction::name)
                                        .toList())
                        .collect(Collectors.joining(" "))
                + " " + libraries.functionCount() + " " + libraries.heapBytes();
    }

    @Test
    void libraries_replaced_together_can_swap_function_names() {
        libraries.add(List.of(library("a", 100, "f"), library("b", 100, "g")), false);

        libraries.add(List.of(library("a", 200, "G"), library("b", 100, "F")), true);

        assertThat(summary()).isEqualTo("a[G] b[F] 2 300");
        assertThat(libraries.function("f")).isNotNull();
    }

    @Test
    void a_rejected_load_leaves_the_libraries_unchanged() {
        libraries.add(List.of(library("a", 100, "f"), library("b", 100, "g")), false);
        String before = summary();

        assertThatThrownBy(() -> libraries.add(List.of(library("c", 1, "h"), library("a", 1, "i")), false))
                .hasMessage("ERR Library a already exists");
        assertThatThrownBy(() -> libraries.add(List.of(library("a", 1, "h"), library("c", 1, "G")), true))
                .hasMessage("ERR Function G already exists");

        assertThat(summary()).isEqualTo(before);
    }

    @Test
    void removing_a_library_frees_its_budget() {
        libraries.add(List.of(library("a", 1000, "f")), false);

        assertThat(libraries.remove("A")).isFalse();
        assertThat(libraries.remove("a")).isTrue();
        libraries.add(List.of(library("b", 1000, "F")), false);

        assertThat(summary()).isEqualTo("b[F] 1 1000");
        libraries.clear();
        assertThat(summary()).isEqualTo(" 0 0");
        assertThat(libraries.function("f")).isNull();
    }
}
