package io.redisreplicaset.datanode.command;

import io.redisreplicaset.datanode.acl.AclLog;
import io.redisreplicaset.datanode.acl.Denial;
import io.redisreplicaset.datanode.acl.KeyAccess;
import io.redisreplicaset.datanode.acl.KnownCommands;
import io.redisreplicaset.datanode.acl.NamedKey;
import io.redisreplicaset.datanode.acl.RuleException;
import io.redisreplicaset.datanode.acl.RuleText;
import io.redisreplicaset.datanode.acl.User;
import io.redisreplicaset.datanode.acl.Users;
import io.redisreplicaset.datanode.command.client.Client;
import io.redisreplicaset.datanode.command.client.ClientLine;
import io.redisreplicaset.datanode.command.spec.CommandSpec;
import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.config.ConfigText;
import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.config.Settings;
import io.redisreplicaset.datanode.resp.Request;
import io.redisreplicaset.datanode.text.LosslessUtf8;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// This server's ACL state: the users, the permission checks before each command, and the ACL log.
public final class AccessControl {
    /// The ACL file, set by `aclfile`.
    public interface UserFile {
        /// The file's path, for error messages.
        String path();

        /// Reads the ACL file's contents.
        ///
        /// @throws IOException whose message gives only the reason, without the path
        byte[] read() throws IOException;

        /// Replaces the entire file.
        ///
        /// @throws IOException whose message gives the path and the reason
        void write(byte[] text) throws IOException;
    }

    private final Settings settings;
    private final LongSupplier unixMillis;
    private final RandomGenerator random;
    private final Users users;
    private final AclLog log = new AclLog();
    private @Nullable UserFile file;

    /// @param random must be cryptographically secure, because it generates passwords
    public AccessControl(KnownCommands commands, Settings settings, LongSupplier unixMillis, RandomGenerator random) {
        this.settings = settings;
        this.unixMillis = unixMillis;
        this.random = random;
        this.users = new Users(
                commands, () -> settings.get(Directives.ACL_PUBSUB_DEFAULT).equals("allchannels"));
    }

    public Users users() {
        return users;
    }

    public AclLog log() {
        return log;
    }

    /// Makes `requirepass` the password of the user `default`.
    public void applyRequirePass() {
        users.requirePassword(settings.get(Directives.REQUIRE_PASS));
    }

    /// Generates a random password in hex, for ACL GENPASS.
    public String newPassword(int bits) {
        byte[] bytes = new byte[(bits + 7) / 8];
        random.nextBytes(bytes);
        return HexFormat.of().formatHex(bytes).substring(0, (bits + 3) / 4);
    }

    // ---- Authenticating clients

    /// Whether clients must authenticate before they can run commands.
    public boolean needsLogin() {
        return !users.defaultUser().needsNoAuth();
    }

    public boolean defaultNeedsNoPassword() {
        return users.defaultUser().rules().needsNoPassword();
    }

    /// Initializes a client as the `default` user, not yet authenticated.
    public void assignDefaultUser(Client client) {
        client.anonymous(users.defaultUser());
    }

    /// Records a failed authentication in the ACL log.
    ///
    /// @param user the user name, with one character per byte ([RuleText])
    public void logFailedLogin(Invocation in, String user) {
        logDenial(in.client(), "auth", contextOf(in.client()), RuleText.of(in.bytes(0)), user);
    }

    // ---- Checking permissions, and logging denials

    /// The ACL check before every command. For an unrestricted user it tests a single flag.
    ///
    /// @throws ErrorReply if the client's user may not run the command
    public void require(Client client, CommandSpec spec, Request request) {
        if (client.user().isUnrestricted()) {
            return;
        }
        Denial denial = denial(client.user(), spec, request);
        if (denial != null) {
            logDenial(client, client.user(), contextOf(client), denial, spec, request);
            throw new ErrorReply("NOPERM " + message(client.user(), denial, spec));
        }
    }

    /// Repeats the ACL check at EXEC, because the user may have lost permissions since the command was queued.
    ///
    /// @return null if the command may run
    public @Nullable ErrorReply denialOfQueued(Client client, CommandSpec spec, Request request) {
        Denial denial = denial(client.user(), spec, request);
        if (denial == null) {
            return null;
        }
        logDenial(client, client.user(), AclLog.Context.TRANSACTION, denial, spec, request);
        return new ErrorReply("NOPERM ACLs rules changed between the moment the transaction was accumulated and the"
                + " EXEC call. This command is no longer allowed for the following reason: no permission to "
                + switch (denial.reason()) {
                    case COMMAND -> "execute the command or subcommand";
                    case KEY -> "touch the specified keys";
                    case CHANNEL -> "access one of the channels used as arguments";
                });
    }

    /// The ACL check for each command that a script calls.
    ///
    /// @param caller the client that runs the script
    /// @throws ErrorReply if the caller's user may not run the command
    public void requireInScript(Client caller, CommandSpec spec, Request request) {
        Denial denial = denial(caller.user(), spec, request);
        if (denial != null) {
            logDenial(caller, caller.user(), AclLog.Context.SCRIPT, denial, spec, request);
            throw new ErrorReply("ERR ACL failure in script: " + message(caller.user(), denial, spec));
        }
    }

