package io.redisreplicaset.datanode.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.heap.HeapSize;
import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

final class JvmOptionsTest {
    /// Leaves out only the `MemLimit` commands with a wildcard.
    private static final Pattern ONE_METHOD =
            Pattern.compile("-XX:CompileCommand=(?:dontinline|MemLimit(?!.*\\*)),([^,\\n]*)");

    static List<String> methodPatterns() throws IOException {
        return ONE_METHOD
                .matcher(Files.readString(Path.of("src/main/dist/lib/jvm.options")))
                .results()
                .map(match -> match.group(1))
                .toList();
    }

    /// The JVM silently ignores a pattern that matches nothing, for example after a rename.
    @ParameterizedTest
    @MethodSource("methodPatterns")
    void each_compile_command_names_an_existing_method(String pattern) throws ClassNotFoundException {
        String[] classAndMethod = pattern.split("::", -1);
        Class<?> type = Class.forName(classAndMethod[0], false, getClass().getClassLoader());

        assertThat(type.getDeclaredMethods()).extracting(Method::getName).contains(classAndMethod[1]);
    }

    @Test
    void the_maximum_heap_is_the_one_that_means_no_cap() throws IOException {
        assertThat(Files.readAllLines(Path.of("src/main/dist/lib/jvm.options")))
                .contains("-Xmx" + (HeapSize.ADDRESS_SPACE_BYTES >> 30) + "g");
    }
}
