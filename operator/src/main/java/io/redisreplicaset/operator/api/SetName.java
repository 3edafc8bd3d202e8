package io.redisreplicaset.operator.api;

import java.util.List;
import java.util.regex.Pattern;

/// Naming rules for a replica set, which keep the names of its generated objects valid and unique.
final class SetName {
    /// A valid replica set name. It is also a Service name, so it must be a DNS label that starts with a letter.
    /// The limit of 50 characters leaves space for suffixes such as `-sentinel` or `-0`.
    static final String REGEX = "^[a-z]([-a-z0-9]{0,48}[a-z0-9])?$";

    /// Reserved name suffixes: a replica set named `cache-ro` would clash with the Service `cache-ro` of `cache`.
    static final String RESERVED_ENDINGS = "['-ro', '-nodes', '-sentinel']";

    /// The suffix of the Sentinel Service. A new replica set's name may not end with it. Existing ones may keep
    /// such a name, which an earlier release allowed.
    static final String SENTINEL_ENDING = "-sentinel";

    /// The CEL rule that rejects a name with a reserved suffix. An existing resource, recognized by having a
    /// status, may keep the suffix `-sentinel`.
    static final String RESERVED_CEL = "!" + RESERVED_ENDINGS + ".exists(e, self.metadata.name.endsWith(e))"
            + " || (self.metadata.name.endsWith('" + SENTINEL_ENDING + "') && has(self.status))";

    private static final Pattern NAME = Pattern.compile(REGEX);
    private static final List<String> RESERVED = CelList.strings(RESERVED_ENDINGS);

    private SetName() {}

    static boolean isValid(String name) {
        return NAME.matcher(name).matches();
    }

    static boolean isReserved(String name) {
        return RESERVED.stream().anyMatch(name::endsWith);
    }
}
