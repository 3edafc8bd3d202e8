package io.redisreplicaset.operator.topology.model;

import java.time.Instant;
import java.util.Optional;
import java.util.regex.Pattern;

/// The result of polling a data node, timestamped on the operator's clock. A failed poll does not mean that the node is
/// gone: it may still hold all the data.
public sealed interface Observation<T> {
    Instant at();

    /// A value that the data node reported.
    ///
    /// @param at when the request was sent, so the value is never older than this; or when a keep-alive push
    ///     confirmed that the value is unchanged
    record Known<T>(T value, Instant at) implements Observation<T> {}

    /// No value could be obtained from the data node.
    ///
    /// @param at the time of the last attempt
    record Unknown<T>(String why, Instant at) implements Observation<T> {
        /// Occurs in the error of a data node that lacks the memory to load its data.
        public static final String LACKS_MEMORY = "the data needs ";

        private static final String LOADING = "LOADING ";
        private static final Pattern TIMEOUT = Pattern.compile("no .+ within \\d+ ms");
        private static final Pattern REFUSED = Pattern.compile("Connection (refused|closed|reset)");

        /// Whether the pod's machine answered, but refused or closed the connection.
        public boolean isRefused() {
            return REFUSED.matcher(why).lookingAt();
        }

        /// Whether a step of the request timed out. `why` then names the step and its timeout.
        public boolean isTimeout() {
            return TIMEOUT.matcher(why).matches();
        }

        /// Whether the data node runs, but keeps retrying a load for which it lacks memory.
        public boolean isLoadBlocked() {
            return progress().contains(LACKS_MEMORY);
        }

        /// Returns the progress text of a `-LOADING` reply, or an empty string for any other failure.
        public String progress() {
            return why.startsWith(LOADING) ? why.substring(LOADING.length()) : "";
        }
    }

    /// Returns the value if it is known, regardless of age.
    default Optional<T> known() {
        return switch (this) {
            case Known<T>(T value, Instant _) -> Optional.of(value);
            case Unknown<T> _ -> Optional.empty();
        };
    }

    /// Returns the value if it was observed at or after `oldest`.
    default Optional<T> since(Instant oldest) {
        return at().isBefore(oldest) ? Optional.empty() : known();
    }
}
