package io.redisreplicaset.datanode;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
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
import io.redisreplicaset.datanode.transport.client.LoopbackClient;
import java.io.File;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/// Enforces the allowed dependencies between packages.
final class ArchitectureTest {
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
            row("slots"),
            row("memory", "buffer", "linux"),
            row("structure", "memory", "text"),
            row("value", "memory", "structure", "text"),
            row("keyspace", "buffer", "memory", "slots", "structure", "text", "value"),
            row("login", "acl"),
            row("tls", "config", "linux", "text"),
            row("acl", "heap", "resp", "text"),
            row("replication", "buffer", "login", "resp"),
            row("membership", "replication"),
            row("source", "membership", "replication"),
            row("persistence", "buffer", "keyspace", "linux", "replication", "resp", "text", "value"),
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
                    "engine",
                    "buffer",
                    "acl",
                    "command",
                    "config",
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
            row("warmup", "command", "config", "engine", "resp", "script", "slots", "text", "transport"),
            row(
                    "check",
                    "heap",
                    "command",
                    "linux",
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

    @Test
    void packages_import_only_their_allowed_dependencies() {
        assertThat(forbiddenBy(MAY_IMPORT, ArchitectureTest::topPackage)).isEmpty();
    }

    @Test
    void engine_subpackages_import_only_lower_layers() {
        assertThat(forbiddenBy(ENGINE_MAY_IMPORT, ArchitectureTest::enginePackage))
                .isEmpty();
    }

    /// @param tableKey maps a package name to its key in the table, or to "" if the table does not cover the package
    private static Map<String, Set<String>> forbiddenBy(
            Map<String, Set<String>> mayImport, UnaryOperator<String> tableKey) {
        Map<String, Set<String>> forbidden = new TreeMap<>();
        for (JavaClass from : OURS) {
            String home = tableKey.apply(from.getPackageName());
            if (home.isEmpty()) {
                continue;
            }
            assertThat(mayImport)
                    .as("a row for the package of %s", from.getName())
                    .containsKey(home);
            from.getDirectDependenciesFromSelf().forEach(dependency -> {
                String target = tableKey.apply(dependency.getTargetClass().getPackageName());
                if (!target.isEmpty()
                        && !target.equals(home)
                        && !mayImport.getOrDefault(home, Set.of()).contains(target)) {
                    forbidden.computeIfAbsent(home, h -> new TreeSet<>()).add(dependency.getDescription());
                }
            });
        }
        return forbidden;
    }

    @Test
    void packages_are_free_of_cycles() {
        slices().matching(ROOT + ".(**)").should().beFreeOfCycles().check(OURS);
    }

    @Test
    void subpackages_import_only_lower_layers() {
        for (JavaClass from : OURS) {
            String top = topPackage(from.getPackageName());
            if (LAYERS.containsKey(top)) {
                assertThat(layer(from)).as("the layer of %s", from.getName()).isNotNegative();
                assertThat(from.getDirectDependenciesFromSelf())
                        .filteredOn(use -> topPackage(use.getTargetClass().getPackageName())
                                .equals(top))
                        .allMatch(use -> layer(use.getTargetClass()) <= layer(from));
            }
        }
    }

    private static int layer(JavaClass type) {
        String[] path = type.getPackageName().substring(ROOT.length() + 1).split("\\.", -1);
        return LAYERS.getOrDefault(path[0], List.of()).indexOf(path.length > 1 ? path[1] : "");
    }

    @Test
    void only_wiring_classes_depend_on_engine_core() {
        assertThat(OURS.get(EngineCore.class).getDirectDependenciesToSelf())
                .extracting(use -> use.getOriginClass().getSimpleName())
                .containsOnly(
                        "DataNode",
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
    void pure_packages_touch_no_sockets_files_threads_clocks_or_loggers() {
        for (String pure : PURE) {
            noClasses()
                    .that()
                    .resideInAPackage(ROOT + "." + pure + "..")
                    .should()
                    .dependOnClassesThat()
                    .resideInAnyPackage(
                            "java.net..",
                            "java.nio.file..",
                            "java.nio.channels..",
                            "java.util.concurrent..",
                            "java.util.logging..",
                            "org.slf4j..",
                            "io.netty.channel..")
                    .orShould()
                    .callMethod(System.class, "nanoTime")
                    .orShould()
                    .callMethod(System.class, "currentTimeMillis")
                    .orShould()
                    .callMethod(java.time.Instant.class, "now")
                    .orShould()
                    .dependOnClassesThat()
                    .areAssignableTo(Thread.class)
                    .because("decisions are values; the edge carries them out")
                    .check(OURS);
        }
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

    @Test
    void no_class_name_ends_in_utils_helper_manager_or_impl() {
        noClasses()
                .should()
                .haveSimpleNameEndingWith("Utils")
                .orShould()
                .haveSimpleNameEndingWith("Helper")
                .orShould()
                .haveSimpleNameEndingWith("Manager")
                .orShould()
                .haveSimpleNameEndingWith("Impl")
                .check(OURS);
    }

    @Test
    void every_package_is_annotated_null_marked() {
        classes()
                .should(new NullMarkedPackage())
                .because("null is only where @Nullable says so")
                .check(OURS);
    }

    private static String topPackage(String name) {
        if (!name.startsWith(ROOT + ".")) {
            return "";
        }
        String rest = name.substring(ROOT.length() + 1);
        int dot = rest.indexOf('.');
        return dot < 0 ? rest : rest.substring(0, dot);
    }

    /// The row of an engine feature, or "engine" for the packages that all features may use.
    private static String enginePackage(String name) {
        if (!topPackage(name).equals("engine")) {
            return "";
        }
        String row = name.substring(ROOT.length() + 1);
        return ENGINE_MAY_IMPORT.containsKey(row) ? row : "engine";
    }

    private static final class NullMarkedPackage extends com.tngtech.archunit.lang.ArchCondition<JavaClass> {
        NullMarkedPackage() {
            super("live in a @NullMarked package");
        }

        @Override
        public void check(JavaClass item, com.tngtech.archunit.lang.ConditionEvents events) {
            if (!item.getPackage().isAnnotatedWith(NullMarked.class)) {
                events.add(com.tngtech.archunit.lang.SimpleConditionEvent.violated(
                        item, item.getPackageName() + " has no @NullMarked package-info"));
            }
        }
    }
}
