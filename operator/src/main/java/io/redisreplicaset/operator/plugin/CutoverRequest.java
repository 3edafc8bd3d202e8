package io.redisreplicaset.operator.plugin;

import io.redisreplicaset.operator.api.OriginKind;
import io.redisreplicaset.operator.api.OriginStatus;
import io.redisreplicaset.operator.api.Phase;
import io.redisreplicaset.operator.api.SourceState;
import io.redisreplicaset.operator.api.SourceStatus;
import io.redisreplicaset.operator.source.CutoverMode;
import io.redisreplicaset.operator.source.DesiredSource;
import io.redisreplicaset.operator.source.SourceOrigin;
import java.util.Optional;

/// Judges one run of `cutover` by the set's status. A request succeeds only if it moved the writes, from the source
/// that the spec named, and at least as safely as requested. Pure.
///
/// @param before the set before the request
record CutoverRequest(ImportingSet before, CutoverMode mode) {
    /// Whether the request lacks only a master or its link to the source, which usually return within seconds. A forced
    /// cut-over needs no link.
    boolean awaitsLink() {
        SourceStatus source = before.source();
        return !isIgnored()
                && source != null
                && source.state() == SourceState.CONNECTING
                && (mode != CutoverMode.FORCED || source.dataName() == null);
    }

    /// Whether the operator carries out no request of this set.
    private boolean isIgnored() {
        return before.phase() == Phase.PAUSED || before.phase() == Phase.INVALID;
    }

    /// Returns the message for a repeated command; empty unless the set has its writes from an earlier cut-over from
    /// the source that the spec names.
    Optional<String> doneEarlier() {
        SourceStatus source = before.source();
        if (source == null || source.state() != SourceState.CUT_OVER || source.successor() != null) {
            return Optional.empty();
        }
        return before.origin()
                .filter(origin -> origin.kind() == OriginKind.CUT_OVER
                        && SourceOrigin.isSame(
                                origin.from(), before.wantedSource().orElse("")))
                .map(origin -> "Nothing was done now, because the set was cut over earlier"
                        + (origin.time() == null ? "" : ", at " + origin.time())
                        + ", and has imported nothing since. "
                        + (origin.caveats().isEmpty() ? "" : origin.caveats() + " ")
                        + "The source was not checked now");
    }

    /// Returns the value of the annotation `cutover`. Fails if the request cannot run now, because it would stay
    /// pending and run unexpectedly later.
    String annotation() throws PluginException {
        String name = before.resource().getMetadata().getName();
        if (isIgnored()) {
            throw new PluginException(name + " cannot be cut over now: " + before.phaseReason());
        }
        if (before.isIn(SourceState.CUT_OVER)) {
            throw new PluginException(
                    "nothing was done, because " + name + " already accepts writes, and its status.origin does not show"
                            + " that it has them from spec.source. To import, remove spec.source and add it back");
        }
        SourceStatus source = before.source();
        if (source == null || source.dataName() == null) {
            throw new PluginException(before.sourceMessage());
        }
        if (mode == CutoverMode.FORCED) {
            return DesiredSource.FORCE + source.dataName();
        }
        if (!before.isIn(SourceState.FOLLOWING, SourceState.SOURCE_CLOSED, SourceState.CUTTING_OVER)) {
            throw new PluginException("the set is not replicating from its source. " + before.sourceMessage());
        }
        return mode == CutoverMode.UNFENCED ? DesiredSource.UNFENCED : DesiredSource.SAFE;
    }

    /// Returns the message for the user; empty if the writes have not moved.
    ///
    /// @param after the set once the operator has removed the annotation
    /// @throws PluginException if another cut-over than the requested one took place
    Optional<String> outcome(ImportingSet after) throws PluginException {
        if (before.isIn(SourceState.YIELDED)) {
            return Optional.of("The set was reopened by force, and accepts writes")
                    .filter(_ -> isInUse(after));
        }
        Optional<OriginStatus> done = after.origin()
                .filter(origin ->
                        origin.kind() == OriginKind.CUT_OVER && !after.origin().equals(before.origin()));
        if (done.isPresent() && mode != CutoverMode.FORCED) {
            requireRequested(done.get());
        }
        if (after.isIn(SourceState.CUT_OVER)) {
            return Optional.of(after.sourceMessage());
        }
        // Without spec.source, status.source is cleared right after the cut-over.
        boolean neededForce = mode == CutoverMode.FORCED && before.isIn(SourceState.DETACHED, SourceState.DIVERGED);
        return done.map(origin -> (origin.sentence() + ". " + origin.caveats()).strip())
                .or(() -> Optional.of("The set accepts writes").filter(_ -> neededForce && isInUse(after)));
    }

    private void requireRequested(OriginStatus done) throws PluginException {
        String wanted = before.wantedSource().orElse(done.from());
        if (!SourceOrigin.isSame(wanted, done.from())) {
            throw new PluginException("the set was cut over from " + done.from() + ", not from " + wanted);
        }
        if (!done.warning().isEmpty() && !done.warning().equals(mode.warning())) {
            throw new PluginException("another request has cut the set over. " + done.warning());
        }
    }

    private static boolean isInUse(ImportingSet set) {
        return set.source() == null || set.isIn(SourceState.CUT_OVER, SourceState.HOLDS_DATA);
    }
}
