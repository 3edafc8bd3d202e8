package io.redisreplicaset.datanode.command.client;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// One client's CLIENT TRACKING options and state, for client-side caching.
public final class Tracking {
    /// The CLIENT TRACKING mode, which decides for which keys the client receives invalidation messages.
    public enum Mode {
        /// All keys that the client has read.
        READ,
        /// Keys read by the command right after CLIENT CACHING YES.
        OPTIN,
        /// All keys read, except by the command right after CLIENT CACHING NO.
        OPTOUT,
        /// All keys that match one of the client's prefixes, whether read or not.
        BCAST
    }

    private final Mode mode;
    private final boolean skipsOwnChanges;
    private final long redirect;
    private final List<KeyBytes> prefixes = new ArrayList<>();
    private boolean hasCachingFlag;
    private boolean isRedirectBroken;

    /// @param redirect the id of the client that receives the invalidations; 0 for no redirection
    public Tracking(Mode mode, boolean skipsOwnChanges, long redirect) {
        this.mode = mode;
        this.skipsOwnChanges = skipsOwnChanges;
        this.redirect = redirect;
    }

    public Mode mode() {
        return mode;
    }

    public boolean isBroadcast() {
        return mode == Mode.BCAST;
    }

    /// NOLOOP: the client gets no invalidations for its own writes.
    public boolean skipsOwnChanges() {
        return skipsOwnChanges;
    }

    public long redirect() {
        return redirect;
    }

    /// The BCAST prefixes, sorted by bytes; an empty prefix matches all keys. The list is empty in other modes.
    public List<KeyBytes> prefixes() {
        return prefixes;
    }

    /// Whether the client has just sent CLIENT CACHING (either YES or NO), which affects its next command.
    public boolean hasCachingFlag() {
        return hasCachingFlag;
    }

    public void cachingFlag(boolean value) {
        hasCachingFlag = value;
    }

    /// Whether the keys read by the current command must be tracked.
    public boolean tracksReads() {
        return switch (mode) {
            case READ -> true;
            case OPTIN -> hasCachingFlag;
            case OPTOUT -> !hasCachingFlag;
            case BCAST -> false;
        };
    }

    /// Whether an invalidation was lost because the REDIRECT client had disconnected.
    public boolean isRedirectBroken() {
        return isRedirectBroken;
    }

    public void redirectIsBroken() {
        isRedirectBroken = true;
    }

    /// The REDIRECT client id: 0 without redirection, -1 if tracking is off.
    public static long redirectOf(@Nullable Tracking tracking) {
        return tracking == null ? -1 : tracking.redirect();
    }
}
