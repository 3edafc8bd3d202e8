package io.redisreplicaset.operator.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.redisreplicaset.operator.CommittedFile;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.api.RedisReplicaSetBackup;
import io.redisreplicaset.operator.api.RedisReplicaSetSpec;
import io.redisreplicaset.operator.api.SourceState;
import io.redisreplicaset.operator.desired.Labels;
import io.redisreplicaset.operator.tls.Credentials;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// `kubectl rrs restore` on a replica set.
final class RestoreCommandIT extends RestoreCommandFixture {
    private static final String PLUGIN =
            new CommittedFile("operator/target/dist/bin/kubectl-rrs").path().toString();

    @Test
    void a_backup_is_restored_as_keys_and_in_place_and_the_way_back_works() throws IOException {
        String digest = startWithBackup("replicas: 1");
        call("FLUSHALL");
        call("SET", "{a}1", "newer");

        assertThat(succeed("--backup=good", "--keys=*", "--dry-run")).contains("Nothing was changed", "replicas: 1");
        assertThat(fail("--backup=good", "--in-place")).contains("Add --yes");
        assertThat(fail("--backup=typo", "--keys=*")).contains("there is no RedisReplicaSetBackup typo");
        assertThat(sets()).containsExactly("cache");

        assertThat(succeed("--backup=good", "--keys=*")).contains("Restored 1508 keys into cache. Kept 1 key");
        assertThat(call("GETSET", "{a}1", "1")).isEqualTo("newer");
        assertThat(call("DEBUG", "DIGEST")).isEqualTo(digest);
        assertThat(call("PEXPIRETIME", "{a}ttl")).isEqualTo("4102444800123");

        call("SET", "later", "write");
        String before = call("DEBUG", "DIGEST");
        UsedApprovals approvals = new UsedApprovals();
        try (var _ = cache.set().inform(approvals)) {
            String printed = succeed("--backup=good", "--in-place", "--yes");
            assertThat(call("DEBUG", "DIGEST")).isEqualTo(digest);

            succeed(wayBack(printed));
        }
        assertThat(call("DEBUG", "DIGEST")).isEqualTo(before);
        assertThat(approvals.states()).doesNotContain(SourceState.HOLDS_DATA).hasSize(2);
        assertCleanedUp();
        cache.assertNoWarnings();
    }

    @Test
    @Tag("long")
    void a_flushall_is_undone_right_away_twice_and_into_a_new_set() throws IOException {
        cache.create("{replicas: 2, services: {type: NodePort, nodePort: 31999}, config: {hz: '20'}, " + ARCHIVE + ", "
                + PATIENT + "}");
        awaitArchiving(cache::status);
        call("SET", "cart:1", "two apples");
        call("FLUSHALL");
        call("SET", "cart:2", "a pear");

        assertThat(succeed("--before-flush", "--keys=*")).contains("before the FLUSHALL at", "Restored 1 key into");
        assertThat(call("DBSIZE")).isEqualTo("2");

        // The status lists only the first flush when the command starts.
        call("FLUSHALL");
        succeed("--before-flush", "--in-place", "--yes");
        assertThat(call("GET", "cart:2")).isEqualTo("a pear");
        assertCleanedUp();

        String first =
                "--before-flush=" + archive(cache.status()).flushes().getFirst().id();
        assertThat(fail("--time=2020-01-01T00:00:00Z")).contains("cannot restore 2020-01-01T00:00:00Z. It covers 20");
        assertThat(succeed(first)).contains("cache-restored is ready", "with 1 key");
        RedisReplicaSetSpec copy = new OperatedSet(cache.client(), cache.namespace(), "cache-restored")
                .set()
                .require()
                .getSpec();
        assertThat(copy.config()).containsEntry("hz", "20");
        assertThat(copy.backup()).isNull();
        assertThat(copy.services().nodePort()).isNull();
        assertThat(succeed(first)).contains("was restored earlier");
        assertThat(fail("--before-flush="
                        + archive(cache.status()).flushes().getLast().id()))
                .contains("Choose another name with --into");
        assertThat(fail(first, "--into=cache")).contains("the set cache exists");
        assertThat(succeed("--latest", "--keys=cart:2", "--replace")).contains("Restored 1 key");

        call("FLUSHDB");
        assertThat(fail("--before-flush", "--keys=*", "--replace")).contains("only one database", "Add --yes");
        assertThat(succeed("--before-flush", "--keys=*", "--replace", "--yes")).contains("Restored 2 keys");
    }

