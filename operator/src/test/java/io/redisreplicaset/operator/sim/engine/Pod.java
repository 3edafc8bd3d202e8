package io.redisreplicaset.operator.sim.engine;

import static io.redisreplicaset.operator.sim.engine.Timeline.MICROSECOND;
import static io.redisreplicaset.operator.sim.engine.Timeline.MS;
import static io.redisreplicaset.operator.sim.engine.Timeline.SECOND;

import io.redisreplicaset.datanode.config.ConfigException;
import io.redisreplicaset.operator.api.NodeRole;
import io.redisreplicaset.operator.coordinator.RuntimeNode;
import io.redisreplicaset.operator.topology.model.Address;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// A member of the set, as Kubernetes runs it: an address, a volume, and a process that is restarted when it ends.
final class Pod {
    static final int PORT = 6379;
    static final int MASTER_PORT = 6380;
    private static final int RELOAD_EXIT_CODE = 1;

    /// The ways in which a process can end abruptly.
    enum Crash {
        KILL,
        POWER_CUT
    }

    private final World world;
    private final Timeline time;
    private final String setId;
    private final String name;
    private final InetAddress host;
    private final SimVolume volume;
    private final WallClock clock;

    /// The pod's `/dev/shm`, which survives only a kill.
    private final SimVolume scratch;

    private final List<SimProcess> processes = new ArrayList<>();
    private @Nullable SimProcess process;
    private Optional<NodeRole> label = Optional.empty();
    private Runnable beforeDiskCall = () -> {};
    private long maxDiskLatency = 2 * MS;
    private boolean exists;
    private boolean isDeleting;
    private boolean isDamaged;
    private boolean isHeldDown;

    Pod(World world, String setId, String name, InetAddress host) {
        this.world = world;
        this.time = world.time();
        this.setId = setId;
        this.name = name;
        this.host = host;
        this.clock = new WallClock(time);
        this.volume = new SimVolume(time, world.trace(), world.directory().resolve(name));
        this.scratch = new SimVolume(time, world.trace(), world.directory().resolve(name + "-shm"));
    }

    String setId() {
        return setId;
    }

    String name() {
        return name;
    }

    InetAddress host() {
        return host;
    }

    InetSocketAddress address(int port) {
        return new InetSocketAddress(host, port);
    }

    SimVolume volume() {
        return volume;
    }

    WallClock clock() {
        return clock;
    }

    long diskLatency() {
        return time.between(100 * MICROSECOND, maxDiskLatency);
    }

    boolean isReady() {
        return process != null && !isDeleting && process.isReady();
    }

    boolean isLoadingFullSync() {
        return process != null && process.isLoadingFullSync();
    }

    /// The pod as the operator sees it; empty if it does not exist.
    Optional<RuntimeNode> observe() {
        if (!exists) {
            return Optional.empty();
        }
        return Optional.of(new RuntimeNode(
                name,
                Optional.of(new Address(host.getHostAddress(), PORT)),
                isDeleting,
                isReady(),
                Integer.toString(processes.size()),
                Scenario.REVISION,
                label,
                Optional.empty()));
    }

    void label(NodeRole role) {
        label = Optional.of(role);
    }

    void create() {
        if (!exists) {
            exists = true;
            startLater();
        }
    }

    private void startLater() {
        time.after(time.between(20 * MS, time.oneIn(2) ? 300 * MS : 3 * SECOND), this::start);
    }

    private void start() {
        if (isHeldDown) {
            startLater();
            return;
        }
        if (isDeleting) {
            remove();
            return;
        }
        world.trace().add(name, "start", processes.size() + 1);
        world.network().powerOn(host);
        volume.mount(() -> beforeDiskCall.run());
        try {
            // Earlier processes live in this JVM too, and hold their locks until they are garbage-collected.
            Files.deleteIfExists(volume.root().resolve("node.lock"));
            process =
                    new SimProcess(world, this, world.scenario().settings(this, scratch.root(), world.passwordFile()));
            processes.add(process);
        } catch (IOException | ConfigException refused) {
            throw new AssertionError(name + " can't start", refused);
        }
    }

    /// Deletes the pod gracefully. The operator creates it again, on the same volume.
    void delete() {
        if (exists && !isDeleting) {
            isDeleting = true;
            if (process != null) {
                process.sigterm();
            }
        }
    }

    private void remove() {
        exists = false;
        isDeleting = false;
        label = Optional.empty();
        scratch.replaceFiles(Map.of());
    }

    /// A data node may fail only to reload its files, or on a damaged volume, which the user then replaces.
    ///
    /// @param hasUnloadedFiles whether it had dropped the data of its files for a full sync that did not finish
    void exited(int code, boolean hasUnloadedFiles) {
        world.trace().add(name, "exit", code);
        stop(Crash.KILL);
        if (code == RELOAD_EXIT_CODE && hasUnloadedFiles) {
            world.trace().add(name, "restart to reload", "keeping the volume");
        } else if (code != 0) {
            if (!isDamaged) {
                throw new AssertionError(name + " exited with code " + code + " on an undamaged volume");
            }
            world.trace().add(name, "damaged volume refused", "replacing it");
            volume.replaceFiles(Map.of());
            isDamaged = false;
        }
        restart();
    }

    private void restart() {
        if (isDeleting) {
            remove();
        } else {
            startLater();
        }
    }

    /// Ends the process, if there is one, and starts another later.
    void crash(Crash how) {
        if (process != null) {
            stop(how);
            restart();
        }
    }

    /// Ends the process, and starts no other before [#heal].
    void holdDown(Crash how) {
        isHeldDown = true;
        crash(how);
    }

    /// Crashes just before the process's next `calls`th disk call, such as between a write and its fsync.
    void crashAtDiskCall(Crash how, long calls) {
        beforeDiskCall = calls == 1 ? () -> crash(how) : () -> crashAtDiskCall(how, calls - 1);
    }

    /// Frees the processes and the files, at the end of a run.
    void destroy() {
        processes.forEach(each -> each.end(false));
        volume.unmount();
        processes.forEach(SimProcess::free);
        volume.replaceFiles(Map.of());
    }

    private void stop(Crash how) {
        if (process == null) {
            return;
        }
        world.trace().add(name, "stop", how);
        process.end(how == Crash.POWER_CUT);
        process = null;
        beforeDiskCall = () -> {};
        volume.unmount();
        if (how == Crash.POWER_CUT) {
            world.network().powerOff(host);
            volume.losePower();
            scratch.replaceFiles(Map.of());
        }
    }

    /// Kills the process, and changes its files before the next one starts. An empty volume is not a damaged one.
    void damage(Consumer<Map<Path, byte[]>> change) {
        crash(Crash.KILL);
        Map<Path, byte[]> files = volume.files();
        change.accept(files);
        volume.replaceFiles(files);
        isDamaged = !files.isEmpty();
    }

    void recovered() {
        isDamaged = false;
    }

    void freeze() {
        if (process != null) {
            process.freeze();
        }
    }

    void slowDisk(long maxLatencyNanos) {
        maxDiskLatency = maxLatencyNanos;
    }

    void squeezeMemory() {
        if (process != null) {
            process.memory().squeeze();
        }
    }

    /// Ends all faults of this pod, and cancels a pending crash.
    void heal() {
        isHeldDown = false;
        maxDiskLatency = 2 * MS;
        beforeDiskCall = () -> {};
        if (process != null) {
            process.thaw();
            process.memory().relax();
        }
    }
}
