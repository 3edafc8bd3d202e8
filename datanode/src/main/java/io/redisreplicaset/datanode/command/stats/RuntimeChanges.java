package io.redisreplicaset.datanode.command.stats;

import io.redisreplicaset.datanode.acl.RuleText;
import io.redisreplicaset.datanode.acl.User;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Lists the settings and ACL users that clients have changed on this node with CONFIG SET or ACL commands. These
/// changes are not replicated, so they would be lost in a failover. Only names are reported, because a value may be a
/// password.
///
/// A name is removed when a client restores the original value or the operator sets a new one. This bounds the lists:
/// they can hold only settings, existing users, and configured users that were deleted.
public final class RuntimeChanges {
    /// The node's status lists at most this many names of changed settings, and as many changed ACL users. The
    /// limit keeps the status small, since it is sent at least once a second.
    static final int MAX_NAMES = 32;

    static final int MAX_NAME_BYTES = 64;

    // For each setting that a client has changed, its value before the first change.
    private final Map<String, String> settings = new TreeMap<>();
    private final Map<String, String> users = new TreeMap<>();

    /// Returns the value that [#userChanged] compares to detect a change; empty if the user does not exist.
    public static String valueOf(@Nullable User user) {
        return user == null ? "" : user.rules().fingerprint();
    }

    public void settingChanged(String name, String before, String after) {
        note(settings, name, before, after);
    }

    public void userChanged(String name, String before, String after) {
        note(users, name, before, after);
    }

    private static void note(Map<String, String> originals, String name, String before, String after) {
        originals.putIfAbsent(name, before);
        originals.remove(name, after);
    }

    /// Removes a setting from the list of those changed by clients, because the operator has now set or reset it.
    public void settingConfigured(String name) {
        settings.remove(name);
    }

    /// Called when the operator has defined or removed this user.
    public void userConfigured(String name) {
        users.remove(name);
    }

    public List<String> settings() {
        return settings.keySet().stream().limit(MAX_NAMES).toList();
    }

    public List<String> users() {
        return users.keySet().stream()
                .limit(MAX_NAMES)
                .map(name -> RuleText.forDisplay(name.substring(0, Math.min(name.length(), MAX_NAME_BYTES))))
                .toList();
    }
}
