package io.redisreplicaset.operator;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackages;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import io.redisreplicaset.operator.api.ConditionType;
import io.redisreplicaset.operator.failure.Obstacle;
import io.redisreplicaset.operator.reconcile.kube.StatusWriter;
import io.redisreplicaset.operator.resource.Health;
import io.redisreplicaset.testing.ArchitectureRules;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/// Enforces the allowed dependencies between packages.
final class ArchitectureTest extends ArchitectureRules {
    private static final String ROOT = "io.redisreplicaset.operator";

    /// Package -> siblings that it may import. To change a dependency, edit this table and say why in the commit.
    private static final Map<String, Set<String>> MAY_IMPORT = Map.ofEntries(
            Map.entry("api", Set.of("text")),
            Map.entry("topology", Set.of("api")),
            Map.entry("failover", Set.of("api", "topology")),
            Map.entry("desired", Set.of("api", "failure", "text")),
            Map.entry("resource", Set.of("api", "topology", "failover", "failure", "desired", "source")),
            Map.entry("profile", Set.of("api", "topology", "text")),
            Map.entry("placement", Set.of("api", "topology")),
            Map.entry("source", Set.of("api", "topology")),
            Map.entry("clusterimport", Set.of("api", "topology", "source", "sharding")),
            Map.entry("tls", Set.of("api", "topology", "desired", "text")),
            Map.entry("backup", Set.of("api", "archive", "desired", "sharding", "topology")),
            Map.entry(
                    "transfer",
                    Set.of("api", "backup", "desired", "failure", "node", "sharding", "tls", "topology", "text")),
            Map.entry("archive", Set.of("api", "text")),
            Map.entry(
                    "archiver",
                    Set.of(
                            "api",
                            "archive",
                            "backup",
                            "desired",
                            "failure",
                            "node",
                            "sharding",
                            "text",
                            "topology",
                            "transfer")),
            Map.entry("verify", Set.of("api", "backup", "desired", "text", "topology")),
            Map.entry("restoretest", Set.of("api", "backup", "desired", "text", "topology")),
            Map.entry("sharding", Set.of()),
            Map.entry("node", Set.of()),
            Map.entry("http", Set.of()),
            Map.entry("failure", Set.of()),
            Map.entry("telemetry", Set.of("api", "topology")),
            Map.entry("text", Set.of()),
            Map.entry(
                    "plugin",
                    Set.of(
                            "api",
                            "archive",
                            "topology",
                            "failure",
                            "http",
                            "profile",
                            "resource",
                            "desired",
                            "source",
                            "text",
                            "tls",
                            "verify")),
            Map.entry("page", Set.of("api", "topology")),
            Map.entry(
                    "coordinator",
                    Set.of("api", "topology", "failover", "failure", "node", "profile", "source", "verify")),
            Map.entry(
                    "shardcoordinator",
                    Set.of(
                            "api",
                            "placement",
                            "profile",
                            "topology",
                            "failure",
                            "node",
                            "desired",
                            "resource",
                            "sharding",
                            "source",
                            "tls",
                            "backup",
                            "clusterimport",
                            "coordinator",
                            "restoretest",
                            "text",
                            "verify")),
            Map.entry(
                    "reconcile",
                    Set.of(
                            "api",
                            "archive",
                            "topology",
                            "failover",
                            "failure",
                            "resource",
                            "desired",
                            "telemetry",
                            "page",
                            "profile",
                            "source",
                            "tls",
                            "backup",
                            "placement",
                            "sharding",
                            "shardcoordinator",
                            "node",
                            "coordinator",
                            "restoretest",
                            "text",
                            "verify")),
            Map.entry(
                    "local",
                    Set.of(
                            "api",
                            "topology",
                            "failover",
                            "failure",
                            "resource",
                            "desired",
                            "node",
                            "text",
                            "page",
                            "profile",
                            "source",
                            "sharding",
                            "shardcoordinator",
                            "coordinator")),
            Map.entry(
                    "app",
                    Set.of(
                            "api",
                            "backup",
                            "topology",
                            "failover",
                            "failure",
                            "resource",
                            "desired",
                            "http",
                            "node",
                            "telemetry",
                            "coordinator",
                            "reconcile",
                            "page",
                            "plugin",
                            "shardcoordinator",
                            "transfer",
                            "archiver",
                            "local")));

