package io.redisreplicaset.operator.archive;

import java.time.Duration;
import java.util.OptionalLong;

/// Turns the times that masters send into the *labels* of one stream. A label is the master's time, for as long as that
/// keeps step with the archiver's monotonic clock. Thread-safe.
///
/// ```
///             the master's clock jumps
///   IN STEP ───────────────────────────► IN DOUBT: no labels, so the window ends
///      ▲                                    │
///      ├── it jumps back ───────────────────┤
///      ├── after 5 s: subtract the jump ────┤ if the archiver's wall clock disagrees with it
///      └── after 2 min: take its time ──────┘ if the archiver's wall clock agrees
/// ```
///
/// The agreement must last, because pods on one Kubernetes node share their wall clock.
public final class ArchiveClock {
    /// A smaller step of a clock is no jump.
    public static final long TOLERANCE_MILLIS = 2_000;

    /// Twice the rate at which NTP may slew a clock.
    private static final long MILLIS_PER_DRIFT_MILLI = 1_000;

    private static final Duration SUBTRACT_AFTER = Duration.ofSeconds(5);
    private static final Duration ACCEPT_AFTER = Duration.ofMinutes(2);

    /// How far the first master may be ahead of the archiver's wall clock, and still set the time.
    private static final Duration MAX_FIRST_LEAD = Duration.ofMinutes(10);

    /// How long a jump stays reported, so that a poll sees it.
    private static final Duration REPORTED_FOR = Duration.ofMinutes(5);

    /// One reading of the archiver's clocks.
    ///
    /// @param steadyMillis monotonic, with an arbitrary origin
    public record Now(long wallMillis, long steadyMillis) {}

    private long lastLabel;
    private long connectedAt;

    // The label of one reading of the monotonic clock; unknown until the first notice.
    private boolean isSet;
    private long anchorLabel;
    private long anchorAt;

    /// The master's time minus the label.
    private long shiftMillis;

    private OptionalLong doubtSince = OptionalLong.empty();
    private boolean didClocksAgree;
    private String jump = "";
    private long jumpSeenAt;

    /// Continues an archive whose last label is this.
    public synchronized void continueAfter(long label) {
        lastLabel = label;
    }

    /// Notes that no further notice can be older than this.
    public synchronized void connecting(Now now) {
        connectedAt = now.steadyMillis;
    }

    /// The label of a time record, which may be of any age and of an earlier master; empty if its time is impossible.
    public synchronized OptionalLong ofRecord(long masterMillis, Now now) {
        long label = masterMillis - shiftMillis;
        boolean hasPresent = isSet || isInOrder(now.wallMillis);
        boolean isFuture = hasPresent && label > estimate(now) + tolerance(now);
        return doubtSince.isEmpty() && isInOrder(label) && !isFuture ? next(label) : OptionalLong.empty();
    }

    /// The label of a notice, which the present master has sent on this connection; empty while its clock is in doubt.
    public synchronized OptionalLong ofNotice(long masterMillis, Now now) {
        if (!isSet) {
            return ofFirstNotice(masterMillis, now);
        }
        boolean doClocksAgree = agreesWithWall(masterMillis, now);
        if (shiftMillis != 0 && isTimely(masterMillis, now)) {
            shiftMillis = 0;
        }
        long label = masterMillis - shiftMillis;
        boolean isInStep = doubtSince.isPresent() ? isTimely(label, now) : isPossible(label, now);
        if (isInStep && (shiftMillis == 0 || !doClocksAgree)) {
            long elapsed = now.steadyMillis - anchorAt;
            // A delayed notice would set the estimate back.
            if (label >= estimate(now) - elapsed / MILLIS_PER_DRIFT_MILLI) {
                anchor(label, now.steadyMillis);
            }
            return trusted(label);
        }
        if (!hasDoubtedEnough(masterMillis - estimate(now), doClocksAgree, now)) {
            return OptionalLong.empty();
        }
        if (doClocksAgree) {
            return accept(masterMillis, now);
        }
        shiftMillis = masterMillis - estimate(now);
        return trusted(masterMillis - shiftMillis);
    }

    /// Each change of the answer begins the doubt anew. So an agreement ends only at twice the tolerance, or jitter
    /// could keep the doubt up for ever.
    private boolean agreesWithWall(long masterMillis, Now now) {
        long maxMillis = doubtSince.isPresent() && didClocksAgree ? 2 * TOLERANCE_MILLIS : TOLERANCE_MILLIS;
        return Math.abs(masterMillis - now.wallMillis) <= maxMillis;
    }

