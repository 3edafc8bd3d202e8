package io.redisreplicaset.operator.source;

import io.redisreplicaset.operator.topology.model.SourceOutlook;

/// The sentences with which a user chooses between a set's data and its source's. A message gives the counts first,
/// then the remedies that lose nothing, and [#toReplace] last.
///
/// @param dataName the value that the annotations must quote
public record DataAdvice(SourceOutlook outlook, String dataName) {
    /// The advice for a set that may hold writes which its source lacks.
    public String forDiverged() {
        if (outlook.closure() == SourceOutlook.Closure.OTHER) {
            return counts() + ". " + forClosedSource("the source", outlook) + ". " + toReopen() + ". " + toReplace();
        }
        return counts() + ". If spec.source names the wrong server, correct it. If the source has lost data, this may"
                + " be the last copy: back it up, and keep clients away from the source. " + toOpen() + ". "
                + toReplace();
    }

    private String counts() {
        if (outlook.heldKeys().isEmpty() || outlook.sourceKeys().isEmpty()) {
            return "Compare DBSIZE here and on the source";
        }
        long ofSource = outlook.sourceKeys().getAsLong();
        return "It has " + keys(outlook.heldKeys().getAsLong()) + ", and the source has "
                + (ofSource < SourceOutlook.EXACT_KEYS ? "" : "about ") + keys(ofSource);
    }

    public String toOpen() {
        return "To accept writes with the current data, " + force();
    }

    /// The same where a second primary would result.
    public String toReopen() {
        return "Only if no other set accepts the writes, " + force();
    }

    private String force() {
        return "set the annotation " + DesiredSource.CUTOVER + "=" + DesiredSource.FORCE + dataName;
    }

    public String toReplace() {
        String held = outlook.heldKeys().isPresent() ? keys(outlook.heldKeys().getAsLong()) : "data";
        return "To erase its " + held + " and copy the source instead, set the annotation " + DesiredSource.REPLACE_DATA
                + "=" + dataName;
    }

    /// Explains why a source that is still replicated will get no more writes.
    public static String forClosedSource(String address, SourceOutlook outlook) {
        if (outlook.closure() == SourceOutlook.Closure.OWN) {
            return "An unfinished cut-over to this set has closed " + address
                    + ", so neither accepts writes. Request the cut-over again, or reopen the source";
        }
        return outlook.closedBy().isEmpty()
                ? "A cut-over has closed " + address + " or a set that it follows, so no more writes arrive. Follow"
                        + " the set that took over, or reopen the source if none did"
                : "No more writes arrive, because " + address + " has yielded to " + outlook.closedBy()
                        + ". Follow that set instead, which needs an approved full sync";
    }

    /// Like [#forClosedSource], for a sharded set, which cannot move to another cluster.
    public static String forClosedCluster(SourceOutlook outlook) {
        return outlook.closure() == SourceOutlook.Closure.OWN
                        || outlook.closedBy().isEmpty()
                ? forClosedSource("the source", outlook)
                : "No more writes arrive, because the source has yielded to " + outlook.closedBy()
                        + ". Import that set into a new sharded set";
    }

    private static String keys(long count) {
        return count + (count == 1 ? " key" : " keys");
    }
}