    @Test
    @Tag("long")
    void an_interrupted_restore_in_place_is_finished_with_corrected_data() throws Exception {
        String digest = startWithBackup("replicas: 3, durability: Quorum, persistence: {enabled: true, size: 1Gi}");
        call("SET", "wrong", "1");
        assertThat(kubectl.run("backup", "cache", "--name=wrong").code()).isZero();
        call("SET", "present", "1");
        String present = call("DEBUG", "DIGEST");

        services.resolveNames(false);
        String printed = interruptAt("Approving the replacement", "--backup=wrong", "--in-place", "--yes");
        assertThat(printed)
                .contains("Left behind: cache may be read-only", "Left behind: The temporary set cache-tmp-");
        assertThat(fail("--backup=good", "--keys=*")).contains("is unfinished");
        services.resolveNames(true);
        awaitSource(SourceState.FOLLOWING);
        assertThat(call("EXISTS", "wrong", "present")).isEqualTo("1");

        String finished = succeed("--backup=good", "--in-place", "--yes");
        assertThat(call("DEBUG", "DIGEST")).isEqualTo(digest);
        assertThat(wayBack(finished)).isEqualTo(wayBack(printed));
        assertCleanedUp();

        succeed(wayBack(finished));
        assertThat(call("DEBUG", "DIGEST")).isEqualTo(present);
    }

    @Test
    @Tag("long")
    void a_run_after_the_cut_over_of_an_interrupted_one_keeps_the_writes_since() throws Exception {
        startWithBackup("replicas: 1");
        services.resolveNames(false);
        interruptAt("Approving the replacement", "--backup=good", "--in-place", "--yes");
        services.resolveNames(true);
        awaitSource(SourceState.FOLLOWING);
        assertThat(kubectl.run("cutover", "cache").code()).isZero();
        call("SET", "since", "kept");

        assertThat(succeed("--backup=good", "--in-place", "--yes")).contains("Nothing was restored now");
        assertThat(call("GET", "since")).isEqualTo("kept");
        assertCleanedUp();

        assertThat(answer("yes")).contains("nothing was changed: the answer was not cache");
        assertThat(answer("cache")).contains("cache is restored in place");
        assertThat(call("EXISTS", "since")).isEqualTo("0");
    }

    @Test
    @Tag("long")
    void data_that_the_set_would_evict_is_restored_in_place_only_after_its_limit_is_raised() throws IOException {
        String digest = startWithBackup("replicas: 1, config: {maxmemory-policy: allkeys-lru}");
        call("FLUSHALL");
        assertThat(kubectl.run("backup", "cache", "--name=empty").code()).isZero();
        call("SET", "present", "1");
        assertThat(fail("--backup=empty", "--in-place", "--yes", "--accept-warning"))
                .contains("has no keys", "--allow-empty");
        cache.patch("{config: {maxmemory: 4mb, repl-backlog-size: 1mb}}");

        assertThat(fail("--backup=good", "--in-place", "--yes")).contains("keys were evicted", "--accept-warning");
        assertThat(call("GET", "present")).isEqualTo("1");

        cache.patch("{config: {maxmemory: 64mb}}");
        succeed("--backup=good", "--in-place", "--yes");
        assertThat(call("DEBUG", "DIGEST")).isEqualTo(digest);
        assertCleanedUp();
    }

    @Test
    @Tag("long")
    void a_restart_without_data_is_undone_and_a_point_after_it_needs_acceptance() throws IOException {
        cache.create("{replicas: 1, config: {save: ''}, " + ARCHIVE + ", " + PATIENT + "}");
        awaitArchiving(cache::status);
        assertThat(call("EVAL", FILL, "1", "a")).isEqualTo("OK");
        String digest = call("DEBUG", "DIGEST");
        Instant filled = Instant.now();
        await().atMost(OperatedSet.TIMEOUT)
                .until(() -> archive(cache.status()).end().orElseThrow().isAfter(filled));
        here.kubelet().kill("cache-0");
        await().atMost(OperatedSet.TIMEOUT).until(() -> cache.status().lastDataLoss() != null);
        cache.awaitRunning();
        assertThat(call("DBSIZE")).isEqualTo("0");

        assertThat(fail("--latest", "--in-place", "--yes")).contains("This point is after a loss", "--accept-warning");
        succeed("--before-loss", "--in-place", "--yes");

        assertThat(call("DEBUG", "DIGEST")).isEqualTo(digest);
        assertCleanedUp();
    }

    @Test
    @Tag("long")
    void a_set_that_cannot_reach_the_temporary_set_gets_its_writes_back() throws IOException {
        startWithBackup("replicas: 1");
        call("SET", "present", "1");
        String present = call("DEBUG", "DIGEST");
        services.resolveNames(false);

        assertThat(fail("--backup=good", "--in-place", "--yes", "--timeout=150"))
                .contains("no link to the temporary set for 90 s", "has its own data, and accepts writes")
                .doesNotContain("may be read-only");

        assertThat(call("DEBUG", "DIGEST")).isEqualTo(present);
        assertThat(call("SET", "later", "write")).isEqualTo("OK");
        services.resolveNames(true);
        succeed("--backup=good", "--in-place", "--yes");
        assertCleanedUp();
    }

