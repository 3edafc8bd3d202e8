package io.redisreplicaset.operator.app;

import static io.redisreplicaset.operator.app.OperatedSet.TIMEOUT;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.redisreplicaset.operator.api.ConditionType;
import io.redisreplicaset.operator.verify.MismatchReport;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/// Runs `kubectl rrs verify` on a running set with volumes, before and after one value on a replica's disk changes.
final class VerifyChecks {
    private static final String ORIGINAL = "verified-value-A";
    private static final String CHANGED = "verified-value-B";

    private final OperatedNamespace here;
    private final OperatedSet set;
    private final Path disks;
    private final Kubectl kubectl;

    VerifyChecks(OperatedNamespace here, Path disks) throws IOException {
        this.here = here;
        this.set = here.set();
        this.disks = disks;
        this.kubectl = Kubectl.of(set.client().getConfiguration(), set.namespace(), disks);
    }

    void assertEqual() {
        Kubectl.Result result = kubectl.run("verify", "cache");

        assertThat(result.printed()).contains("had the same");
        assertThat(result.code()).as(result.printed()).isZero();
    }

    void findOneChangedValue() throws IOException {
        String master = set.master();
        String replica = master.equals("cache-0") ? "cache-1" : "cache-0";
        here.call(master, "SET", "verified", ORIGINAL);
        assertEqual();

        changeOnDisk(replica);
        Kubectl.Result result = kubectl.run("verify", "cache");

        assertThat(result.printed()).contains("The data of " + replica + " differs");
        assertThat(result.code()).isEqualTo(3);
        assertThat(set.status().holds(ConditionType.DATA_MISMATCH)).isTrue();
        await().atMost(TIMEOUT).until(() -> set.reasons().contains("DataMismatch"));
        assertThat(kubectl.run("promote", "cache", replica).printed()).contains("cannot be promoted");
        assertThat(here.call(replica, "GET", "verified")).isEqualTo(CHANGED);

        here.call(master, "SET", "verified", ORIGINAL);
        assertEqual();
        assertThat(set.status().holds(ConditionType.DATA_MISMATCH)).isFalse();
    }

    /// Needs three members. Afterwards all have the original value again.
    void repairMismatchedMasterDuringRestart() throws IOException {
        String sound = set.master();
        List<String> others = Stream.of("cache-0", "cache-1", "cache-2")
                .filter(name -> !name.equals(sound))
                .toList();
        String changed = others.getFirst();
        String copy = others.getLast();
        here.call(sound, "SET", "verified", ORIGINAL);
        assertEqual();
        changeOnDisk(changed);
        promote(changed);
        assertThat(kubectl.run("verify", "cache").code()).isEqualTo(3);

        loseVolume(copy);
        awaitMismatched(changed, copy);
        set.awaitRunning();
        set.annotate("restart", "1");
        await().atMost(TIMEOUT).until(() -> set.reasons().contains("RollingUpdateHalted"));
        promote(sound);

        // The restart has two mismatched replicas now, and so cannot move the master.
        await().atMost(TIMEOUT.multipliedBy(2))
                .until(() -> here.eventMessages("RollingUpdateHalted").stream()
                        .anyMatch(message -> message.contains("no replica can take over")));
        loseVolume(changed);
        awaitMismatched(copy);
        await().atMost(TIMEOUT.multipliedBy(2)).until(() -> set.reasons().contains("RollingUpdateCompleted"));
        loseVolume(copy);
        awaitMismatched();
        set.awaitRunning();
        assertEqual();
        assertThat(here.call(copy, "GET", "verified")).isEqualTo(ORIGINAL);
    }

    private void promote(String replica) {
        Kubectl.Result result = kubectl.run("promote", "cache", replica);
        assertThat(result.code()).as(result.printed()).isZero();
    }

    private void awaitMismatched(String... names) {
        await().atMost(TIMEOUT)
                .untilAsserted(() ->
                        assertThat(MismatchReport.mismatchedNodes(set.status())).containsExactly(names));
    }

    private void loseVolume(String replica) throws IOException {
        try (Stream<Path> files = Files.walk(disks.resolve(replica))) {
            for (Path file : files.filter(Files::isRegularFile)
                    .filter(FakeKubelet::isOnVolume)
                    .toList()) {
                Files.delete(file);
            }
        }
        here.kubelet().kill(replica);
    }

    /// The replica restarts from the changed RDB, and resumes at its offset. A checksum of 0 is not checked.
    private void changeOnDisk(String replica) throws IOException {
        assertThat(here.call(replica, "SAVE")).isEqualTo("OK");
        try (FileChannel file = FileChannel.open(disks.resolve(replica).resolve("dump.rdb"), READ, WRITE)) {
            ByteBuffer rdb = file.map(FileChannel.MapMode.READ_WRITE, 0, file.size());
            ByteBuffer wanted = ByteBuffer.wrap(ORIGINAL.getBytes(US_ASCII));
            int at = 0;
            while (!rdb.slice(at, ORIGINAL.length()).equals(wanted)) {
                at++;
            }
            rdb.put(at, CHANGED.getBytes(US_ASCII));
            rdb.putLong(rdb.limit() - Long.BYTES, 0);
        }
        here.kubelet().kill(replica);
        await().atMost(TIMEOUT)
                .ignoreExceptions()
                .until(() -> here.call(replica, "GET", "verified").equals(CHANGED));
        set.awaitRunning();
    }
}
