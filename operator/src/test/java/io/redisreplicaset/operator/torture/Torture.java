package io.redisreplicaset.operator.torture;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// The command behind `config/torture/run`: runs schedules on several sets in parallel until the time limit.
@Command(
        name = "torture",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = "Torments sets with faults under load, and checks every acknowledged write.")
public final class Torture implements Callable<Integer> {
    private static final int FAILED = 1;

    /// The maximum number of failed schedules to shrink. Each takes minutes; the others can be rerun manually.
    private static final int MAX_SHRUNK = 3;

    /// A pipeline must fit into the socket's buffers, or sending it to a frozen data node would block.
    private static final int MAX_PIPELINE = 256;

    @Option(names = "--minutes", paramLabel = "N", description = "No schedule begins later. Default: ${DEFAULT-VALUE}")
    private double minutes = 15;

    @Option(names = "--schedules", paramLabel = "N", description = "The maximum number of schedules to run.")
    private int schedules = Integer.MAX_VALUE;

    @Option(
            names = "--writes",
            paramLabel = "N",
            description = "Stop after N acknowledged writes in schedules that may lose none. Fewer are a failure.")
    private @Nullable Long writes;

    @Option(names = "--seed", paramLabel = "N", description = "Of the first schedule. Default: ${DEFAULT-VALUE}")
    private long firstSeed = 1;

    @Option(
            names = "--mode",
            paramLabel = "MODE",
            description = "quorum, fsync or async. Default: three schedules of four are quorum, the fourth is async.")
    private @Nullable Mode mode;

    @Option(
            names = "--events",
            paramLabel = "EVENTS",
            description =
                    "This schedule and no other, as a report prints it: \"1200+3000 freeze master; 2000 kill all\"")
    private @Nullable String events;

    @Option(names = "--lanes", paramLabel = "N", description = "Sets at a time. Default: ${DEFAULT-VALUE}")
    private int lanes = 3;

    @Option(
            names = {"--on", "--against"},
            paramLabel = "WHAT",
            description =
                    "local, cluster (that of `make cluster`), or sentinel: redis-server with three Sentinels, where"
                            + " losses must be found.")
    private SystemKind tormented = SystemKind.LOCAL;

    @Option(
            names = "--pause",
            paramLabel = "MICROS",
            description = "Of each client after each operation. Default: ${DEFAULT-VALUE}")
    private int pauseMicros = 2_000;

    @Option(
            names = "--pipeline",
            paramLabel = "N",
            description = "Elements that a client adds at once. Default: ${DEFAULT-VALUE}")
    private int pipeline = 1;

    @Option(
            names = "--porcupine",
            arity = "0",
            description = "Also check histories for linearizability. Async ones only with --mode async. Needs Go.")
    private boolean porcupine;

    @Option(
            names = "--linearizable-reads",
            description = "Turn on linearizable-reads, except in Async sets. Porcupine then checks reads too.")
    private boolean linearizableReads;

    @Option(
            names = "--self-election",
            description = "Turn on selfElection, and stop the coordinator around a fault of the master. "
                    + "Local only. The default mode is then quorum.")
    private boolean selfElection;

    @Option(
            names = "--cpu-limit",
            paramLabel = "MILLICORES",
            description = "Of each data node, which then also runs its JIT warm-up. Local only, and needs root.")
    private @Nullable Integer millicores;

    @Option(
            names = "--shrink",
            paramLabel = "MINUTES",
            description = "Time to look for the smallest schedule that still fails. Default: ${DEFAULT-VALUE}")
    private double shrinkMinutes = 4;

    private final Sandbox sandbox = Sandbox.ofThisProcess();
    private final Summary summary = new Summary();
    private final AtomicLong trials = new AtomicLong();
    private final AtomicLong shrunk = new AtomicLong();
    private long began;

    private Torture() {}

    public static void main(String... arguments) {
        CommandLine command = new CommandLine(new Torture()).setCaseInsensitiveEnumValuesAllowed(true);
        System.exit(command.execute(arguments));
    }

    @Override
    public Integer call() throws InterruptedException {
        if (pipeline < 1 || pipeline > MAX_PIPELINE) {
            print("--pipeline: expected 1 to " + MAX_PIPELINE + ", got " + pipeline);
            return CommandLine.ExitCode.USAGE;
        }
        if (selfElection && tormented != SystemKind.LOCAL) {
            print("--self-election needs --on local");
            return CommandLine.ExitCode.USAGE;
        }
        if (millicores != null && (tormented != SystemKind.LOCAL || millicores < CpuLimits.MIN_MILLICORES)) {
            print("--cpu-limit needs --on local and at least " + CpuLimits.MIN_MILLICORES + ", got " + millicores);
            return CommandLine.ExitCode.USAGE;
        }
        if (tormented == SystemKind.LOCAL && !sandbox.lacks().isEmpty()) {
            print("left out on this machine: " + sandbox.lacks()
                    + " (root, and the Debian packages nftables, iproute2 and e2fsprogs, are needed)");
        }
        began = System.nanoTime();
        List<Thread> threads = new ArrayList<>();
        for (int lane = 0; lane < lanes; lane++) {
            int own = lane;
            threads.add(Thread.ofPlatform().name("lane-" + lane).start(() -> work(own)));
        }
        for (Thread thread : threads) {
            thread.join();
        }
        if (porcupine) {
            print(summary.describePorcupine());
        }
        if (selfElection) {
            print(summary.selfElected() + " masters were self-elected");
        }
        print(summary.describeGuaranteed((System.nanoTime() - began) / 1e9));
        print(summary.describe());
        if (writes != null && !hasEnoughWrites()) {
            print("the run ended before " + writes + " writes that may not be lost: raise --minutes or --pipeline");
            return FAILED;
        }
        return foundWhatItMust() ? 0 : FAILED;
    }

