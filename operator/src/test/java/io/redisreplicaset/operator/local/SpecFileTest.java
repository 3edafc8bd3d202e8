package io.redisreplicaset.operator.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.local.SpecFile.Reading;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class SpecFileTest {
    @TempDir
    private Path directory = Path.of("");

    private final List<String> notices = new ArrayList<>();

    @Test
    void the_first_reading_is_the_set_with_its_defaults() throws LocalRunException, IOException {
        save(spec(3, ""));

        RedisReplicaSet set = (RedisReplicaSet) file().first();

        assertThat(set.getMetadata().getName()).isEqualTo("cache");
        assertThat(set.getSpec().replicas()).isEqualTo(3);
        assertThat(set.getSpec().failover().detectionTimeoutMillis()).isEqualTo(2000);
        assertThat(set.getMetadata().getGeneration()).isEqualTo(1);
    }

    @Test
    void a_missing_file_is_reported() {
        assertThat(problem()).hasMessage("there is no file " + path());
    }

    @Test
    void a_directory_is_rejected() throws IOException {
        Files.createDirectory(path());

        assertThat(problem()).hasMessageStartingWith(path() + " cannot be read: ");
    }

    @Test
    void a_binary_file_is_reported() throws IOException {
        Files.write(path(), new byte[] {(byte) 0xff, (byte) 0xfe, 0});

        assertThat(problem()).hasMessage(path() + " cannot be read: it is not UTF-8 text");
    }

    @Test
    void an_empty_file_is_reported() throws IOException {
        save("");

        assertThat(problem()).hasMessage(path() + ": the file: wanted one RedisReplicaSet, got 0 documents");
    }

    @Test
    void tls_is_refused_by_name() throws IOException {
        save(spec(3, "tls: {}"));

        assertThat(problem()).hasMessageContaining("spec.tls: wanted no value (rrs local does not support Secrets)");
    }

    @Test
    void all_errors_are_reported_in_one_line() throws IOException {
        save(spec(0, "topologie: {}"));

        assertThat(problem().getMessage()).startsWith(path() + ": ").hasLineCount(1);
    }

    @Test
    void invalid_yaml_is_reported_in_one_line() throws IOException {
        save("spec:\n  config: {hz: 10\n");

        assertThat(problem())
                .hasMessage(path()
                        + ": line 3, column 1: wanted YAML, got an error: while parsing a flow mapping from line 2:"
                        + " expected ',' or '}', but got <stream end>");
    }

    @Test
    void an_invalid_annotation_is_reported() throws IOException {
        save("""
                apiVersion: redisreplicaset.io/v1alpha1
                kind: RedisReplicaSet
                metadata:
                  name: cache
                  annotations: {redisreplicaset.io/switchover-to: cash-1, redisreplicaset.io/allow-data-loss: please}
                spec: {replicas: 2}
                """);

        assertThat(problem())
                .hasMessage(path() + ": metadata.annotations[redisreplicaset.io/allow-data-loss]: wanted an epoch, got"
                        + " please; metadata.annotations[redisreplicaset.io/switchover-to]: wanted one of cache-0,"
                        + " cache-1, got cash-1");
    }

    @Test
    void a_file_that_was_not_saved_says_the_same() throws LocalRunException, IOException {
        save(spec(3, ""));
        SpecFile file = file();
        file.first();

        assertThat(file.read()).isEqualTo(new Reading.Same());
        save(spec(3, ""));
        assertThat(file.read()).isEqualTo(new Reading.Same());
        assertThat(file.read()).isEqualTo(new Reading.Same());
    }

    @Test
    void a_change_is_applied_on_the_second_read() throws LocalRunException, IOException {
        save(spec(3, ""));
        SpecFile file = file();
        file.first();

        save(spec(5, ""));

        assertThat(file.read()).isEqualTo(new Reading.Same());
        assertThat(applied(file).getSpec().replicas()).isEqualTo(5);
        assertThat(file.read()).isEqualTo(new Reading.Same());
    }

    @Test
    void a_file_in_the_midst_of_being_written_is_no_fault() throws LocalRunException, IOException {
        save(spec(3, ""));
        SpecFile file = file();
        file.first();

        save("");
        assertThat(file.read()).isEqualTo(new Reading.Same());
        save("apiVersion: redisrep");
        assertThat(file.read()).isEqualTo(new Reading.Same());
        Files.delete(path());
        assertThat(file.read()).isEqualTo(new Reading.Same());
        save(spec(4, ""));
        assertThat(file.read()).isEqualTo(new Reading.Same());

        assertThat(applied(file).getSpec().replicas()).isEqualTo(4);
    }

    @Test
    void every_accepted_save_is_a_generation() throws LocalRunException, IOException {
        save(spec(3, ""));
        SpecFile file = file();
        file.first();
        save(spec(4, ""));
        file.read();
        assertThat(applied(file).getMetadata().getGeneration()).isEqualTo(2);
        save("nonsense");
        file.read();
        file.read();
        save(spec(5, ""));
        file.read();
        assertThat(applied(file).getMetadata().getGeneration()).isEqualTo(3);
    }

    @Test
    void a_save_that_is_not_valid_is_refused_once_with_the_field() throws LocalRunException, IOException {
        save(spec(3, ""));
        SpecFile file = file();
        file.first();

        save(spec(3, "durability: Sometimes"));

        file.read();
        assertThat(refusal(file))
                .isEqualTo(path() + ": spec.durability: wanted one of Async, Quorum, QuorumFsync, got \"Sometimes\"");
        assertThat(file.read()).isEqualTo(new Reading.Same());
    }

    @Test
    void what_must_not_change_is_refused_as_an_api_server_would() throws LocalRunException, IOException {
        save(spec(3, ""));
        SpecFile file = file();
        file.first();

        save(spec(3, "persistence: {enabled: true, size: 1Gi}"));

        file.read();
        assertThat(refusal(file))
                .isEqualTo(path() + ": spec.persistence.enabled: wanted false as it was created, got true");
    }

    @Test
    void another_name_is_another_set_and_is_refused() throws LocalRunException, IOException {
        save(spec(3, ""));
        SpecFile file = file();
        file.first();

        save(spec(3, "").replace("cache", "cash"));

        file.read();
        assertThat(refusal(file))
                .isEqualTo(path() + ": metadata.name: wanted cache (a running set cannot be renamed), got cash");
    }

    @Test
    void a_deleted_file_is_reported_once_and_read_again_when_it_returns() throws LocalRunException, IOException {
        save(spec(3, ""));
        SpecFile file = file();
        file.first();

        Files.delete(path());
        file.read();
        assertThat(refusal(file)).isEqualTo("there is no file " + path());
        assertThat(file.read()).isEqualTo(new Reading.Same());

        save(spec(4, ""));
        file.read();
        assertThat(applied(file).getSpec().replicas()).isEqualTo(4);
    }

    @Test
    void other_objects_are_named_once() throws LocalRunException, IOException {
        String secret = "{apiVersion: v1, kind: Secret, metadata: {name: login}}\n---\n";
        save(secret + spec(3, ""));
        SpecFile file = file();
        file.first();

        save(secret + spec(4, ""));
        file.read();

        assertThat(applied(file).getSpec().replicas()).isEqualTo(4);
        assertThat(notices)
                .containsExactly(path() + ": left out Secret/login (rrs local runs only the RedisReplicaSet)");
    }

    private Path path() {
        return directory.resolve("cache.yaml");
    }

    private SpecFile file() {
        return new SpecFile(path(), notices::add);
    }

    private void save(String text) throws IOException {
        Files.writeString(path(), text);
    }

    private LocalRunException problem() {
        return catchThrowableOfType(LocalRunException.class, () -> file().first());
    }

    private static RedisReplicaSet applied(SpecFile file) {
        return switch (file.read()) {
            case Reading.Applied(HasMetadata set) -> (RedisReplicaSet) set;
            case Reading.Same _, Reading.Refused _ -> throw new AssertionError("it was not applied");
        };
    }

    private static String refusal(SpecFile file) {
        return switch (file.read()) {
            case Reading.Refused(String why) -> why;
            case Reading.Same _, Reading.Applied _ -> throw new AssertionError("it was not refused");
        };
    }

    private static String spec(int replicas, String more) {
        return """
                apiVersion: redisreplicaset.io/v1alpha1
                kind: RedisReplicaSet
                metadata:
                  name: cache
                spec:
                  replicas: %d
                  %s
                """.formatted(replicas, more);
    }
}
