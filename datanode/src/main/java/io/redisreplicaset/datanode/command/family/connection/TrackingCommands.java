package io.redisreplicaset.datanode.command.family.connection;

import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.command.client.KeyBytes;
import io.redisreplicaset.datanode.command.client.Tracking;
import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.resp.RespWriter;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// CLIENT TRACKING, CACHING, GETREDIR and TRACKINGINFO, for client-side caching.
final class TrackingCommands {
    private static final KeyBytes ALL_KEYS = new KeyBytes(new byte[0]);

    private TrackingCommands() {}

    static void tracking(Invocation in) {
        TrackingOptions options = TrackingOptions.read(in);
        if (in.is(2, "on")) {
            Tracking before = in.client().tracking();
            options.requireCompatibleWith(before);
            List<KeyBytes> prefixes = new ArrayList<>(options.prefixes());
            if (options.isBroadcast()) {
                requireNoOverlap(before == null ? List.of() : before.prefixes(), prefixes);
                if (prefixes.isEmpty()) {
                    prefixes.add(ALL_KEYS);
                }
            }
            in.node().invalidations().track(in.client(), options.tracking(), prefixes);
        } else if (in.is(2, "off")) {
            in.node().invalidations().stop(in.client());
        } else {
            throw ErrorReply.syntax();
        }
        in.reply().ok();
    }

    /// Rejects overlapping prefixes, which would invalidate a key twice.
    private static void requireNoOverlap(List<KeyBytes> present, List<KeyBytes> added) {
        for (int i = 0; i < added.size(); i++) {
            KeyBytes prefix = added.get(i);
            for (KeyBytes other : present) {
                requireNoOverlap(prefix, other, "an existing prefix");
            }
            for (KeyBytes other : added.subList(i + 1, added.size())) {
                requireNoOverlap(prefix, other, "another provided prefix");
            }
        }
    }

    private static void requireNoOverlap(KeyBytes prefix, KeyBytes other, String which) {
        if (prefix.startsWith(other) || other.startsWith(prefix)) {
            throw new ErrorReply("ERR Prefix '" + text(prefix) + "' overlaps with " + which + " '" + text(other)
                    + "'. Prefixes for a single client must not overlap.");
        }
    }

    private static String text(KeyBytes prefix) {
        return new String(prefix.bytes(), StandardCharsets.UTF_8);
    }

    static void caching(Invocation in) {
        Tracking tracking = in.client().tracking();
        if (tracking == null) {
            throw new ErrorReply("ERR CLIENT CACHING can be called only when the client is in tracking mode with OPTIN"
                    + " or OPTOUT mode enabled");
        }
        if (in.is(2, "yes")) {
            requireMode(tracking, Tracking.Mode.OPTIN, "YES");
        } else if (in.is(2, "no")) {
            requireMode(tracking, Tracking.Mode.OPTOUT, "NO");
        } else {
            throw ErrorReply.syntax();
        }
        tracking.cachingFlag(true);
        in.reply().ok();
    }

    private static void requireMode(Tracking tracking, Tracking.Mode wanted, String word) {
        if (tracking.mode() != wanted) {
            throw new ErrorReply(
                    "ERR CLIENT CACHING " + word + " is only valid when tracking is enabled in " + wanted + " mode.");
        }
    }

    static void info(Invocation in) {
        Tracking tracking = in.client().tracking();
        RespWriter reply = in.reply();
        reply.map(3);
        reply.bulk("flags");
        List<String> flags = flags(tracking);
        reply.set(flags.size());
        flags.forEach(reply::bulk);
        reply.bulk("redirect");
        reply.integer(Tracking.redirectOf(tracking));
        reply.bulk("prefixes");
        List<KeyBytes> prefixes = tracking == null ? List.of() : tracking.prefixes();
        reply.array(prefixes.size());
        prefixes.forEach(prefix -> reply.bulk(prefix.bytes()));
    }

    private static List<String> flags(@Nullable Tracking tracking) {
        if (tracking == null) {
            return List.of("off");
        }
        List<String> flags = new ArrayList<>(List.of("on"));
        switch (tracking.mode()) {
            case READ -> {}
            case OPTIN -> addWithCaching(flags, "optin", "caching-yes", tracking);
            case OPTOUT -> addWithCaching(flags, "optout", "caching-no", tracking);
            case BCAST -> flags.add("bcast");
        }
        if (tracking.skipsOwnChanges()) {
            flags.add("noloop");
        }
        if (tracking.isRedirectBroken()) {
            flags.add("broken_redirect");
        }
        return List.copyOf(flags);
    }

    private static void addWithCaching(List<String> flags, String mode, String caching, Tracking tracking) {
        flags.add(mode);
        if (tracking.hasCachingFlag()) {
            flags.add(caching);
        }
    }
}