    @Test
    @Tag("long")
    void a_source_that_is_added_during_the_backup_is_not_overwritten() throws IOException {
        startWithBackup("replicas: 1");
        services.resolveNames(false);

        String printed = runUntil(
                "Backing up cache",
                _ -> cache.patch("{source: {host: localhost, port: 1}}"),
                "--backup=good",
                "--in-place",
                "--yes");

        assertThat(printed).contains("cache has a spec.source").doesNotContain("may be read-only");
        assertThat(Objects.requireNonNull(cache.set().require().getSpec().source())
                        .address())
                .isEqualTo("localhost:1");
    }

    @Test
    @Tag("long")
    void a_confined_set_with_a_changed_password_and_grown_volumes_is_restored() throws IOException {
        startWithBackup("replicas: 1, persistence: {enabled: true, size: 1Gi, autoGrow: {maxSize: 4Gi},"
                + " replacedVolumePolicy: Delete}");
        here.createSecret("next", Map.of("password", "the-next-password"));
        cache.patch("{backup: {confined: true}, auth: {secretRef: {name: next}}}");
        cache.client()
                .resource(new PersistentVolumeClaimBuilder()
                        .withNewMetadata()
                        .withNamespace(cache.namespace())
                        .withName("grown")
                        .addToLabels(Labels.SET, "cache")
                        .endMetadata()
                        .withNewSpec()
                        .withAccessModes("ReadWriteOnce")
                        .withNewResources()
                        .addToRequests("storage", new Quantity("3Gi"))
                        .endResources()
                        .endSpec()
                        .build())
                .create();

        assertThat(succeed("--backup=good", "--dry-run")).contains("size: \"3Gi\"");
        assertThat(succeed("--backup=good", "--keys=*", "--dry-run")).contains("size: \"3Gi\"");
        assertThat(succeed("--backup=good", "--keys={a}1", "--replace")).contains("Restored 1 key");
        assertThat(succeed("--backup=good", "--in-place", "--yes")).contains("To go back", "--kubeconfig=");
    }

    @Test
    @Tag("long")
    void a_backup_that_replaces_its_namesake_is_restored_after_an_interrupted_run() throws IOException {
        startWithBackup("replicas: 1");
        services.resolveNames(false);
        interruptAt("Approving the replacement", "--backup=good", "--in-place", "--yes");
        services.resolveNames(true);
        awaitSource(SourceState.FOLLOWING);
        assertThat(kubectl.run("cutover", "cache").code()).isZero();
        cache.client()
                .resources(RedisReplicaSetBackup.class)
                .inNamespace(cache.namespace())
                .withName("good")
                .withTimeoutInMillis(OperatedSet.TIMEOUT.toMillis())
                .delete();
        call("SET", "key", "backed up");
        assertThat(kubectl.run("backup", "cache", "--name=good").code()).isZero();
        call("SET", "key", "later");

        succeed("--backup=good", "--in-place", "--yes");

        assertThat(call("GET", "key")).isEqualTo("backed up");
    }

    private void awaitSource(SourceState state) {
        await().atMost(OperatedSet.TIMEOUT)
                .until(() -> Objects.requireNonNull(cache.status().source()).state() == state);
    }

    /// Sends SIGTERM to the plugin once it has printed a text, and returns all its output.
    private String interruptAt(String text, String... options) throws IOException {
        return runUntil(text, plugin -> plugin.toHandle().destroy(), options);
    }

    /// Runs an action once the plugin has printed a text, and returns all its output.
    private String runUntil(String text, Consumer<Process> action, String... options) throws IOException {
        Process plugin = launch(Stream.concat(Stream.of(PLUGIN, "restore", "cache", "--timeout=90"), Stream.of(options))
                .toList());
        try (BufferedReader output = plugin.inputReader(StandardCharsets.UTF_8)) {
            return output.lines()
                    .peek(line -> {
                        if (line.contains(text)) {
                            action.accept(plugin);
                        }
                    })
                    .collect(Collectors.joining("\n"));
        }
    }

