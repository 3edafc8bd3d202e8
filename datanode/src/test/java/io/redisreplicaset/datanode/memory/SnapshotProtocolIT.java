package io.redisreplicaset.datanode.memory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.netty.util.internal.PlatformDependent;
import io.redisreplicaset.testing.TestSeed;
import java.io.IOException;
import java.io.StringWriter;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/// Mutation tests for copy-on-write snapshots: the package is recompiled with one line of the protocol broken, and the
/// snapshot scenarios must detect it.
@Timeout(300)
final class SnapshotProtocolIT {
    private static final String PACKAGE = "io/redisreplicaset/datanode/memory";
    private static final Path SOURCES = Path.of("src/main/java", PACKAGE);
    private static final Path TEST_SOURCES = Path.of("src/test/java", PACKAGE);
    private static final List<String> SCENARIOS = List.of(
            "SnapshotScenario.java",
            "RaceScenario.java",
            "ForcedRace.java",
            "AnnouncedRanges.java",
            "CheckedMemory.java",
            "ProtocolTrial.java");

    /// The maximum number of runs to detect a mutation. Mutations that do not depend on timing fail the first run.
    private static final int RUNS = 200;

    /// Marks a mutation's race window.
    private static final String PREEMPT = "ForcedRace.preempt();";

    /// A mutation: one source line of the copy-on-write protocol and its replacement.
    record Mutation(String what, ProtocolTrial trial, String file, String line, String instead) {
        @Override
        public String toString() {
            return what;
        }
    }

    static Stream<Mutation> breaks() {
        return Stream.of(
                new Mutation(
                        "a block is modified before it is copied",
                        ProtocolTrial.SNAPSHOTS,
                        "SnapshotScenario.java",
                        "memory.willWrite(slot, 4);\n        memory.putInt(slot, piece);",
                        "memory.putInt(slot, piece);\n        memory.willWrite(slot, 4);"),
                new Mutation(
                        "a block copy is published before it is complete",
                        ProtocolTrial.FORCED_RACE,
                        "CopyOnWriteBlocks.java",
                        "MemorySegment.copy(data, block << SHIFT, data, (long) image << SHIFT, SIZE);",
                        "ENTRY.setOpaque(directory, block << 3, (long) running << NUMBER_SHIFT | image);"
                                + PREEMPT
                                + "MemorySegment.copy(data, block << SHIFT, data, (long) image << SHIFT, SIZE);"),
                new Mutation(
                        "a view ignores block copies",
                        ProtocolTrial.SNAPSHOTS,
                        "SnapshotView.java",
                        "if (entry >>> 32 != snapshot) {",
                        "if (entry >= 0) {"),
                new Mutation(
                        "a view checks for a block copy before reading instead of after",
                        ProtocolTrial.FORCED_RACE,
                        "SnapshotView.java",
                        "MemorySegment.copy(data, ValueLayout.JAVA_BYTE, at, to, filled, part);\n"
                                + "            long image = imageOf(at);",
                        "long image = imageOf(at);\n"
                                + PREEMPT
                                + "            MemorySegment.copy(data, ValueLayout.JAVA_BYTE, at, to, filled, part);"),
                new Mutation(
                        "block copies of an older snapshot are reused",
                        ProtocolTrial.SNAPSHOTS,
                        "CopyOnWriteBlocks.java",
                        ">>> NUMBER_SHIFT == running;",
                        ">>> NUMBER_SHIFT != 0;"),
                new Mutation(
                        "block copies are overwritten during the snapshot",
                        ProtocolTrial.SNAPSHOTS,
                        "CopyOnWriteBlocks.java",
                        "spans.giveAfterSnapshot(span);",
                        "spans.give(span, 1);"),
                new Mutation(
                        "a view is not told that its snapshot has ended",
                        ProtocolTrial.SNAPSHOTS,
                        "CopyOnWriteBlocks.java",
                        "ENTRY.setOpaque(directory, 0L, 0L);",
                        ""),
                new Mutation(
                        "new allocations share spans with the snapshot's data",
                        ProtocolTrial.SNAPSHOTS,
                        "Allocator.java",
                        "older = rings;\n        rings = none;",
                        ""),
                new Mutation(
                        "an emptied span is used again while the snapshot runs",
                        ProtocolTrial.SNAPSHOTS,
                        "Allocator.java",
                        "freeSlots[c] -= classes.slots(c);\n        if (isOlder) {",
                        "freeSlots[c] -= classes.slots(c);\n        if (c < 0) {"),
                new Mutation(
                        "a freed run is used again while the snapshot runs",
                        ProtocolTrial.SNAPSHOTS,
                        "Allocator.java",
                        "if (isOlder(span)) {",
                        "if (span < 0) {"),
                new Mutation(
                        "a type does not announce a change",
                        ProtocolTrial.SNAPSHOTS,
                        "SnapshotScenario.java",
                        "memory.willWrite(slot, 4);",
                        ""),
                new Mutation(
                        "a type does not announce a change, and no snapshot runs",
                        ProtocolTrial.CHECKED_MEMORY,
                        "SnapshotScenario.java",
                        "memory.willWrite(slot, 4);",
                        ""));
    }

