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
    void the_first_read_returns_the_set_with_defaults_applied() throws LocalRunException, IOException {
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

        assertThat(problem())
                .hasMessage(path() + ": the file: expected one RedisReplicaSet or RedisShardedSet, got 0 documents");
    }

    @Test
    void tls_is_rejected_with_the_field_name() throws IOException {
        save(spec(3, "tls: {}"));

        assertThat(problem()).hasMessageContaining("spec.tls: expected no value (rrs local does not support Secrets)");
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
                        + ": line 3, column 1: expected YAML, got an error: while parsing a flow mapping from line 2:"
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
                .hasMessage(
                        path() + ": metadata.annotations[redisreplicaset.io/allow-data-loss]: expected an epoch, got"
                                + " please; metadata.annotations[redisreplicaset.io/switchover-to]: expected one of"
                                + " cache-0, cache-1, got cash-1");
    }

    @Test
    void unchanged_file_content_is_not_reported_as_a_change() throws LocalRunException, IOException {
        save(spec(3, ""));
        SpecFile file = file();
        file.first();

        assertThat(file.read()).isEqualTo(new Reading.Same());
        save(spec(3, ""));
        assertThat(file.read()).isEqualTo(new Reading.Same());
        assertThat(file.read()).isEqualTo(new Reading.Same());
    }

    @Test
    void an_edit_is_applied_once_two_consecutive_reads_agree() throws LocalRunException, IOException {
        save(spec(3, ""));
        SpecFile file = file();
        file.first();

        save(spec(5, ""));

        assertThat(file.read()).isEqualTo(new Reading.Same());
        assertThat(applied(file).getSpec().replicas()).isEqualTo(5);
        assertThat(file.read()).isEqualTo(new Reading.Same());
    }

    @Test
    void a_partly_written_file_is_not_reported_as_an_error() throws LocalRunException, IOException {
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
    void every_accepted_edit_increments_the_generation() throws LocalRunException, IOException {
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
    void an_invalid_edit_is_rejected_once_with_the_field_name() throws LocalRunException, IOException {
        save(spec(3, ""));
        SpecFile file = file();
        file.first();

        save(spec(3, "durability: Sometimes"));

        file.read();
        assertThat(refusal(file))
                .isEqualTo(path() + ": spec.durability: expected one of Async, Quorum, QuorumFsync, got \"Sometimes\"");
        assertThat(file.read()).isEqualTo(new Reading.Same());
    }

    @Test
    void changing_an_immutable_field_is_rejected() throws LocalRunException, IOException {
        save(spec(3, ""));
        SpecFile file = file();
        file.first();

        save(spec(3, "persistence: {enabled: true, size: 1Gi}"));

        file.read();
        assertThat(refusal(file))
                .isEqualTo(
                        path() + ": spec.persistence.enabled: expected false until rrs local is restarted, got true");
    }

    @Test
    void renaming_a_running_set_is_rejected() throws LocalRunException, IOException {
        save(spec(3, ""));
        SpecFile file = file();
        file.first();

        save(spec(3, "").replace("cache", "cash"));

        file.read();
        assertThat(refusal(file))
                .isEqualTo(path() + ": metadata.name: expected cache (a running set cannot be renamed), got cash");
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
    void ignored_objects_in_the_manifest_are_reported_once() throws LocalRunException, IOException {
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

    @Test
    void a_block_with_nothing_under_it_is_reported_once() throws LocalRunException, IOException {
        save(spec(3, "tls:"));
        SpecFile file = file();
        file.first();

        save(spec(4, "tls:"));
        file.read();

        assertThat(applied(file).getSpec().replicas()).isEqualTo(4);
        assertThat(notices).singleElement().asString().startsWith(path() + ": spec.tls is empty (null)");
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