    /// Restores in place on a terminal, and answers the confirmation.
    private String answer(String line) throws IOException {
        Process terminal = launch(List.of(
                "script", "-qc", "'" + PLUGIN + "' restore cache --backup=good --in-place --timeout=90", "/dev/null"));
        try (OutputStream keyboard = terminal.getOutputStream()) {
            keyboard.write((line + "\n").getBytes(StandardCharsets.UTF_8));
            keyboard.flush();
            return new String(terminal.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private Process launch(List<String> command) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().put("KUBECONFIG", kubectl.kubeconfig().toString());
        builder.environment().put("JAVA25_HOME", System.getProperty("java.home"));
        return builder.start();
    }

    @Test
    @Tag("long")
    void a_copy_that_cannot_finish_fails_and_a_temporary_set_that_lost_its_data_is_not_used() throws IOException {
        String digest = startWithBackup("replicas: 1");
        call("FLUSHALL");
        assertThat(fail("--backup=good", "--keys=typo*"))
                .contains("no unexpired key")
                .doesNotContain("Left behind");

        call("CONFIG", "SET", "maxmemory", "1");
        assertThat(fail("--backup=good", "--keys=*"))
                .contains("refused the key", "OOM", "may have only some of the keys");
        call("CONFIG", "SET", "maxmemory", "0");
        call("DEBUG", "POPULATE", "1000");
        call("CONFIG", "SET", "maxmemory", "4mb", "maxmemory-policy", "allkeys-lru");
        assertThat(fail("--backup=good", "--keys=*", "--accept-warning"))
                .contains("Continuing with", "evicted", "--allow-evictions");
        call("CONFIG", "SET", "maxmemory", "0");
        call("FLUSHALL");

        OperatedSet temporary = new OperatedSet(cache.client(), cache.namespace(), sets().getLast());
        cache.client()
                .pods()
                .inNamespace(cache.namespace())
                .withName(temporary.master())
                .delete();
        await().atMost(OperatedSet.TIMEOUT).until(() -> temporary.status().lastDataLoss() != null);

        assertThat(succeed("--backup=good", "--keys=*")).contains("Deleted the temporary set " + temporary.name());
        assertThat(call("DEBUG", "DIGEST")).isEqualTo(digest);
        assertCleanedUp();
    }

    @Test
    @Tag("long")
    void a_new_set_whose_backup_is_missing_takes_a_corrected_request() throws IOException {
        startWithBackup("replicas: 1");
        assertThat(kubectl.run("backup", "cache", "--name=lost").code()).isZero();
        String path = cache.client()
                .resources(RedisReplicaSetBackup.class)
                .inNamespace(cache.namespace())
                .withName("lost")
                .require()
                .getStatus()
                .path();
        Files.delete(here.kubelet().transfers().store().resolve(path));

        assertThat(fail("--backup=lost", "--timeout=5")).contains("Left behind: The set cache-restored");

        assertThat(succeed("--backup=good")).contains("Changed the request", "with 1509 keys");
    }

    @Test
    @Tag("long")
    void a_set_with_tls_and_a_restricted_default_user_is_restored() throws IOException {
        here.createSecret("admin", Map.of("password", "of-the-admin"));
        here.createSecret(
                "clients",
                Credentials.throwaway(Instant.now(), Duration.ofDays(365), new SecureRandom())
                        .files());
        cache.create(
                "{replicas: 1, tls: {allowPlain: true, clientAuth: Required, caSecretName: clients}, networkPolicy: {enabled: true},"
                        + " auth: {defaultUser: {rules: '~* +@all -restore'}, users: [{name: admin, rules: '~* +@all', secretRef: {name: admin}}]},"
                        + " backup: {" + STORE + "}, " + PATIENT + "}");
        cache.awaitRunning();
        call("SET", "key", "old");
        assertThat(kubectl.run("backup", "cache", "--name=good").code()).isZero();
        call("SET", "key", "new");

        assertThat(fail("--backup=good", "--keys=k*", "--replace")).contains("NOPERM", "--user");
        succeed("--backup=good", "--keys=k*", "--replace", "--user=admin");
        assertThat(call("GETSET", "key", "new")).isEqualTo("old");

        succeed("--backup=good", "--in-place", "--yes");
        assertThat(call("GET", "key")).isEqualTo("old");
        assertCleanedUp();
    }

    /// Returns the digest of the data in the backup `good`.
    private String startWithBackup(String fields) throws IOException {
        cache.create("{" + fields + ", backup: {" + STORE + "}, " + PATIENT + "}");
        cache.awaitRunning();
        assertThat(call("EVAL", FILL, "1", "a")).isEqualTo("OK");
        assertThat(kubectl.run("backup", "cache", "--name=good").code()).isZero();
        return call("DEBUG", "DIGEST");
    }

    private void assertCleanedUp() throws IOException {
        RedisReplicaSet set = cache.set().require();
        assertThat(sets()).containsExactly("cache");
        assertThat(set.getSpec().source()).isNull();
        assertThat(set.getMetadata().getAnnotations().keySet()).noneMatch(key -> key.startsWith("kubectl-rrs/"));
        assertThat(call("DEL", "absent")).as("the set accepts writes").isEqualTo("0");
    }

    private List<String> sets() {
        return cache.client().resources(RedisReplicaSet.class).inNamespace(cache.namespace()).list().getItems().stream()
                .map(set -> set.getMetadata().getName())
                .toList();
    }

    private String call(String... words) throws IOException {
        return here.call(cache.master(), words);
    }
}
