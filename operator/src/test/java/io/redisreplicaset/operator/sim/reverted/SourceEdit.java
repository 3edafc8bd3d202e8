package io.redisreplicaset.operator.sim.reverted;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;

/// Replaces one passage of a production source file.
///
/// @param type the class, relative to `io.redisreplicaset`
record SourceEdit(String type, String passage, String replacement) {
    Path file() {
        String module = type.substring(0, type.indexOf('.'));
        return Path.of("..", module, "src/main/java/io/redisreplicaset", type.replace('.', '/') + ".java");
    }

    String applyTo(String source) {
        assertThat(source)
                .withFailMessage("expected \"%s\" once in %s; adapt RevertedFix to the new source", passage, type)
                .containsOnlyOnce(passage);
        return source.replace(passage, replacement);
    }
}