    @TempDir
    private Path work;

    @ParameterizedTest
    @MethodSource("breaks")
    void each_injected_copy_on_write_bug_is_detected(Mutation broken) throws Exception {
        Method trial = compile(broken);
        for (int seed = 1; seed <= RUNS; seed++) {
            try {
                trial.invoke(null, broken.trial.name(), seed);
            } catch (InvocationTargetException noticed) {
                assertThat(noticed)
                        .rootCause()
                        .isInstanceOfAny(
                                AssertionError.class, IllegalStateException.class, IndexOutOfBoundsException.class);
                return;
            }
        }
        throw new AssertionError("not noticed in " + RUNS + " runs: " + broken);
    }

    @ParameterizedTest
    @EnumSource(ProtocolTrial.class)
    void the_copy_on_write_checks_pass_when_no_bug_is_injected(ProtocolTrial trial) throws Exception {
        Method method = compile(new Mutation(
                "nothing",
                trial,
                "CopyOnWriteBlocks.java",
                "final class CopyOnWriteBlocks",
                "final class CopyOnWriteBlocks"));
        assertThatCode(() -> method.invoke(null, trial.name(), 1)).doesNotThrowAnyException();
    }

    @Test
    void a_thousand_snapshots_are_point_in_time_under_concurrent_writes() throws Exception {
        long seed = TestSeed.next();
        try (Memory memory = Memory.reserve(Memory.DEFAULT_CAPACITY)) {
            SnapshotScenario scenario = new SnapshotScenario(memory, 5_000, seed);
            scenario.run(1_000);
            assertThat(scenario.endedEarly).isPositive();
            assertThat(scenario.ranOutOfBudget).isPositive();
        } catch (AssertionError e) {
            throw new AssertionError("seed " + seed, e);
        }
    }

    private Method compile(Mutation broken) throws IOException, ReflectiveOperationException {
        Path sources = Files.createDirectories(work.resolve("sources"));
        try (Stream<Path> files = Files.list(SOURCES)) {
            for (Path file : (Iterable<Path>) files::iterator) {
                Files.copy(file, sources.resolve(file.getFileName()));
            }
        }
        Files.copy(SOURCES.resolveSibling("linux/CFunction.java"), sources.resolve("CFunction.java"));
        for (String scenario : SCENARIOS) {
            Files.copy(TEST_SOURCES.resolve(scenario), sources.resolve(scenario));
        }
        Path file = sources.resolve(broken.file);
        String source = Files.readString(file);
        assertThat(source).as("the source line to mutate").contains(broken.line);
        Files.writeString(file, source.replace(broken.line, broken.instead));

        Path classes = Files.createDirectories(work.resolve("classes"));
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        StringWriter diagnostics = new StringWriter();
        try (StandardJavaFileManager manager = compiler.getStandardFileManager(null, null, null);
                Stream<Path> files = Files.list(sources)) {
            List<Path> all = new ArrayList<>(files.toList());
            List<String> options = List.of(
                    "-d", classes.toString(), "-proc:none", "-nowarn", "-cp", System.getProperty("java.class.path"));
            boolean isCompiled = compiler.getTask(
                            diagnostics, manager, null, options, null, manager.getJavaFileObjectsFromPaths(all))
                    .call();
            assertThat(isCompiled).as("%s", diagnostics).isTrue();
        }
        URL netty =
                PlatformDependent.class.getProtectionDomain().getCodeSource().getLocation();
        URL[] path = {classes.toUri().toURL(), netty};
        Class<?> trial = new URLClassLoader(path, ClassLoader.getPlatformClassLoader())
                .loadClass(PACKAGE.replace('/', '.') + ".ProtocolTrial");
        Method run = trial.getDeclaredMethod("run", String.class, long.class);
        run.setAccessible(true);
        return run;
    }
}
