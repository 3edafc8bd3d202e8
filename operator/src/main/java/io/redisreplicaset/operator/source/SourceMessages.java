package io.redisreplicaset.operator.source;

import io.redisreplicaset.operator.api.SourceState;
import io.redisreplicaset.operator.source.DesiredSource.Source;
import io.redisreplicaset.operator.topology.model.SourceOutlook;
import io.redisreplicaset.operator.topology.model.SourceReport;
import java.util.Optional;
import java.util.OptionalLong;

/// Chooses the state of a replica set's import and explains it, for [SourceStatusReport]. An address from the spec
/// only ever describes what is being tried or refused. What was done comes from [SourceMemory].
final class SourceMessages {
    private final SourcePlanner input;
    private final DesiredSource desired;
    private final SourceReport report;
    private final SourceMemory memory;
    private final DataAdvice advice;
    private final String refusal;

    SourceMessages(SourcePlanner input, String refusal) {
        this.input = input;
        this.desired = input.desired();
        this.report = input.report();
        this.memory = input.memory();
        this.advice = new DataAdvice(report.outlook(), report.dataName());
        this.refusal = refusal;
    }

    Optional<SourceStatusReport> report() {
        Optional<Source> source = desired.source();
        return switch (report.stage()) {
            case NONE -> input.hasLostFence() ? withoutFence() : source.map(this::beforeImport);
            case AWAITING ->
                source.map(this::following).or(() -> Optional.of(closed()).filter(_ -> memory.needsCutover()));
            case FOLLOWING, TORN -> Optional.of(source.map(this::following).orElseGet(this::detached));
            case CUT_OVER ->
                memory.isEarlierCutover(report)
                        ? source.map(known -> connecting(known, refusal))
                        : Optional.of(cutOver());
            case YIELDED ->
                Optional.of(memory.successor().isEmpty() && !memory.isClosedStandby(report) ? yielding() : closed());
        };
    }

    private SourceStatusReport beforeImport(Source source) {
        return input.holdsData() ? holdsData(source, "The set holds data") : connecting(source, refusal);
    }

    private SourceStatusReport holdsData(Source source, String subject) {
        return withoutLag(
                SourceState.HOLDS_DATA,
                subject + ", and does not follow " + source.address() + ". It keeps its data and accepts writes. "
                        + advice.toReplace());
    }

    private SourceStatusReport connecting(Source source, String failure) {
        return failure.isEmpty()
                ? withoutLag(SourceState.CONNECTING, "The master is connecting to " + source.address())
                : withoutLag(SourceState.FAILING, failure);
    }

    private Optional<SourceStatusReport> withoutFence() {
        if (input.canRestoreFence()) {
            return Optional.of(closed());
        }
        if (desired.forces(report.dataName())) {
            return desired.source().map(this::beforeImport);
        }
        String primary = memory.successor().orElse("its source");
        return Optional.of(withoutLag(
                SourceState.DIVERGED,
                "The set lost its data, and accepts writes beside " + primary + ", because its data nodes are too old"
                        + " to be closed. Move the clients there, and copy the keys that they wrote here. "
                        + advice.toOpen() + ". " + advice.toReplace()));
    }

    private SourceStatusReport cutOver() {
        if (!report.isSettled()) {
            return withoutLag(
                    SourceState.CUTTING_OVER,
                    "The set takes writes. Keep its source until the master and a write quorum have saved the cut-over");
        }
        Optional<String> from = memory.cutOverFrom(report);
        String done = memory.successor()
                .map(successor -> "The set had yielded to " + successor + ", and was reopened by force")
                .orElse("The set was cut over" + from.map(" from "::concat).orElse(""));
        if (memory.wantsAnotherImport(desired, report)) {
            return holdsData(desired.source().orElseThrow(), done);
        }
        String how = report.note().isEmpty() || memory.successor().isPresent() ? "" : ": " + report.note();
        return withoutLag(
                SourceState.CUT_OVER,
                done + how + SourceOrigin.leftBehind(memory.origin())
                        + ". Remove spec.source before another import. Keep it only for a set that is to take the"
                        + " writes back");
    }

    /// Describes a read-only set that has no position in a source.
    private SourceStatusReport closed() {
        return memory.successor()
                .map(this::yielded)
                .orElseGet(() -> desired.source().map(this::startingOver).orElseGet(this::detached));
    }

    private SourceStatusReport startingOver(Source source) {
        return input.isEmpty()
                ? connecting(source, failure(source))
                : diverged("it no longer knows its position in " + source.address());
    }

