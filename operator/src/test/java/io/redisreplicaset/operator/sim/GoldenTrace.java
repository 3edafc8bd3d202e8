package io.redisreplicaset.operator.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.CommittedFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/// Compares the trace of a schedule with a golden file, so that a change of behaviour shows as a readable diff.
/// `-Dscenarios.accept=true` updates the file.
final class GoldenTrace {
    private static final String ACCEPT = "scenarios.accept";
    private static final String DIRECTORY = "operator/src/test/resources/scenarios/";

    /// Kinds of trace line that are omitted because they do not help to follow the scenario.
    private static final Set<String> LEFT_OUT = Set.of("tells", "PEERS", "no link", "conflicts", "copies", "unlinked");

    private final Schedule schedule;
    private final StringBuilder text = new StringBuilder();

    private GoldenTrace(Schedule schedule, String title) {
        this.schedule = schedule;
        text.append("# ").append(title).append('\n');
    }

    /// Starts a scenario with a set that has not been created yet.
    static GoldenTrace of(SimSettings settings, String title) {
        Schedule schedule = new Schedule(settings, Mutation.NONE);
        schedule.sim().trace().keepAll();
        return new GoldenTrace(schedule, title);
    }

    /// Starts a scenario with a running set.
    static GoldenTrace ofRunning(SimSettings settings, String title) {
        Schedule schedule = new Schedule(settings, Mutation.NONE).started();
        // Wait until every readiness probe has passed.
        schedule.advance(3_000);
        schedule.sim().trace().keepAll();
        return new GoldenTrace(schedule, title);
    }

    Schedule schedule() {
        return schedule;
    }

    /// Appends a heading, runs the step, and appends its trace.
    GoldenTrace then(String heading, Runnable step) {
        take();
        text.append("\n-- ").append(heading).append("\n\n");
        step.run();
        take();
        return this;
    }

    private void take() {
        List<String> lines = schedule.sim().trace().takeAll(LEFT_OUT);
        text.append(lines.stream().map(line -> line + "\n").collect(Collectors.joining()));
    }

    void mustBe(String name) {
        take();
        Path path = CommittedFile.repository().resolve(DIRECTORY + name + ".txt");
        try {
            if (Boolean.getBoolean(ACCEPT)) {
                Files.createDirectories(path.getParent());
                Files.writeString(path, text);
            }
            assertThat(text.toString())
                    .as("%s%s.txt; if the new story is right: -D%s=true", DIRECTORY, name, ACCEPT)
                    .isEqualTo(Files.exists(path) ? Files.readString(path) : "");
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }
}
