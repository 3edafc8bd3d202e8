package io.redisreplicaset.datanode;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import io.netty.bootstrap.Bootstrap;
import io.redisreplicaset.datanode.engine.Engine;
import io.redisreplicaset.datanode.engine.EngineCore;
import io.redisreplicaset.datanode.engine.EngineWiring;
import io.redisreplicaset.datanode.engine.Scheduler;
import io.redisreplicaset.datanode.engine.Sessions;
import io.redisreplicaset.datanode.engine.StreamApplier;
import io.redisreplicaset.datanode.engine.dispatch.Admission;
import io.redisreplicaset.datanode.engine.limits.OutputBufferBudget;
import io.redisreplicaset.datanode.engine.limits.WriteThrottle;
import io.redisreplicaset.datanode.engine.propagation.BackPressure;
import io.redisreplicaset.datanode.engine.state.PauseGate;
import io.redisreplicaset.datanode.transport.OutgoingConnection;
import io.redisreplicaset.datanode.transport.listener.LoopbackClient;
import io.redisreplicaset.testing.ArchitectureRules;
import java.io.File;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/// Enforces the allowed dependencies between packages.
final class ArchitectureTest extends ArchitectureRules {
    private static final String ROOT = "io.redisreplicaset.datanode";

    /// Maps each package to the sibling packages that it may import. To change a dependency, edit this table and
    /// give the reason in the commit.
    private static final Map<String, Set<String>> MAY_IMPORT = new TreeMap<>(Map.ofEntries(
            row("text"),
            row("buffer"),
            row("config", "text"),
            row("resp", "buffer", "text"),
            row("linux"),
            row("heap", "linux"),
            row("cpu", "linux"),
            row("slots"),
            row("memory", "buffer", "linux"),
            row("structure", "memory", "text"),
            row("value", "memory", "structure", "text"),
            row("keyspace", "buffer", "memory", "slots", "structure", "text", "value"),
            row("login", "acl"),
            row("tls", "config", "linux", "text"),
            row("modules", "resp"),
            row("acl", "heap", "modules", "resp", "text"),
            row("replication", "buffer", "login", "resp"),
            row("membership", "replication"),
            row("source", "membership", "replication"),
            row("persistence", "buffer", "cpu", "keyspace", "linux", "modules", "replication", "resp", "text", "value"),
            row("script", "buffer", "resp", "text"),
            row("sentinel", "config", "membership", "resp", "text"),
            row(
                    "command",
                    "heap",
                    "buffer",
                    "acl",
                    "config",
                    "keyspace",
                    "login",
                    "memory",
                    "modules",
                    "replication",
                    "membership",
                    "persistence",
                    "resp",
                    "script",
                    "sentinel",
                    "slots",
                    "text",
                    "value"),
            row(
                    "type",
                    "acl",
                    "buffer",
                    "command",
                    "config",
                    "heap",
                    "keyspace",
                    "memory",
                    "resp",
                    "structure",
                    "text",
                    "value"),
            row(
                    "engine",
                    "buffer",
                    "acl",
                    "command",
                    "config",
                    "cpu",
                    "heap",
                    "keyspace",
                    "linux",
                    "login",
                    "memory",
                    "modules",
                    "replication",
                    "membership",
                    "persistence",
                    "resp",
                    "script",
                    "slots",
                    "source",
                    "structure",
                    "text",
                    "value"),
            row(
                    "transport",
                    "heap",
                    "buffer",
                    "engine",
                    "command",
                    "config",
                    "linux",
                    "login",
                    "replication",
                    "membership",
                    "persistence",
                    "resp",
                    "sentinel",
                    "source",
                    "text",
                    "tls"),
            row("warmup", "command", "config", "cpu", "engine", "resp", "script", "slots", "text", "transport"),
            row(
                    "check",
                    "heap",
                    "command",
                    "linux",
                    "modules",
                    "persistence",
                    "replication",
                    "resp",
                    "script",
                    "slots",
                    "source",
                    "text",
                    "tls"),
            row(
                    "server",
                    "buffer",
                    "acl",
                    "check",
                    "transport",
                    "engine",
                    "command",
                    "config",
                    "cpu",
                    "heap",
                    "keyspace",
                    "linux",
                    "login",
                    "memory",
                    "replication",
                    "membership",
                    "persistence",
                    "resp",
                    "script",
                    "sentinel",
                    "text",
                    "tls",
                    "warmup")));

    /// The allowed imports between the subpackages of `engine`, whose `package-info.java` shows the layers.
    private static final Map<String, Set<String>> ENGINE_MAY_IMPORT = new TreeMap<>(Map.ofEntries(
            row("engine"),
            row("engine.snapshot", "engine"),
            row("engine.verify", "engine", "engine.snapshot"),
            row("engine.aof", "engine", "engine.snapshot"),
            row("engine.master", "engine", "engine.snapshot"),
            row("engine.replica", "engine", "engine.snapshot"),
            row("engine.source", "engine", "engine.snapshot", "engine.replica"),
            row("engine.slots", "engine", "engine.snapshot", "engine.member"),
            row("engine.cut", "engine", "engine.snapshot", "engine.replication", "engine.member"),
            row("engine.shutdown", "engine", "engine.snapshot"),
            row(
                    "engine.replication",
                    "engine",
                    "engine.snapshot",
                    "engine.verify",
                    "engine.master",
                    "engine.source",
                    "engine.replica",
                    "engine.shutdown"),
            row(
                    "engine.member",
                    "engine",
                    "engine.snapshot",
                    "engine.source",
                    "engine.replica",
                    "engine.shutdown",
                    "engine.replication")));

