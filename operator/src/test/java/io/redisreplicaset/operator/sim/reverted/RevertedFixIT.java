package io.redisreplicaset.operator.sim.reverted;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Searches the seeds from `-Dsim.first` on, and prints the first that finds each fault. `-Dsim.fault=<text>` selects
/// the faults whose description has that text.
///
/// A fault can fail several checks, and the seed decides which comes first. So the search goes on until a failure has
/// the fault's own symptom.
final class RevertedFixIT {
    private static final long FIRST = Long.getLong("sim.first", 1);

    static Stream<RevertedFix> fixes() {
        return Stream.of(RevertedFix.OF_ONE_SET, RevertedFix.OF_SEVERAL_SETS)
                .flatMap(List::stream)
                .filter(fix -> fix.fault().contains(System.getProperty("sim.fault", "")));
    }

    @Test
    void every_edit_still_matches_its_source_file() throws IOException {
        for (SourceEdit edit : fixes().flatMap(fix -> fix.edits().stream()).toList()) {
            String source = Files.readString(edit.file());

            assertThat(edit.applyTo(source)).isNotEqualTo(source);
        }
    }

    @ParameterizedTest
    @MethodSource("fixes")
    @Tag("long")
    @Timeout(value = 60, unit = TimeUnit.MINUTES)
    void random_seeds_find_the_fault(RevertedFix fix, @TempDir Path classes, @TempDir Path volumes)
            throws IOException, ReflectiveOperationException {
        Pattern symptom = Pattern.compile(fix.symptom());
        List<String> otherFailures = new ArrayList<>();
        try (URLClassLoader faulty = EditedProgram.load(fix.edits(), classes)) {
            for (long seed = FIRST; seed < FIRST + fix.simulation().maxSeeds(); seed++) {
                Optional<String> failure = fix.simulation().failure(faulty, seed, volumes);
                if (failure.isEmpty()) {
                    continue;
                }
                assertThat(fix.simulation().failure(getClass().getClassLoader(), seed, volumes))
                        .as("seed %d fails without any edit, so the simulation has found another fault", seed)
                        .isEmpty();
                if (symptom.matcher(failure.get()).find()) {
                    System.out.println("simulation: seed " + seed + " finds that " + fix + ": " + failure.get());
                    return;
                }
                otherFailures.add(failure.get());
            }
        }
        throw new AssertionError("none of " + fix.simulation().maxSeeds() + " seeds finds that " + fix
                + ". Failures with another symptom: " + otherFailures);
    }
}