    /// The subpackages of the large packages, lowest first; "" is the package itself. Each may import only those
    /// before it.
    private static final Map<String, List<String>> LAYERS = Map.of(
            "topology",
            List.of("model", "plan", ""),
            "reconcile",
            List.of(
                    "kube",
                    "informer",
                    "service",
                    "pod",
                    "volume",
                    "secret",
                    "placement",
                    "backup",
                    "annotation",
                    "recovery",
                    "sharded",
                    ""));

    private static final String[] PURE = {
        "api",
        "topology",
        "failover",
        "resource",
        "desired",
        "profile",
        "clusterimport",
        "source",
        "tls",
        "text",
        "backup",
        "archive",
        "placement",
        "restoretest",
        "sharding",
        "verify"
    };

    private static final JavaClasses OURS = new ClassFileImporter()
            .withImportOption(new ImportOption.DoNotIncludeTests())
            .importPackages(ROOT);

    private static final String NODE = "io.redisreplicaset.datanode";

    private static final JavaClasses OURS_WITH_TESTS = new ClassFileImporter().importPackages(ROOT);

    ArchitectureTest() {
        super(ROOT, OURS, MAY_IMPORT, LAYERS, List.of(PURE), "io.fabric8.kubernetes.client.dsl..");
    }

    /// The modules share a documented protocol and no code, because the operator must manage nodes of other releases.
    @Test
    void the_operator_imports_no_data_node_class() {
        noClasses().should().dependOnClassesThat().resideInAPackage(NODE + "..").check(OURS);
    }

    /// Operator tests may use only the data node's config parser and, in the simulation, its protocol state machine.
    /// Only the engine simulation runs whole data nodes.
    @Test
    void tests_import_only_data_node_config_and_the_simulation_only_data_node_state_machines() {
        noClasses()
                .that()
                .resideOutsideOfPackage(ROOT + ".sim..")
                .should()
                .dependOnClassesThat(resideInAPackage(NODE + "..").and(resideOutsideOfPackage(NODE + ".config..")))
                .check(OURS_WITH_TESTS);
        noClasses()
                .that()
                .resideInAPackage(ROOT + ".sim..")
                .and()
                .resideOutsideOfPackage(ROOT + ".sim.engine")
                .should()
                .dependOnClassesThat(resideInAPackage(NODE + "..")
                        .and(resideOutsideOfPackages(
                                NODE + ".membership..", NODE + ".replication..", NODE + ".slots..")))
                .check(OURS_WITH_TESTS);
    }

    /// Ensures that the operator process never loads the libraries of the clouds.
    @Test
    void only_the_transfer_package_imports_the_cloud_libraries() {
        noClasses()
                .that()
                .resideOutsideOfPackage(ROOT + ".transfer")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage(
                        "software.amazon.awssdk..", "com.azure..", "reactor..", "com.google.auth..", "com.google.api..")
                .check(OURS);
    }

    @Test
    void the_status_of_every_kind_of_set_is_written_through_the_set_store() {
        noClasses()
                .that()
                .resideOutsideOfPackages(ROOT + ".reconcile.kube", ROOT + ".reconcile.backup")
                .should()
                .dependOnClassesThat()
                .areAssignableTo(StatusWriter.class)
                .check(OURS);
    }

    @Test
    void only_one_class_derives_the_reconciling_condition() {
        noClasses()
                .that()
                .resideOutsideOfPackages(ROOT + ".api", ROOT + ".plugin")
                .and()
                .doNotBelongToAnyOf(Health.class)
                .should()
                .accessField(ConditionType.class, "RECONCILING")
                .check(OURS);
    }

    @Test
    void only_the_reconcile_and_failure_packages_classify_an_error_by_its_message_text() {
        noClasses()
                .that()
                .resideOutsideOfPackages(ROOT + ".failure", ROOT + ".reconcile..")
                .should()
                .callMethod(Obstacle.class, "of", String.class)
                .check(OURS);
    }
}
