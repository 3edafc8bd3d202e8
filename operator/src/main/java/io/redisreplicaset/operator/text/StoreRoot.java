package io.redisreplicaset.operator.text;

import org.jspecify.annotations.Nullable;

/// The top of a backup store, to which a pasted location is made relative: a path with stray slashes, a URL, or the
/// `PVC name: path` of a status.
public sealed interface StoreRoot {
    /// A mounted volume, whose PVC is not known.
    record Directory(String path) implements StoreRoot {}

    record Claim(String name) implements StoreRoot {}

    record Bucket(String name) implements StoreRoot {}

    /// A container in Azure Blob Storage.
    record Container(String account, String name) implements StoreRoot {}

    sealed interface Resolution {
        /// @param path not empty, and without empty or dot segments
        record Inside(String path) implements Resolution {}

        /// @param actual the input without a URL's query and password, which may be credentials
        record Refused(String expected, String actual) implements Resolution {}
    }

    default Resolution resolve(String pasted) {
        return PastedLocation.resolve(this, Pasted.value(pasted));
    }

    /// Returns the path that a location resolves to, or else the location as it is, for validation to report.
    default @Nullable String clean(@Nullable String pasted) {
        return pasted != null && resolve(pasted) instanceof Resolution.Inside inside ? inside.path() : pasted;
    }
}
