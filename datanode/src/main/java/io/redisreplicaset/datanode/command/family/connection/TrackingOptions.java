package io.redisreplicaset.datanode.command.family.connection;

import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.command.client.KeyBytes;
import io.redisreplicaset.datanode.command.client.Tracking;
import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.text.Ascii;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Parses and validates the options of CLIENT TRACKING ON.
final class TrackingOptions {
    private static final int FIRST = 3;

    private final List<KeyBytes> prefixes = new ArrayList<>();
    private long redirect;
    private boolean isBroadcast;
    private boolean isOptIn;
    private boolean isOptOut;
    private boolean isNoLoop;

    private TrackingOptions() {}

    /// Parses the tracking options from the request.
    ///
    /// @throws ErrorReply if an option is unknown or the REDIRECT client does not exist
    static TrackingOptions read(Invocation in) {
        TrackingOptions options = new TrackingOptions();
        for (int i = FIRST; i < in.count(); i++) {
            boolean hasValue = i + 1 < in.count();
            switch (Ascii.lowerCase(in.text(i))) {
                case "redirect" -> options.redirect(in, ++i, hasValue);
                case "prefix" -> options.prefix(in, ++i, hasValue);
                case "bcast" -> options.isBroadcast = true;
                case "optin" -> options.isOptIn = true;
                case "optout" -> options.isOptOut = true;
                case "noloop" -> options.isNoLoop = true;
                default -> throw ErrorReply.syntax();
            }
        }
        return options;
    }

    private void redirect(Invocation in, int index, boolean hasValue) {
        if (!hasValue) {
            throw ErrorReply.syntax();
        }
        if (redirect != 0) {
            throw new ErrorReply("ERR A client can only redirect to a single other client");
        }
        redirect = in.longArgument(index);
        if (in.node().clients().find(redirect) == null) {
            throw new ErrorReply("ERR The client ID you want redirect to does not exist");
        }
    }

    private void prefix(Invocation in, int index, boolean hasValue) {
        if (!hasValue) {
            throw ErrorReply.syntax();
        }
        prefixes.add(new KeyBytes(in.bytes(index)));
    }

    /// Checks that tracking can be turned on with these options.
    ///
    /// @param before the client's current tracking state; null if tracking is off
    /// @throws ErrorReply if the options conflict with each other or with that state
    void requireCompatibleWith(@Nullable Tracking before) {
        if (!isBroadcast && !prefixes.isEmpty()) {
            throw new ErrorReply("ERR PREFIX option requires BCAST mode to be enabled");
        }
        if (before != null && before.isBroadcast() != isBroadcast) {
            throw mustStopFirst("BCAST mode on/off");
        }
        if (isBroadcast && (isOptIn || isOptOut)) {
            throw new ErrorReply("ERR OPTIN and OPTOUT are not compatible with BCAST");
        }
        if (isOptIn && isOptOut) {
            throw new ErrorReply("ERR You can't specify both OPTIN mode and OPTOUT mode");
        }
        if (before != null
                && ((isOptIn && before.mode() == Tracking.Mode.OPTOUT)
                        || (isOptOut && before.mode() == Tracking.Mode.OPTIN))) {
            throw mustStopFirst("OPTIN/OPTOUT mode");
        }
    }

    private static ErrorReply mustStopFirst(String what) {
        return new ErrorReply("ERR You can't switch " + what
                + " before disabling tracking for this client, and then re-enabling it with a different mode.");
    }

    boolean isBroadcast() {
        return isBroadcast;
    }

    List<KeyBytes> prefixes() {
        return prefixes;
    }

    Tracking tracking() {
        return new Tracking(mode(), isNoLoop, redirect);
    }

    private Tracking.Mode mode() {
        if (isBroadcast) {
            return Tracking.Mode.BCAST;
        }
        if (isOptIn) {
            return Tracking.Mode.OPTIN;
        }
        return isOptOut ? Tracking.Mode.OPTOUT : Tracking.Mode.READ;
    }
}
