package io.redisreplicaset.datanode.acl;

import io.redisreplicaset.datanode.resp.Request;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// An ACL user. Its rules may be replaced while clients are connected, and apply from their next command.
public final class User {
    /// The unrestricted user for the replication stream and for the server's own commands.
    public static final User SUPERUSER = new User("(superuser)", Rules.unrestricted(KnownCommands.NONE));

    private final String name;
    private final @Nullable InternalUser internalUser;
    private Rules rules;
    private boolean isUnrestricted;
    private long heapBytes;
    private @Nullable String text;

    User(String name, Rules rules) {
        this.name = name;
        this.internalUser = null;
        this.rules = rules;
        this.isUnrestricted = rules.allowsAll();
        this.heapBytes = heapBytes(name, rules);
    }

    /// Creates a built-in user, such as the operator's. Its permissions are fixed and do not come from ACL rules.
    User(String name, InternalUser internalUser) {
        this.name = name;
        this.internalUser = internalUser;
        this.rules = Rules.unrestricted(KnownCommands.NONE);
    }

    /// Which built-in user this is (operator, data node or backup job); null for a normal ACL user.
    public @Nullable InternalUser internalUser() {
        return internalUser;
    }

    /// The user name in [RuleText] encoding: one character per byte.
    public String name() {
        return name;
    }

    public Rules rules() {
        return rules;
    }

    void rules(Rules value) {
        rules = value;
        isUnrestricted = value.allowsAll();
        heapBytes = heapBytes(name, value);
        text = null;
    }

    static long heapBytes(String name, Rules rules) {
        return RuleCost.of(name) + rules.heapBytes();
    }

    long heapBytes() {
        return heapBytes;
    }

    /// Whether all commands, keys and channels are allowed. For most users this is the only ACL check needed.
    public boolean isUnrestricted() {
        return isUnrestricted;
    }

    /// Whether this user is enabled and `nopass`, so that connections need no authentication.
    public boolean needsNoAuth() {
        return rules.isOn() && rules.needsNoPassword();
    }

    /// Returns why the request is denied, or null if it is allowed.
    ///
    /// @param command the command name, in the form of [KnownCommand#name]
    public @Nullable Denial denial(String command, Request request, List<NamedKey> keys) {
        if (internalUser != null) {
            return internalUser.mayRun(command) ? null : new Denial(Denial.Reason.COMMAND, 0);
        }
        return rules.denial(command, request, keys);
    }

    /// Whether this user may run the request with read access to all keys. SORT with BY or GET needs that, because
    /// it reads keys that are not among its arguments.
    public boolean readsEveryKey(String command, Request request, List<NamedKey> keys) {
        return internalUser == null && rules.readsEveryKey(command, request, keys);
    }

    /// The message for a denial.
    ///
    /// @param action for example `run the 'get' command`
    public String noPermissionTo(String action) {
        return "User " + RuleText.forDisplay(name) + " has no permissions to " + action;
    }

    /// This user's line in ACL LIST and in the ACL file: `user alice on …`.
    public String line() {
        String present = text;
        if (present == null) {
            present = "user " + name + " " + rules.text();
            text = present;
        }
        return present;
    }
}