    /// A primary must count as in use, or it would import its source without approval if it lost its data now.
    private SourceStatusReport yielding() {
        boolean couldImport = desired.source().isPresent() && !memory.needsCutover();
        SourceState state = memory.state()
                .filter(_ -> memory.wasInUse())
                .orElse(couldImport ? SourceState.HOLDS_DATA : SourceState.CUTTING_OVER);
        return withoutLag(state, "The set is read-only, and waits for a write quorum to commit its yield");
    }

    private SourceStatusReport yielded(String successor) {
        String next = desired.source()
                .map(this::failingBack)
                .orElse("To follow that set, name it in spec.source. " + advice.toReopen());
        return withoutLag(
                SourceState.YIELDED, "The set has yielded its writes to " + successor + ", and is read-only. " + next);
    }

    private String failingBack(Source source) {
        String error = error(source);
        if (report.mayFailBack() && error.isEmpty()) {
            return "It is connecting to " + source.address();
        }
        String why = report.mayFailBack()
                ? TlsAdvice.addTo(error)
                : "its master cannot prove that the data is unchanged since then";
        return "It cannot follow " + source.address() + " by partial resync: " + why
                + ". Check that spec.source names the set that took over. " + advice.toReopen() + ". "
                + advice.toReplace();
    }

    private SourceStatusReport detached() {
        return withoutLag(
                SourceState.DETACHED,
                "spec.source was removed without a cut-over, so the set stays read-only. Restore it to resume"
                        + " replication. " + advice.toOpen());
    }

    private SourceStatusReport diverged(String why) {
        return withLag(SourceState.DIVERGED, "The set keeps its data: " + why + ". " + advice.forDiverged());
    }

    private SourceStatusReport following(Source source) {
        String address = source.address();
        String error = error(source);
        if (report.cutover() == SourceReport.Cutover.FENCING) {
            return withLag(
                    SourceState.CUTTING_OVER,
                    address + " may refuse writes already, and the cut-over waits: " + report.note());
        }
        // The master's link and error concern another server until it has the current settings.
        if (failure(source).isEmpty() && !desired.hasToken(report.token())) {
            return connecting(source, "");
        }
        if (failure(source).isEmpty() && report.link() == SourceReport.Link.DIVERGED) {
            return diverged(error);
        }
        if (!error.isEmpty()) {
            return withLag(SourceState.FAILING, "The set does not follow " + address + ": " + TlsAdvice.addTo(error));
        }
        return switch (report.link()) {
            case NONE, DOWN, DIVERGED -> connecting(source, "");
            case SYNC -> withoutLag(SourceState.COPYING, "The master is doing a full sync from " + address);
            case UP -> linked(address);
        };
    }

    private SourceStatusReport linked(String address) {
        if (report.isSourceClosed()) {
            boolean resumes = report.outlook().closure() == SourceOutlook.Closure.OWN
                    && desired.cutover().isPresent();
            return resumes
                    ? withLag(SourceState.CUTTING_OVER, address + " refuses writes already, and the cut-over resumes")
                    : withLag(SourceState.SOURCE_CLOSED, DataAdvice.forClosedSource(address, report.outlook()));
        }
        return switch (report.cutover()) {
            case NONE, FAILED ->
                withLag(SourceState.FOLLOWING, "The set follows " + address + ", and is read-only" + caveats());
            case WAITING, HOLDING, FENCING -> withLag(SourceState.CUTTING_OVER, "The cut-over waits: " + report.note());
        };
    }

    private String caveats() {
        String warning = report.outlook().warning();
        return SourceOrigin.leftBehind(memory.origin()) + (warning.isEmpty() ? "" : ". Warning: " + warning);
    }

    /// Why the operator cannot instruct the master; empty if it can.
    private String failure(Source source) {
        return source.access() instanceof SourceAccess.Lacking(String why) ? why : refusal;
    }

    private String error(Source source) {
        return failure(source).isEmpty() ? report.error() : failure(source);
    }

    private SourceStatusReport withoutLag(SourceState state, String message) {
        return new SourceStatusReport(state, message, OptionalLong.empty(), report.dataName());
    }

    /// Includes the replication lag, except before the first full sync, when it is undefined.
    private SourceStatusReport withLag(SourceState state, String message) {
        return report.stage().hasCopy()
                ? new SourceStatusReport(state, message, OptionalLong.of(report.lagSeconds()), report.dataName())
                : withoutLag(state, message);
    }
}
