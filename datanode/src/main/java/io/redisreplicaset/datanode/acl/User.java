package io.redisreplicaset.datanode.acl;

import io.redisreplicaset.datanode.resp.Request;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Who a connection belongs to. Its rules may be replaced while it is connected, and hold from the next command on.
public final class User {
    /// The history that comes from another node, and the server itself.
    public static final User SUPERUSER = new User("(superuser)", Rules.ofEverybody(KnownCommands.NONE));

    private final String name;
    private final @Nullable SetUser ofTheSet;
    private Rules rules;
    private boolean mayDoAll;
    private long heapBytes;
    private @Nullable String text;

    User(String name, Rules rules) {
        this.name = name;
        this.ofTheSet = null;
        this.rules = rules;
        this.mayDoAll = rules.opensAll();
        this.heapBytes = heapBytes(name, rules);
    }

    /// One whose rights are fixed, and not said by rules.
    User(String name, SetUser ofTheSet) {
        this.name = name;
        this.ofTheSet = ofTheSet;
        this.rules = Rules.ofEverybody(KnownCommands.NONE);
    }

    /// Null for any user but those of the set.
    public @Nullable SetUser ofTheSet() {
        return ofTheSet;
    }

    /// With a character for each byte, as [RuleText] has it.
    public String name() {
        return name;
    }

    public Rules rules() {
        return rules;
    }

    void rules(Rules value) {
        rules = value;
        mayDoAll = value.opensAll();
        heapBytes = heapBytes(name, value);
        text = null;
    }

    static long heapBytes(String name, Rules rules) {
        return RuleCost.of(name) + rules.heapBytes();
    }

    long heapBytes() {
        return heapBytes;
    }

    /// No command, key or channel is closed to this user: all that is asked of most users.
    public boolean mayDoAll() {
        return mayDoAll;
    }

    /// Whoever connects is logged in as this user.
    public boolean admitsEverybody() {
        return rules.isOn() && rules.needsNoPassword();
    }

    /// Why a request may not run; null if it may.
    ///
    /// @param command its name, as [KnownCommand#name] has it
    public @Nullable Denial denial(String command, Request request, List<NamedKey> keys) {
        if (ofTheSet != null) {
            return ofTheSet.mayRun(command) ? null : new Denial(Denial.Reason.COMMAND, 0);
        }
        return rules.denial(command, request, keys);
    }

    /// Whether a request may run and also read keys that it does not name.
    public boolean readsEveryKey(String command, Request request, List<NamedKey> keys) {
        return ofTheSet == null && rules.readsEveryKey(command, request, keys);
    }

    /// The line that makes this user: `user alice on …`.
    public String line() {
        String present = text;
        if (present == null) {
            present = "user " + name + " " + rules.text();
            text = present;
        }
        return present;
    }
}
