package io.redisreplicaset.datanode.type.json.dialect;

import static io.redisreplicaset.datanode.type.json.dialect.Disagreement.refuseIf;

import io.redisreplicaset.datanode.text.Ascii;
import io.redisreplicaset.datanode.type.json.dialect.Dialect.Trait;
import io.redisreplicaset.datanode.type.json.path.Match;
import io.redisreplicaset.datanode.type.json.path.MatchViews;
import io.redisreplicaset.datanode.type.json.store.JsonLocation;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;

/// The locations that the source replaces or deletes correctly. It turns them into text for that, which is ambiguous
/// for some names: RedisJSON joins the steps with commas, and valkey-json builds a JSON Pointer without its escapes.
final class LocationRules {
    private static final Comparator<JsonLocation> BY_TEXT =
            Comparator.comparing(LocationRules::textOf, Arrays::compareUnsigned);

    private LocationRules() {}

    static void check(Dialect dialect, List<Match> matches) {
        for (Match match : matches) {
            for (JsonLocation step = match.location(); !step.isRoot(); step = step.parent()) {
                byte[] name = step.name();
                if (name != null) {
                    checkName(dialect, name, matches.size() > 1);
                }
            }
        }
        if (dialect.has(Trait.SKIPS_BY_PREFIX) && matches.size() > 1) {
            checkPrefixes(matches);
        }
    }

    private static void checkName(Dialect dialect, byte[] name, boolean isOneOfSeveral) {
        if (dialect.has(Trait.VALKEY)) {
            refuseIf(
                    ValueRules.contains(name, '/') || ValueRules.contains(name, '~'),
                    "a member name that contains / or ~");
        } else {
            refuseIf(
                    isOneOfSeveral && ValueRules.contains(name, ','),
                    "several matches whose member names contain commas");
        }
    }

    private static void checkPrefixes(List<Match> matches) {
        List<JsonLocation> sorted =
                MatchViews.sortedLocations(matches, (a, b) -> Arrays.compare(a.steps(), b.steps(), BY_TEXT));
        for (int i = 1; i < sorted.size(); i++) {
            JsonLocation first = sorted.get(i - 1);
            JsonLocation[] second = sorted.get(i).steps();
            if (first.depth() <= second.length) {
                JsonLocation peer = second[first.depth() - 1];
                refuseIf(
                        peer.parent().equals(first.parent()) && startsWith(textOf(peer), textOf(first)),
                        "several matches of which one's name or index starts with another's");
            }
        }
    }

    private static boolean startsWith(byte[] text, byte[] prefix) {
        return text.length >= prefix.length && Arrays.equals(text, 0, prefix.length, prefix, 0, prefix.length);
    }

    private static byte[] textOf(JsonLocation step) {
        byte[] name = step.name();
        return name != null ? name : Ascii.bytes(Integer.toString(step.index()));
    }
}