    private static String message(User user, Denial denial, CommandSpec spec) {
        return switch (denial.reason()) {
            case COMMAND -> user.noPermissionTo("run the '" + spec.name() + "' command");
            case KEY -> "No permissions to access a key";
            case CHANNEL -> "No permissions to access a channel";
        };
    }

    /// Why a user may not run a command; null if it may.
    public @Nullable Denial denial(User user, CommandSpec spec, Request request) {
        return user.isUnrestricted() ? null : user.denial(spec.name(), request, namedKeys(spec, request));
    }

    /// Whether ACL rules let this command read any key, including keys that are not among its arguments.
    public boolean readsEveryKey(Invocation in) {
        User user = in.client().user();
        return user.isUnrestricted()
                || user.readsEveryKey(in.spec().name(), in.request(), namedKeys(in.spec(), in.request()));
    }

    /// The argument indexes of the keys that a request may modify, excluding those that it only reads.
    public static int[] changedKeysAt(CommandSpec spec, Request request) {
        return namedKeys(spec, request).stream()
                .filter(key -> key.access() != KeyAccess.READ)
                .mapToInt(NamedKey::at)
                .toArray();
    }

    private static List<NamedKey> namedKeys(CommandSpec spec, Request request) {
        List<NamedKey> keys = new ArrayList<>();
        spec.findKeyUses(request, (use, at) -> keys.add(new NamedKey(at, use.access())));
        return keys;
    }

    private static AclLog.Context contextOf(Client client) {
        return client.transaction() == null ? AclLog.Context.TOPLEVEL : AclLog.Context.TRANSACTION;
    }

    private void logDenial(
            Client client, User user, AclLog.Context context, Denial denial, CommandSpec spec, Request request) {
        switch (denial.reason()) {
            case COMMAND -> logDenial(client, "command", context, spec.name(), user.name());
            case KEY -> logDenial(client, "key", context, RuleText.of(request.bytes(denial.at())), user.name());
            case CHANNEL -> logDenial(client, "channel", context, RuleText.of(request.bytes(denial.at())), user.name());
        }
    }

    private void logDenial(Client client, String reason, AclLog.Context context, String object, String user) {
        long now = unixMillis.getAsLong();
        log.add(
                new AclLog.Event(reason, context, object, user),
                now,
                ClientLine.of(client, now),
                settings.getLong(Directives.ACL_LOG_MAX_LENGTH));
    }

    // ---- Loading and saving users: the ACL file and the config file

    /// Stores users in this ACL file from now on, instead of in the configuration file.
    public void useFile(UserFile wanted) {
        file = wanted;
    }

    /// ACL LOAD: replaces all users with those of the ACL file.
    ///
    /// @throws ErrorReply if the file is unreadable or invalid; the users are then unchanged
    public void load() {
        UserFile source = requireFile();
        try {
            users.replaceAll(source.path(), RuleText.of(source.read()));
        } catch (IOException unreadable) {
            throw new ErrorReply(
                    "ERR Error loading ACLs, opening file '" + source.path() + "': " + unreadable.getMessage());
        } catch (RuleException refused) {
            throw new ErrorReply("ERR " + refused.text());
        }
    }

    /// ACL SAVE: writes all users to the ACL file.
    ///
    /// @throws ErrorReply if no ACL file is configured
    public void save() throws IOException {
        UserFile target = requireFile();
        String lines = users.all().stream().map(user -> user.line() + "\n").collect(Collectors.joining());
        target.write(RuleText.bytes(lines));
    }

    private UserFile requireFile() {
        UserFile present = file;
        if (present == null) {
            throw new ErrorReply("ERR This Redis instance is not configured to use an ACL file. You may want to specify"
                    + " users via the ACL SETUSER command and then issue a CONFIG REWRITE (assuming you have a Redis"
                    + " configuration file set) in order to store users in the Redis configuration.");
        }
        return present;
    }

    /// The `user` lines that CONFIG REWRITE writes to `redis.conf`.
    ///
    /// The `default` user is left out if only `requirepass` has changed it. Otherwise a `user default` line would
    /// override any later change of `requirepass`.
    public List<String> linesForConfig() {
        if (file != null) {
            return List.of();
        }
        boolean isDefaultPlain = users.isDefaultPlain(settings.get(Directives.REQUIRE_PASS));
        return users.all().stream()
                .filter(user -> !isDefaultPlain || user != users.defaultUser())
                .map(AccessControl::lineForConfig)
                .toList();
    }

    /// Escapes names and patterns that contain quotes, which are special in `redis.conf`.
    private static String lineForConfig(User user) {
        return Stream.of(LosslessUtf8.decode(RuleText.bytes(user.line())).split(" ", -1))
                .map(word -> word.contains("\"") || word.contains("'") ? ConfigText.quoted(word) : word)
                .collect(Collectors.joining(" "));
    }
}
