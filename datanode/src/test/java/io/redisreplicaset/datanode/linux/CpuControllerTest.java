package io.redisreplicaset.datanode.linux;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.linux.CpuController.Bandwidth;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class CpuControllerTest {
    private static final long MILLI = 1_000_000;

    /// A hybrid system, whose other controllers have names that start with "cpu".
    private static final String V1_MEMBERSHIP = "5:cpuset:/other\n3:cpu,cpuacct:/pod/node\n0::/other\n";

    @TempDir
    Path mounts = Path.of("");

    private void writeV1(String cgroup, long quotaMicros) throws IOException {
        Path directory = Files.createDirectories(mounts.resolve("cpu").resolve(cgroup));
        Files.writeString(directory.resolve("cpu.cfs_quota_us"), quotaMicros + "\n");
        Files.writeString(directory.resolve("cpu.cfs_period_us"), "100000\n");
        Files.writeString(directory.resolve("cpu.stat"), "nr_periods 90\nnr_throttled 7\nthrottled_time 3000000\n");
    }

    private void writeV2(String cgroup, String max, int throttledPeriods) throws IOException {
        Path directory = Files.createDirectories(mounts.resolve(cgroup));
        Files.writeString(directory.resolve("cpu.max"), max + "\n");
        Files.writeString(
                directory.resolve("cpu.stat"),
                "usage_usec 5\nnr_periods 90\nnr_throttled " + throttledPeriods + "\nthrottled_usec 3000\n");
    }

    /// The files of both versions report the same throttled time.
    private static Bandwidth bandwidth(long quotaMillis, long periodMillis, long throttledPeriods) {
        return new Bandwidth(quotaMillis * MILLI, periodMillis * MILLI, throttledPeriods, 3 * MILLI);
    }

    @Test
    void reads_the_limit_and_the_throttling_of_cgroup_v1() throws IOException {
        writeV1("", -1);
        writeV1("pod/node", 50_000);
        writeV1("other", 10_000);

        assertThat(new CpuController(mounts, V1_MEMBERSHIP).read()).contains(bandwidth(50, 100, 7));
    }

    @Test
    void reads_the_limit_and_the_throttling_of_cgroup_v2() throws IOException {
        writeV2("", "25000 50000", 7);

        assertThat(new CpuController(mounts, "0::/\n").read()).contains(bandwidth(25, 50, 7));
    }

    @Test
    void a_quota_of_minus_one_or_max_is_no_limit() throws IOException {
        writeV1("pod/node", -1);
        writeV2("", "max 100000", 0);

        assertThat(new CpuController(mounts, V1_MEMBERSHIP).read()).isEmpty();
        assertThat(new CpuController(mounts, "0::/\n").read()).isEmpty();
    }

    @Test
    void a_container_without_a_cgroup_namespace_reads_the_mount_point() throws IOException {
        writeV1("", 50_000);
        writeV2("", "25000 100000", 7);

        assertThat(new CpuController(mounts, V1_MEMBERSHIP).read()).contains(bandwidth(50, 100, 7));
        assertThat(new CpuController(mounts, "0::/kubepods/pod/node\n").read()).contains(bandwidth(25, 100, 7));
    }

    @Test
    void the_ancestor_with_the_fewest_cores_gives_the_limit_and_the_throttling() throws IOException {
        writeV2("slice", "200000 100000", 1);
        writeV2("slice/pod", "50000 200000", 2);
        writeV2("slice/pod/node", "10000 10000", 3);

        assertThat(new CpuController(mounts, "0::/slice/pod/node\n").read()).contains(bandwidth(50, 200, 2));
    }

    @Test
    void a_limit_that_is_added_resized_or_removed_is_followed() throws IOException {
        writeV2("", "max 100000", 0);
        CpuController controller = new CpuController(mounts, "0::/\n");

        writeV2("", "50000 100000", 1);
        assertThat(controller.read()).contains(bandwidth(50, 100, 1));
        writeV2("", "25000 100000", 2);
        assertThat(controller.read()).contains(bandwidth(25, 100, 2));
        writeV2("", "max 100000", 2);
        assertThat(controller.read()).isEmpty();
    }

    @Test
    void a_system_without_cgroup_files_has_no_limit() {
        assertThat(new CpuController(mounts, "").read()).isEmpty();
        assertThat(new CpuController(mounts, "0::/\n").read()).isEmpty();
        assertThat(new CpuController(mounts, V1_MEMBERSHIP).read()).isEmpty();
    }

    @Test
    void a_missing_cpu_stat_means_no_throttling_and_a_missing_period_or_quota_no_limit() throws IOException {
        writeV1("", 50_000);
        CpuController controller = new CpuController(mounts, V1_MEMBERSHIP);

        Files.delete(mounts.resolve("cpu/cpu.stat"));
        assertThat(controller.read()).contains(new Bandwidth(50 * MILLI, 100 * MILLI, 0, 0));
        Files.delete(mounts.resolve("cpu/cpu.cfs_period_us"));
        assertThat(controller.read()).isEmpty();
        Files.delete(mounts.resolve("cpu/cpu.cfs_quota_us"));
        assertThat(controller.read()).isEmpty();
    }
}
