package io.redisreplicaset.operator.plugin;

import io.fabric8.kubernetes.client.KubernetesClientException;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.plugin.BigKeyProbe.Sizes;
import io.redisreplicaset.operator.plugin.TrafficProbe.Traffic;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// `kubectl rrs top SET`: probes all masters at once, and merges their results. The scan for big keys follows the
/// tracking, in which its own commands would otherwise show up.
@Command(
        name = "top",
        description = "Shows the hot keys, the busy slots and the big keys. Exits with 1 if a data node could not be"
                + " examined.")
final class TopCommand extends PluginCommand {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    /// The limit of HOTKEYS START.
    private static final int MAX_COUNT = 64;

    private static final int MAX_SECONDS = 3600;

    /// Further shards are examined afterwards.
    private static final int MAX_CONNECTIONS = 32;

    @Option(
            names = "--seconds",
            paramLabel = "SECONDS",
            description = "How long to track hot keys and slots; 0 skips that. Default: ${DEFAULT-VALUE}")
    private int seconds = 10;

    @Option(
            names = "--scan-seconds",
            paramLabel = "SECONDS",
            description = "The time limit of the scan for big keys; 0 skips it. Default: ${DEFAULT-VALUE}")
    private int scanSeconds = 30;

    @Option(names = "--count", paramLabel = "ROWS", description = "Rows per table. Default: ${DEFAULT-VALUE}")
    private int count = 10;

    @Option(
            names = "--node",
            paramLabel = "NODE",
            description = "Examines this data node, such as a replica, instead of the masters.")
    private @Nullable String node;

    private boolean hasFailed;

    private record Member(TargetSet.Single set, String pod) {
        boolean isShard() {
            return set.resource().getSpec().shard() != null;
        }
    }

    @FunctionalInterface
    private interface Probe<T> {
        T run(Member member, PacedNode node) throws PluginException, IOException, InterruptedException;
    }

    private record Finding<T>(String pod, T result) {}

    @Override
    void checkOptions() throws PluginException {
        requireRange("--seconds", seconds, 0, MAX_SECONDS);
        requireRange("--scan-seconds", scanSeconds, 0, MAX_SECONDS);
        requireRange("--count", count, 1, MAX_COUNT);
        if (seconds == 0 && scanSeconds == 0) {
            throw new PluginException("--seconds and --scan-seconds are both 0, which leaves nothing to show");
        }
    }

    private static void requireRange(String option, int value, int min, int max) throws PluginException {
        if (value < min || value > max) {
            throw new PluginException(option + ": expected " + min + " to " + max + ", got " + value);
        }
    }

    @Override
    int run(TargetSet target) throws PluginException, IOException, InterruptedException {
        List<Member> members =
                node == null ? masters(target) : List.of(new Member(target.ownerOf("--node", node), node));
        if (!members.isEmpty() && seconds > 0) {
            showTraffic(members);
        }
        if (!members.isEmpty() && scanSeconds > 0) {
            showSizes(members);
        }
        return hasFailed ? 1 : 0;
    }

    private List<Member> masters(TargetSet target) {
        List<RedisReplicaSet> sets = target.replicaSets();
        List<Member> members = new ArrayList<>();
        for (String name : target.replicaSetNames()) {
            Optional<RedisReplicaSet> set = sets.stream()
                    .filter(each -> each.getMetadata().getName().equals(name))
                    .findFirst();
            String master = set.map(each -> each.getStatus().master()).orElse(null);
            if (set.isEmpty()) {
                fail(name, "it does not exist");
            } else if (set.get().getSpec().hibernated()) {
                fail(name, "it is hibernated and has no pods");
            } else if (master == null) {
                fail(name, "it has no master. Name a data node with --node");
            } else {
                members.add(new Member(target.single(set.get()), master));
            }
        }
        return members;
    }

    private void showTraffic(List<Member> members) throws InterruptedException {
        warn("Tracking the commands of " + describe(members) + " for " + seconds + " s");
        List<Finding<Traffic>> findings = probe(
                members,
                (member, paced) ->
                        new TrafficProbe(paced, member.isShard(), seconds, count).measure(resetCommand(member)));
        findings.forEach(each -> each.result().note().ifPresent(note -> note(each.pod(), note)));
        if (!findings.isEmpty()) {
            TopText.traffic(results(findings), members.getFirst().isShard(), count)
                    .forEach(this::print);
            print("");
        }
    }

    private static String resetCommand(Member member) {
        return "kubectl rrs cli -n " + member.set().named().namespace() + " rrs/"
                + member.set().name() + " --node " + member.pod() + " -- HOTKEYS RESET";
    }

    private void showSizes(List<Member> members) throws InterruptedException {
        warn("Scanning the keys of " + describe(members) + " for up to " + scanSeconds + " s");
        List<Finding<Sizes>> findings =
                probe(members, (member, paced) -> new BigKeyProbe(paced, scanSeconds, count).measure(member.isShard()));
        findings.forEach(each -> each.result().notes().forEach(note -> note(each.pod(), note)));
        if (!findings.isEmpty()) {
            TopText.sizes(results(findings), count).forEach(this::print);
        }
    }

    private static String describe(List<Member> members) {
        return members.size() == 1 ? members.getFirst().pod() : members.size() + " masters";
    }

    private static <T> List<T> results(List<Finding<T>> findings) {
        return findings.stream().map(Finding::result).toList();
    }

    /// Runs a probe on each data node. One that fails is reported, and does not hide the others.
    private <T> List<Finding<T>> probe(List<Member> members, Probe<T> probe) throws InterruptedException {
        List<Callable<T>> tasks = members.stream()
                .<Callable<T>>map(member -> () -> connectAndRun(member, probe))
                .toList();
        List<Finding<T>> findings = new ArrayList<>();
        try (ExecutorService threads =
                Executors.newFixedThreadPool(MAX_CONNECTIONS, Thread.ofVirtual().factory())) {
            List<Future<T>> futures = threads.invokeAll(tasks);
            for (int i = 0; i < members.size(); i++) {
                String pod = members.get(i).pod();
                if (futures.get(i).state() == Future.State.SUCCESS) {
                    findings.add(new Finding<>(pod, futures.get(i).resultNow()));
                } else {
                    fail(pod, reason(futures.get(i).exceptionNow()));
                }
            }
        }
        return findings;
    }

    private static String reason(Throwable failure) {
        if (failure instanceof PluginException
                || failure instanceof IOException
                || failure instanceof KubernetesClientException) {
            return PluginException.messageOf(failure);
        }
        throw new IllegalStateException(failure);
    }

    private static <T> T connectAndRun(Member member, Probe<T> probe)
            throws PluginException, IOException, InterruptedException {
        TargetSet.Single set = member.set();
        try (PortForwards forwards = new PortForwards(set.named());
                PodConnection connection = PodConnection.open(
                        forwards, set, member.pod(), PodConnection.Login.defaultUser(set), TIMEOUT)) {
            return probe.run(member, PacedNode.of(connection));
        }
    }

    private void fail(String subject, String why) {
        hasFailed = true;
        note(subject, "not examined: " + why);
    }

    private void note(String subject, String text) {
        warn(TerminalText.line(subject + ": " + text));
    }
}