    /// The subpackages of the large packages, lowest first; "" is the package itself. Each may import only those
    /// before it.
    private static final Map<String, List<String>> LAYERS = Map.of(
            "command",
            List.of("stats", "spec", "client", "notify", "cluster", "", "family"),
            "engine",
            List.of(
                    "port",
                    "propagation",
                    "limits",
                    "state",
                    "info",
                    "expiry",
                    "dispatch",
                    "clients",
                    "",
                    "snapshot",
                    "verify",
                    "aof",
                    "master",
                    "replica",
                    "source",
                    "shutdown",
                    "replication",
                    "member",
                    "slots",
                    "cut"),
            "transport",
            List.of("socket", "tls", "", "client", "proxy", "standby", "listener", "link"),
            "server",
            List.of("process", "files", "member", "admin", "sentinel", ""));

    private static final String[] PURE = {
        "text",
        "config",
        "resp",
        "script",
        "value",
        "keyspace",
        "login",
        "acl",
        "modules",
        "replication",
        "membership",
        "sentinel",
        "slots",
        "source",
        "persistence.aof",
        "persistence.rdb"
    };

    private static Map.Entry<String, Set<String>> row(String from, String... to) {
        return Map.entry(from, Set.of(to));
    }

    private static final JavaClasses OURS = new ClassFileImporter()
            .withImportOption(new ImportOption.DoNotIncludeTests())
            .importPackages(ROOT);

    ArchitectureTest() {
        super(ROOT, OURS, MAY_IMPORT, LAYERS, List.of(PURE), "io.netty.channel..");
    }

    @Test
    void engine_subpackages_import_only_lower_layers() {
        assertThat(forbiddenBy(ENGINE_MAY_IMPORT, this::enginePackage)).isEmpty();
    }

    @Test
    void only_wiring_classes_depend_on_engine_core() {
        assertThat(OURS.get(EngineCore.class).getDirectDependenciesToSelf())
                .extracting(use -> use.getOriginClass().getSimpleName())
                .containsOnly(
                        "DataNode",
                        "NodeWiring",
                        "DataServices",
                        "ScratchNode",
                        "Membership",
                        "EngineWiring",
                        "ConfigChanges",
                        "Replication",
                        "ReplicaSetMember");
    }

    @Test
    void each_engine_entry_point_class_is_used_only_by_its_allowed_callers() {
        assertThat(outsideUsersOf(EngineWiring.class)).containsOnly("engine.replication.Replication");
        assertThat(outsideUsersOf(Engine.class)).containsOnly("transport.client.RequestRunner");
        assertThat(outsideUsersOf(Scheduler.class)).containsOnly("transport.MainEventLoop");
        assertThat(outsideUsersOf(Sessions.class)).noneMatch(name -> name.startsWith("engine."));
        assertThat(outsideUsersOf(StreamApplier.class)).noneMatch(name -> name.startsWith("transport."));
    }

    @Test
    void the_clients_package_does_not_depend_on_the_classes_that_decide_to_delay_requests() {
        assertThat(outsideUsersOf(Admission.class)).containsOnly("engine.EngineWiring");
        for (Class<?> cause :
                List.of(PauseGate.class, BackPressure.class, WriteThrottle.class, OutputBufferBudget.class)) {
            assertThat(outsideUsersOf(cause)).noneMatch(name -> name.startsWith("engine.clients."));
        }
    }

    /// The classes of other packages that use `type`, except setup code, named relative to the root package.
    private static List<String> outsideUsersOf(Class<?> type) {
        return OURS.get(type).getDirectDependenciesToSelf().stream()
                .map(use -> use.getOriginClass())
                .filter(user -> !user.getPackageName().equals(type.getPackageName()))
                .map(user -> user.getName().substring(ROOT.length() + 1))
                .filter(name -> !name.startsWith("server.") && !name.startsWith("warmup."))
                .toList();
    }

    @Test
    void the_engine_leaves_file_io_to_the_disk_threads() {
        noClasses()
                .that()
                .resideInAPackage(ROOT + ".engine..")
                .should()
                .dependOnClassesThat()
                .belongToAnyOf(Files.class, FileChannel.class, File.class)
                .because("all clients wait while the main thread waits for a disk")
                .check(OURS);
    }

    @Test
    void only_the_java_heap_class_forces_a_gc() {
        assertThat(OURS.stream().flatMap(type -> type.getAccessesFromSelf().stream()))
                .filteredOn(access -> access.getName().equals("gc"))
                .extracting(access -> access.getOriginOwner().getSimpleName())
                .containsOnly("JavaHeap");
    }

    @Test
    void the_master_and_replica_packages_do_not_depend_on_each_other() {
        noClasses()
                .that()
                .resideInAPackage(ROOT + ".replication.master..")
                .should()
                .dependOnClassesThat()
                .resideInAPackage(ROOT + ".replication.replica..")
                .check(OURS);
        noClasses()
                .that()
                .resideInAPackage(ROOT + ".replication.replica..")
                .should()
                .dependOnClassesThat()
                .resideInAPackage(ROOT + ".replication.master..")
                .check(OURS);
    }

    @Test
    void only_one_class_connects_to_other_processes() {
        noClasses()
                .that()
                .doNotBelongToAnyOf(OutgoingConnection.class, LoopbackClient.class)
                .should()
                .callConstructor(Bootstrap.class)
                .because("Netty reports some connect failures off the main thread")
                .check(OURS);
    }

    /// The row of an engine feature, or "engine" for the packages that all features may use.
    private String enginePackage(String name) {
        if (!topPackage(name).equals("engine")) {
            return "";
        }
        String row = name.substring(ROOT.length() + 1);
        return ENGINE_MAY_IMPORT.containsKey(row) ? row : "engine";
    }
}