    /// Without an estimate, the archive's last label and the archiver's wall clock are the only witnesses.
    private OptionalLong ofFirstNotice(long masterMillis, Now now) {
        long leadMillis = masterMillis - now.wallMillis;
        boolean isWallInOrder = isInOrder(now.wallMillis);
        if (isInOrder(masterMillis) && (leadMillis <= MAX_FIRST_LEAD.toMillis() || !isWallInOrder)) {
            // The notice has waited behind the backlog, at most since the connection began.
            anchor(masterMillis, Math.clamp(now.steadyMillis + leadMillis, connectedAt, now.steadyMillis));
            return trusted(masterMillis);
        }
        if (isWallInOrder) {
            noteJump(leadMillis, now);
            anchor(now.wallMillis, now.steadyMillis);
            shiftMillis = leadMillis;
            return trusted(now.wallMillis);
        }
        return hasDoubtedEnough(masterMillis - lastLabel, true, now) ? accept(masterMillis, now) : OptionalLong.empty();
    }

    private boolean hasDoubtedEnough(long jumpMillis, boolean doClocksAgree, Now now) {
        if (doubtSince.isEmpty()) {
            noteJump(jumpMillis - shiftMillis, now);
        }
        if (doubtSince.isEmpty() || doClocksAgree != didClocksAgree) {
            doubtSince = OptionalLong.of(now.steadyMillis);
            didClocksAgree = doClocksAgree;
        }
        return now.steadyMillis - doubtSince.getAsLong() >= (doClocksAgree ? ACCEPT_AFTER : SUBTRACT_AFTER).toMillis();
    }

    private void noteJump(long millis, Now now) {
        jump = Math.abs(millis) <= TOLERANCE_MILLIS
                ? "the archiver's clock has jumped"
                : "the master's clock has jumped " + seconds(millis) + (millis < 0 ? " back" : " ahead");
        jumpSeenAt = now.steadyMillis;
    }

    private static String seconds(long millis) {
        return Math.round(Math.abs(millis) / 1_000.0) + " s";
    }

    private OptionalLong accept(long masterMillis, Now now) {
        shiftMillis = 0;
        lastLabel = masterMillis;
        anchor(masterMillis, now.steadyMillis);
        return trusted(masterMillis);
    }

    private void anchor(long label, long steadyMillis) {
        isSet = true;
        anchorLabel = label;
        anchorAt = steadyMillis;
    }

    private OptionalLong trusted(long label) {
        doubtSince = OptionalLong.empty();
        return next(label);
    }

    /// A small step back gives no earlier label, nor one that a window may already end with.
    private OptionalLong next(long label) {
        lastLabel = label < lastLabel ? lastLabel + 1 : label;
        return OptionalLong.of(lastLabel);
    }

    private boolean isInOrder(long label) {
        return label >= lastLabel - TOLERANCE_MILLIS;
    }

    private boolean isTimely(long label, Now now) {
        return Math.abs(label - estimate(now)) <= tolerance(now);
    }

    private boolean isPossible(long label, Now now) {
        long ageMillis = estimate(now) - label;
        return isInOrder(label)
                && ageMillis >= -tolerance(now)
                && ageMillis <= now.steadyMillis - connectedAt + tolerance(now);
    }

    private long tolerance(Now now) {
        return TOLERANCE_MILLIS + (isSet ? (now.steadyMillis - anchorAt) / MILLIS_PER_DRIFT_MILLI : 0);
    }

    /// The label of the present, which no jump moves. It is the archiver's wall clock until a master has answered.
    public synchronized long estimate(Now now) {
        return isSet ? anchorLabel + now.steadyMillis - anchorAt : now.wallMillis;
    }

    /// Like [#estimate], but empty unless a master confirms it.
    public synchronized OptionalLong confirmed(Now now) {
        return isSet && doubtSince.isEmpty() ? OptionalLong.of(estimate(now)) : OptionalLong.empty();
    }

    /// A warning about a wrong clock or a recent jump; empty if there is none.
    public synchronized String warning(Now now) {
        if (shiftMillis != 0) {
            return "the master's clock is " + seconds(shiftMillis) + (shiftMillis < 0 ? " behind" : " ahead of")
                    + " the archive's times. Check the time synchronization of the Kubernetes nodes";
        }
        boolean isRecent = !jump.isEmpty() && now.steadyMillis - jumpSeenAt < REPORTED_FOR.toMillis();
        return isRecent ? jump + ". Check the time synchronization of the Kubernetes nodes" : "";
    }
}
