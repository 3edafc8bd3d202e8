package io.redisreplicaset.operator.topology.model;

import io.redisreplicaset.operator.api.ConfigKeys;
import io.redisreplicaset.operator.api.Reason;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// The settings and ACL users that clients have changed on one data node. A failover would lose these changes.
public record RuntimeChanges(List<String> settings, List<String> users) {
    public static final RuntimeChanges NONE = new RuntimeChanges(List.of(), List.of());

    /// Control characters are masked, because clients choose user names and the message reaches logs and terminals.
    private static final Pattern UNPRINTABLE = Pattern.compile("\\p{C}");

    /// Changing this setting with CONFIG SET raises no warning: it is per data node, so it does not belong in
    /// `spec.config`.
    private static final String PRIORITY = "replica-priority";

    public RuntimeChanges {
        settings = List.copyOf(settings);
        users = List.copyOf(users);
    }

    /// Returns a warning Event for the changed settings and users that are not in `reported`, so that each is
    /// warned about only once.
    public Optional<Action.Emit> warning(String master, RuntimeChanges reported) {
        List<String> configurable = settings.stream()
                .filter(name -> !ConfigKeys.isOwned(name) && !name.equals(PRIORITY))
                .toList();
        Optional<String> owned =
                names(settings.stream().filter(ConfigKeys::isOwned).toList(), reported.settings);
        List<String> parts = new ArrayList<>();
        names(configurable, reported.settings).ifPresent(names -> parts.add("spec.config: " + names));
        names(users, reported.users).ifPresent(names -> parts.add("spec.auth (users): " + names));
        if (parts.isEmpty() && owned.isEmpty()) {
            return Optional.empty();
        }
        String message = "A client changed " + master + " with CONFIG SET or ACL, and the next failover or switchover"
                + " drops that"
                + (parts.isEmpty() ? "" : ". To keep the change, put it into " + String.join("; and ", parts))
                + owned.map(names -> ". spec.config does not accept " + names).orElse("");
        return Optional.of(Action.emit(Reason.RUNTIME_CHANGE_DETECTED, message, master));
    }

    private static Optional<String> names(List<String> all, List<String> reported) {
        List<String> added =
                all.stream().filter(name -> !reported.contains(name)).toList();
        return added.isEmpty()
                ? Optional.empty()
                : Optional.of(added.stream()
                        .map(name -> "'" + UNPRINTABLE.matcher(name).replaceAll("?") + "'")
                        .collect(Collectors.joining(", ")));
    }
}
