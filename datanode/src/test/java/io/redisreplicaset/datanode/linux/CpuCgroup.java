package io.redisreplicaset.datanode.linux;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/// A new cgroup with a CPU limit, v1 or v2. Creating one needs root; without it, the test is skipped.
final class CpuCgroup implements AutoCloseable {
    /// With the default period of 100 ms.
    private static final long QUOTA_MICROS_PER_MILLICORE = 100;

    private final Path directory;
    private final String quotaFile;

    private CpuCgroup(Path directory, String quotaFile) {
        this.directory = directory;
        this.quotaFile = quotaFile;
    }

    static CpuCgroup create() throws IOException {
        Optional<Path> v1 = Cgroup.ofV1(Cgroup.MOUNTS, Cgroup.MEMBERSHIP, "cpu").map(Cgroup::directory);
        Optional<Path> parent = v1.or(CpuCgroup::v2Parent).filter(Files::isWritable);
        assumeTrue(parent.isPresent(), "this user may not create a cgroup with a CPU limit");
        Path directory = parent.orElseThrow()
                .resolve("rrs-test-" + ProcessHandle.current().pid());
        return new CpuCgroup(Files.createDirectory(directory), v1.isPresent() ? "cpu.cfs_quota_us" : "cpu.max");
    }

    /// The nearest ancestor whose children get the CPU controller.
    private static Optional<Path> v2Parent() {
        Cgroup own = Cgroup.OF_PROCESS;
        for (Path each = own.directory(); each != null && each.startsWith(own.root()); each = each.getParent()) {
            String controllers = Cgroup.read(each.resolve("cgroup.subtree_control"));
            if (List.of(controllers.strip().split(" ", -1)).contains("cpu")) {
                return Optional.of(each);
            }
        }
        return Optional.empty();
    }

    void limit(long millicores) throws IOException {
        Files.writeString(directory.resolve(quotaFile), Long.toString(millicores * QUOTA_MICROS_PER_MILLICORE));
    }

    /// The start of a command line that joins the cgroup and then executes the remaining words.
    List<String> launcher() {
        String members = directory.resolve("cgroup.procs").toString();
        return List.of("/bin/sh", "-c", "echo $$ >\"$0\" && exec \"$@\"", members);
    }

    /// The kernel refuses to remove a cgroup until its last thread is gone.
    @Override
    public void close() {
        await("the removal of " + directory).ignoreExceptions().untilAsserted(() -> Files.delete(directory));
    }
}
