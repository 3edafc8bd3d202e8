package io.redisreplicaset.operator.failover;

import io.redisreplicaset.operator.api.Phase;
import io.redisreplicaset.operator.api.Reason;
import io.redisreplicaset.operator.topology.model.Action;
import io.redisreplicaset.operator.topology.model.ClusterView;
import io.redisreplicaset.operator.topology.model.Deadlines;
import io.redisreplicaset.operator.topology.model.Reachability;
import io.redisreplicaset.operator.topology.model.Voter;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/// Reports an election that cannot be held: the cause, the missing voters, and the command that continues without them.
final class BlockedElection {
    private BlockedElection() {}

    /// @param forecast the result that keeps the election from starting
    /// @param actions those to execute meanwhile
    static FailoverStep step(
            ClusterView view, CoordinatorState memory, String why, ElectionResult forecast, List<Action> actions) {
        List<String> missing = view.record().voters().stream()
                .filter(voter -> voter.isNamed() && view.fresh(voter).isEmpty() && !view.isGone(voter))
                .map(Voter::name)
                .distinct()
                .toList();
        boolean needsDecision = forecast instanceof ElectionResult.Lacking lacking
                && (lacking.isRisk() || missing.stream().anyMatch(name -> isOverdue(view, memory, name)));
        boolean anyAnswers = view.observed().nodes().stream()
                .anyMatch(node -> view.fresh(node).isPresent());
        PolicyOutlook policy = policyOutlook(view, memory);
        String advice = why
                + notIntact(view)
                + ignoredApproval(view)
                + policy.note()
                + (missing.isEmpty() ? "" : ". Wait for or restore " + String.join(", ", missing))
                + (anyAnswers ? ". To accept data loss and continue with the reachable nodes, " + approval(view) : "");
        List<Action> all = new ArrayList<>();
        all.add(Action.emit(Reason.FAILOVER_BLOCKED, why));
        if (needsDecision) {
            all.add(Action.emit(Reason.DATA_LOSS_RISK, advice));
        }
        all.addAll(actions);
        all.add(new Action.WaitUntil(view.now().plus(Deadlines.COMMAND_RETRY), why));
        CoordinatorState next =
                forecast instanceof ElectionResult.Lacking ? policy.memory().blockedAt(view.now()) : policy.memory();
        return new FailoverStep(all, next, Phase.BLOCKED, advice);
    }

    /// @param note says when the [LossPolicy] acts, or why it does not
    private record PolicyOutlook(String note, CoordinatorState memory) {}

    private static PolicyOutlook policyOutlook(ClusterView view, CoordinatorState memory) {
        if (view.intent().acceptDataLossAfter().isEmpty()) {
            return new PolicyOutlook("", memory);
        }
        LossPolicy policy = LossPolicy.forecast(view);
        Optional<LossCountdown> continued = memory.outage()
                .lossCountdown()
                .filter(_ -> policy.keepsCountdown())
                .map(running -> running.continuedTo(view.now()));
        Optional<String> refusal = policy.refusal();
        if (refusal.isPresent()) {
            return new PolicyOutlook(
                    ". " + LossPolicy.FIELD + " does not apply: " + refusal.get(),
                    continued
                            .map(running -> memory.with(memory.outage().with(running)))
                            .orElse(memory));
        }
        LossCountdown countdown = continued.orElseGet(() -> LossCountdown.begin(view));
        Instant end = countdown.end(policy).truncatedTo(ChronoUnit.SECONDS);
        return new PolicyOutlook(
                ". " + LossPolicy.FIELD + " accepts the loss at " + end,
                memory.with(memory.outage().with(countdown)));
    }

    private static String notIntact(ClusterView view) {
        List<String> names = view.record().voters().stream()
                .filter(voter ->
                        view.fresh(voter).filter(status -> !status.intact()).isPresent())
                .map(Voter::name)
                .toList();
        return names.isEmpty() ? "" : ". " + String.join(", ", names) + " may have lost writes, as after a kill";
    }

    private static boolean isOverdue(ClusterView view, CoordinatorState memory, String voter) {
        return memory.outage().hasLasted(Deadlines.MISSING_VOTER, view.now())
                && !new Reachability(view).isLoading(voter);
    }

    private static String ignoredApproval(ClusterView view) {
        OptionalLong named = view.intent().allowDataLoss();
        return named.isEmpty() || DataLossElection.isApproved(view)
                ? ""
                : ". allow-data-loss is ignored: expected " + view.record().epoch() + ", got " + named.getAsLong();
    }

    private static String approval(ClusterView view) {
        String annotation =
                "redisreplicaset.io/allow-data-loss=" + view.record().epoch();
        return view.intent()
                .namespace()
                .map(namespace -> "run: kubectl annotate --overwrite -n " + namespace + " rrs "
                        + view.intent().setName() + " " + annotation)
                .orElse("set the annotation " + annotation);
    }
}
