package io.redisreplicaset.datanode.command.stats;

import io.redisreplicaset.datanode.acl.RuleText;
import io.redisreplicaset.datanode.acl.User;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Tracks the settings and ACL users that clients have changed with CONFIG SET or ACL commands. Such changes are not
/// replicated, so a new master would lack them. Only names are exposed, because a value may be a password.
///
/// A name is listed until a client restores its original value or the operator sets it. So there is at most one entry
/// for each directive, existing user and deleted user of the configuration.
public final class RuntimeChanges {
    /// The most changed settings or users to report. The names go into the node's status, sent at least once a second.
    static final int MAX_NAMES = 32;

    static final int MAX_NAME_BYTES = 64;

    // For each setting that a client has changed, its value before the first change.
    private final Map<String, String> settings = new TreeMap<>();
    private final Map<String, String> users = new TreeMap<>();

    /// The user's ACL LIST line, which [#userChanged] compares to detect changes; empty if the user does not exist.
    public static String valueOf(@Nullable User user) {
        return user == null ? "" : user.line();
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

    /// Called when the operator has set this directive or reset it to its default.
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
