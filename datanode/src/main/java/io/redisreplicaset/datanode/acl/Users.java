package io.redisreplicaset.datanode.acl;

import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// All ACL users, sorted by name. Excludes the replica set's internal users.
public final class Users {
    private static final String DEFAULT = "default";

    private final KnownCommands commands;
    private final BooleanSupplier allChannelsByDefault;
    private final Map<String, User> byName = new TreeMap<>();
    private final User defaultUser;
    private Set<String> managed = Set.of();

    /// @param allChannelsByDefault whether a new user may use all channels: `acl-pubsub-default`
    public Users(KnownCommands commands, BooleanSupplier allChannelsByDefault) {
        this.commands = commands;
        this.allChannelsByDefault = allChannelsByDefault;
        this.defaultUser = new User(DEFAULT, Rules.unrestricted(commands));
        byName.put(DEFAULT, defaultUser);
    }

    /// The commands that ACL rules can refer to.
    public KnownCommands commands() {
        return commands;
    }

    /// The `default` user, which every new connection starts with.
    public User defaultUser() {
        return defaultUser;
    }

    /// The user of this name; null if there is none.
    public @Nullable User find(String name) {
        return byName.get(name);
    }

    public Collection<User> all() {
        return Collections.unmodifiableCollection(byName.values());
    }

    /// Records the names of the ACL users that the operator manages.
    public void managed(Set<String> names) {
        managed = Set.copyOf(names);
    }

    public boolean isManaged(String name) {
        return managed.contains(name);
    }

    /// Returns the user for these credentials, or null if authentication fails.
    public @Nullable User authenticate(String name, byte[] password) {
        User user = byName.get(name);
        return user != null && user.rules().acceptsPassword(password) ? user : null;
    }

    /// Creates or modifies a user. Applies all rules or none.
    ///
    /// @return the previous rules; for a new user, rules that allow nothing
    /// @throws RuleException if the name is invalid or reserved, or a rule is invalid
    public Rules set(String name, List<String> words) throws RuleException {
        return set(name, words, Long.MAX_VALUE);
    }

    /// Creates or modifies a user within a memory limit, so that clients cannot exhaust the heap.
    ///
    /// @param maxBytes the heap limit for all users together. Only changes that need more memory are checked
    ///     against it
    public Rules set(String name, List<String> words, long maxBytes) throws RuleException {
        requireValidName(name);
        User user = byName.get(name);
        Rules before = user == null ? new Rules(commands, allChannelsByDefault.getAsBoolean()) : user.rules();
        Rules after = new Rules(before, allChannelsByDefault.getAsBoolean());
        for (String rule : Rules.joined(words)) {
            try {
                after.apply(rule);
            } catch (RuleException refused) {
                throw refused.in(rule);
            }
        }
        long more = User.heapBytes(name, after) - (user == null ? 0 : user.heapBytes());
        long all = more + byName.values().stream().mapToLong(User::heapBytes).sum();
        if (more > 0 && all > maxBytes) {
            throw tooLarge(maxBytes, all);
        }
        put(name, after);
        return before;
    }

    private void put(String name, Rules rules) {
        User user = byName.get(name);
        if (user == null) {
            byName.put(name, new User(name, rules));
        } else {
            user.rules(rules);
        }
    }

    public static RuleException tooLarge(long maxBytes, long bytes) {
        return new RuleException("ACL users and rules are limited to " + maxBytes
                + " bytes on a node of this size, but would need " + bytes);
    }

    private static void requireValidName(String name) throws RuleException {
        if (RuleText.hasWhitespace(name)) {
            throw new RuleException("Usernames can't contain spaces or null characters");
        }
        requireNotInternal(name);
    }

    static void requireNotInternal(String name) throws RuleException {
        if (InternalUser.named(name).isPresent()) {
            throw new RuleException("The user '" + name + "' is internal to the replica set and cannot be changed");
        }
    }

    /// Checks that the user may be deleted.
    ///
    /// @throws RuleException if the user is `default` or an internal user
    public void requireRemovable(String name) throws RuleException {
        if (name.equals(DEFAULT)) {
            throw new RuleException("The 'default' user cannot be removed");
        }
        requireNotInternal(name);
    }

    /// Removes and returns the named user; returns null if none was removed.
    public @Nullable User remove(String name) {
        return name.equals(DEFAULT) ? null : byName.remove(name);
    }

    /// Applies `requirepass`: gives the `default` user this one password, or none if empty. Permissions are unchanged.
    public void requirePassword(String password) {
        defaultUser.rules(withPassword(defaultUser.rules(), password));
    }

    private static Rules withPassword(Rules before, String password) {
        Rules after = new Rules(before, false);
        try {
            after.apply("resetpass");
            after.apply(password.isEmpty() ? "nopass" : ">" + RuleText.of(password));
        } catch (RuleException impossible) {
            throw new IllegalStateException("invalid built-in ACL rule", impossible);
        }
        return after;
    }

    /// Whether the `default` user is unmodified: it has all permissions, and its only password is that of
    /// `requirepass`.
    public boolean isDefaultPlain(String password) {
        return defaultUser
                .rules()
                .text()
                .equals(withPassword(Rules.unrestricted(commands), password).text());
    }

    /// Atomically replaces all users with those of an ACL file. A user that remains keeps its identity, so its
    /// clients stay logged in.
    ///
    /// @param source the file name for error messages
    /// @throws RuleException listing all errors in the file
    public void replaceAll(String source, String text) throws RuleException {
        Map<String, Rules> read = new AclFileParser(commands, source, allChannelsByDefault.getAsBoolean()).read(text);
        read.putIfAbsent(DEFAULT, Rules.unrestricted(commands));
        byName.keySet().retainAll(read.keySet());
        read.forEach(this::put);
    }
}
