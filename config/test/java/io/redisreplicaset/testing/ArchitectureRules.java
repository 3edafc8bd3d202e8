package io.redisreplicaset.testing;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ConditionEvents;
import com.tngtech.archunit.lang.SimpleConditionEvent;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/// The rules that each module's `ArchitectureTest` inherits. Package names in the tables are relative to `root`.
public abstract class ArchitectureRules {
    private final String root;
    private final JavaClasses ours;
    private final Map<String, Set<String>> allowedImports;
    private final Map<String, List<String>> layers;
    private final List<String> purePackages;
    private final String ioLibrary;

    /// @param ours the module's classes, without its tests
    /// @param ioLibrary the package pattern of the module's network library, which pure packages must not use
    protected ArchitectureRules(
            String root,
            JavaClasses ours,
            Map<String, Set<String>> allowedImports,
            Map<String, List<String>> layers,
            List<String> purePackages,
            String ioLibrary) {
        this.root = root;
        this.ours = ours;
        this.allowedImports = allowedImports;
        this.layers = layers;
        this.purePackages = purePackages;
        this.ioLibrary = ioLibrary;
    }

    @Test
    protected void packages_import_only_their_allowed_dependencies() {
        assertThat(forbiddenBy(allowedImports, this::topPackage)).isEmpty();
    }

    @Test
    protected void packages_are_free_of_cycles() {
        slices().matching(root + ".(**)").should().beFreeOfCycles().check(ours);
    }

    @Test
    protected void subpackages_import_only_lower_layers() {
        for (JavaClass from : ours) {
            String top = topPackage(from.getPackageName());
            if (layers.containsKey(top)) {
                assertThat(layer(from)).as("the layer of %s", from.getName()).isNotNegative();
                assertThat(from.getDirectDependenciesFromSelf())
                        .filteredOn(use -> topPackage(use.getTargetClass().getPackageName())
                                .equals(top))
                        .allMatch(use -> layer(use.getTargetClass()) <= layer(from));
            }
        }
    }

    @Test
    protected void pure_packages_touch_no_sockets_files_threads_clocks_or_loggers() {
        for (String pure : purePackages) {
            noClasses()
                    .that()
                    .resideInAPackage(root + "." + pure + "..")
                    .should()
                    .dependOnClassesThat()
                    .resideInAnyPackage(
                            "java.net..",
                            "java.nio.file..",
                            "java.nio.channels..",
                            "java.util.concurrent..",
                            "java.util.logging..",
                            "org.slf4j..",
                            ioLibrary)
                    .orShould()
                    .callMethod(System.class, "nanoTime")
                    .orShould()
                    .callMethod(System.class, "currentTimeMillis")
                    .orShould()
                    .callMethod(Instant.class, "now")
                    .orShould()
                    .dependOnClassesThat()
                    .areAssignableTo(Thread.class)
                    .because("decisions are values; the edge carries them out")
                    .check(ours);
        }
    }

    @Test
    protected void no_class_name_ends_in_utils_helper_manager_or_impl() {
        noClasses()
                .should()
                .haveSimpleNameEndingWith("Utils")
                .orShould()
                .haveSimpleNameEndingWith("Helper")
                .orShould()
                .haveSimpleNameEndingWith("Manager")
                .orShould()
                .haveSimpleNameEndingWith("Impl")
                .check(ours);
    }

    @Test
    protected void every_package_is_annotated_null_marked() {
        classes()
                .should(new NullMarkedPackage())
                .because("null is only where @Nullable says so")
                .check(ours);
    }

    /// @param tableKey maps a package name to its key in the table, or to "" if the table does not cover the package
    protected final Map<String, Set<String>> forbiddenBy(
            Map<String, Set<String>> mayImport, UnaryOperator<String> tableKey) {
        Map<String, Set<String>> forbidden = new TreeMap<>();
        for (JavaClass from : ours) {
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

    protected final String topPackage(String name) {
        if (!name.startsWith(root + ".")) {
            return "";
        }
        String rest = name.substring(root.length() + 1);
        int dot = rest.indexOf('.');
        return dot < 0 ? rest : rest.substring(0, dot);
    }

    private int layer(JavaClass type) {
        String[] path = type.getPackageName().substring(root.length() + 1).split("\\.", -1);
        return layers.getOrDefault(path[0], List.of()).indexOf(path.length > 1 ? path[1] : "");
    }

    private static final class NullMarkedPackage extends ArchCondition<JavaClass> {
        NullMarkedPackage() {
            super("live in a @NullMarked package");
        }

        @Override
        public void check(JavaClass item, ConditionEvents events) {
            if (!item.getPackage().isAnnotatedWith(NullMarked.class)) {
                events.add(SimpleConditionEvent.violated(
                        item, item.getPackageName() + " has no @NullMarked package-info"));
            }
        }
    }
}
