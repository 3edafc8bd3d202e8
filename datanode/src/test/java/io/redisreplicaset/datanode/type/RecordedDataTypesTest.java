package io.redisreplicaset.datanode.type;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.engine.aof.AofNode;
import io.redisreplicaset.datanode.persistence.digest.DigestWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Loads the JSON and Bloom keys that `format-5/README.md` describes.
final class RecordedDataTypesTest {
    private static final Path RECORDINGS = Path.of("src/test/resources/format-5");

    /// Backups and archives record this kind of digest, so it must stay the same for the same data.
    private static final String DIGEST = "1,7,41b1cf14e3a210ad2d103da1f167698b,8c3c006fdb2c2833f34c6410b1dca736";

    @ParameterizedTest
    @ValueSource(strings = {"rdb", "aof-preamble", "aof-commands"})
    void recorded_files_load_with_the_recorded_values(String form, @TempDir Path directory) throws IOException {
        copy(RECORDINGS.resolve(form), directory.resolve(form));

        AofNode node = AofNode.standalone(directory.resolve(form), "appendonly " + (form.equals("rdb") ? "no" : "yes"));

        assertThat(node.ask("JSON.GET doc $.*[*]")).as(node.log()).isEqualTo("\"[1,\\\"b\\\",\\\"c\\\",[],1]\"");
        assertThat(node.ask("JSON.GET doc $['n','f','big']")).isEqualTo("\"[-6.5,1e300,18446744073709551615]\"");
        assertThat(node.ask("JSON.STRLEN large $.text")).isEqualTo("[:34000]");
        assertThat(node.ask("PEXPIRETIME scalar")).isEqualTo(":4102444800000");
        assertThat(node.ask("BF.MEXISTS grown item:0 item:39 z absent")).isEqualTo("[:1, :1, :1, :0]");
        assertThat(node.node.digest()).isEqualTo("e69381f9d7c268dd59a3975758208fc1f432acf7");
        DigestWriter digest = new DigestWriter();
        digest.addAll(node.node.core.dataset().keyspace().reader());
        assertThat(digest.digest().text()).isEqualTo(DIGEST);
        node.end();
    }

    private static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> paths = Files.walk(from)) {
            for (Path path : paths.toList()) {
                Files.copy(path, to.resolve(from.relativize(path)));
            }
        }
    }
}