    private boolean foundWhatItMust() {
        return switch (tormented) {
            case LOCAL, CLUSTER -> summary.failed() == 0 && !summary.isBroken();
            case SENTINEL -> {
                if (summary.lost() == 0) {
                    print("the harness found no loss where there must be one: it proves nothing");
                }
                yield summary.lost() > 0;
            }
        };
    }

    private void work(int lane) {
        try {
            for (long number = summary.next(); mayBegin(number); number = summary.next()) {
                long seed = firstSeed + number;
                Schedule schedule = events == null ? draw(seed) : Schedule.of(events);
                TrialReport report = run(lane, modeOf(seed), schedule, seed);
                summary.add(report);
                print(report.line());
                if (!report.hasPassed()) {
                    explain(lane, report);
                }
            }
        } catch (InterruptedException wanted) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException | OutOfMemoryError own) {
            summary.breakDown();
            print("the harness itself failed: " + own);
            own.printStackTrace();
        }
    }

    private Schedule draw(long seed) {
        return selfElection
                ? ScheduleDraw.withOutage(seed, tormented.faults())
                : ScheduleDraw.of(seed, tormented.faults());
    }

    private boolean mayBegin(long number) {
        return number < max() && isTimeLeft(minutes, began) && !hasEnoughWrites();
    }

    private boolean hasEnoughWrites() {
        return writes != null && summary.guaranteed() >= writes;
    }

    private long max() {
        return events == null || schedules < Integer.MAX_VALUE ? schedules : 1;
    }

    private static boolean isTimeLeft(double minutes, long since) {
        return System.nanoTime() - since < minutes * TimeUnit.MINUTES.toNanos(1);
    }

    private Mode modeOf(long seed) {
        return Optional.ofNullable(mode).orElse(seed % 4 == 0 && !selfElection ? Mode.ASYNC : Mode.QUORUM);
    }

    private TrialOptions optionsFor(Mode ofTrial) {
        boolean hasQuorum = ofTrial != Mode.ASYNC;
        return new TrialOptions(
                pauseMicros,
                pipeline,
                linearizableReads && hasQuorum,
                porcupine && (hasQuorum || mode == Mode.ASYNC),
                selfElection,
                Optional.ofNullable(millicores));
    }

    private TrialReport run(int lane, Mode ofTrial, Schedule schedule, long seed) throws InterruptedException {
        String name = "seed-" + seed + "-" + trials.incrementAndGet();
        Path directory = sandbox.work().resolve(name);
        Path logs = Path.of(System.getenv().getOrDefault("RRS_TORTURE_LOGS", "target/torture"))
                .resolve(name);
        try {
            TrialReport report;
            TrialOptions options = optionsFor(ofTrial);
            try (SystemUnderTest system = tormented.create(sandbox, lane, directory, ofTrial, options)) {
                report = new Trial(system, ofTrial, schedule, seed, options).run(directory, logs.toString());
            }
            if (!report.hasPassed() || events != null) {
                keepLogs(directory, logs);
            }
            remove(directory);
            return report;
        } catch (IOException failed) {
            throw new UncheckedIOException("seed " + seed, failed);
        }
    }

    private static void keepLogs(Path directory, Path logs) throws IOException {
        Files.createDirectories(logs);
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                if (file.toString().matches(".*\\.(log|json|yaml|tsv|html)")) {
                    Files.copy(file, logs.resolve(file.getFileName()), StandardCopyOption.REPLACE_EXISTING);
                }
            }
        }
    }

    private static void remove(Path directory) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }

    private void explain(int lane, TrialReport failed) throws InterruptedException {
        List<String> lines = new ArrayList<>();
        failed.violations().forEach(line -> lines.add("     " + line));
        lines.add("     logs: " + failed.logs());
        print(String.join("\n", lines));
        Schedule smallest = failed.schedule();
        if (tormented == SystemKind.LOCAL && shrinkMinutes > 0 && shrunk.incrementAndGet() <= MAX_SHRUNK) {
            long since = System.nanoTime();
            smallest = new Shrinker(
                            schedule -> failsAgain(lane, failed, schedule), () -> isTimeLeft(shrinkMinutes, since))
                    .smallest(failed.schedule());
        }
        print(String.format(
                Locale.ROOT,
                "     seed %d: the smallest schedule found that fails; once more:%n"
                        + "     make torture ARGS='--seed %d --mode %s%s --events \"%s\"'",
                failed.seed(),
                failed.seed(),
                failed.mode().name().toLowerCase(Locale.ROOT),
                optionsFor(failed.mode()).arguments(),
                smallest));
    }

    private boolean failsAgain(int lane, TrialReport failed, Schedule schedule) {
        try {
            return !run(lane, failed.mode(), schedule, failed.seed()).hasPassed();
        } catch (InterruptedException wanted) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private static synchronized void print(String lines) {
        System.out.println(lines);
        System.out.flush();
    }
}
