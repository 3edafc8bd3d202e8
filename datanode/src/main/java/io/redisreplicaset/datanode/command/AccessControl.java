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
import io.redisreplicaset.datanode.config.ConfigText;
import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.config.Settings;
import io.redisreplicaset.datanode.resp.Request;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Who may do what on this node: its users, the checks before a command runs, and the log of what they refused.
public final class AccessControl {
    /// Where users are kept: `aclfile`.
    public interface UserFile {
        /// Names it in errors.
        String path();

        /// @throws IOException the message is the reason alone
        byte[] read() throws IOException;

        /// Replaces it whole.
        ///
        /// @throws IOException the message names the file and the reason
        void write(byte[] text) throws IOException;
    }

    private final Settings settings;
    private final LongSupplier unixMillis;
    private final RandomGenerator random;
    private final Users users;
    private final AclLog log = new AclLog();
    private @Nullable UserFile file;

    /// @param random a secure generator: passwords come from it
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
    public void followPassword() {
        users.requirePassword(settings.get(Directives.REQUIRE_PASS));
    }

    /// A password that nobody can guess.
    public String newPassword(int bits) {
        byte[] bytes = new byte[(bits + 7) / 8];
        random.nextBytes(bytes);
        return HexFormat.of().formatHex(bytes).substring(0, (bits + 3) / 4);
    }

    // ------------------------------------------------------------------ logging in

    /// Who does not log in can do nothing.
    public boolean needsLogin() {
        return !users.ofNewcomers().admitsEverybody();
    }

    public boolean defaultNeedsNoPassword() {
        return users.ofNewcomers().rules().needsNoPassword();
    }

    /// What a client is before it says anything.
    public void greet(Client client) {
        client.anonymous(users.ofNewcomers());
    }

    /// Notes that a login has failed.
    ///
    /// @param user as [RuleText] has it
    public void noteFailedLogin(Invocation in, String user) {
        note(in.client(), "auth", contextOf(in.client()), RuleText.of(in.bytes(0)), user);
    }

    // ------------------------------------------------------------------ checks

    /// Asked before every command: for a user who may do all it costs one look.
    ///
    /// @throws ErrorReply the client's user may not run it
    public void require(Client client, CommandSpec spec, Request request) {
        if (client.user().mayDoAll()) {
            return;
        }
        Denial denial = denial(client.user(), spec, request);
        if (denial != null) {
            note(client, client.user(), contextOf(client), denial, spec, request);
            throw new ErrorReply("NOPERM this user has no permissions to "
                    + switch (denial.reason()) {
                        case COMMAND -> "run the '" + spec.name() + "' command";
                        case KEY -> "access one of the keys used as arguments";
                        case CHANNEL -> "access one of the channels used as arguments";
                    });
        }
    }

    /// Asked again when a transaction runs: its user may have lost rights since.
    ///
    /// @return null if the command may run
    public @Nullable ErrorReply denialOfQueued(Client client, CommandSpec spec, Request request) {
        Denial denial = denial(client.user(), spec, request);
        if (denial == null) {
            return null;
        }
        note(client, client.user(), AclLog.Context.TRANSACTION, denial, spec, request);
        return new ErrorReply("NOPERM ACLs rules changed between the moment the transaction was accumulated and the"
                + " EXEC call. This command is no longer allowed for the following reason: no permission to "
                + switch (denial.reason()) {
                    case COMMAND -> "execute the command or subcommand";
                    case KEY -> "touch the specified keys";
                    case CHANNEL -> "access one of the channels used as arguments";
                });
    }

    /// Asked for each command that a script calls.
    ///
    /// @param caller who runs the script
    /// @throws ErrorReply its user may not run the command
    public void requireInScript(Client caller, CommandSpec spec, Request request) {
        Denial denial = denial(caller.user(), spec, request);
        if (denial != null) {
            note(caller, caller.user(), AclLog.Context.SCRIPT, denial, spec, request);
            throw new ErrorReply("ERR The user executing the script can't "
                    + switch (denial.reason()) {
                        case COMMAND -> "run this command or subcommand";
                        case KEY -> "access at least one of the keys mentioned in the command arguments";
                        case CHANNEL -> "publish to the channel mentioned in the command";
                    });
        }
    }

    /// Why a user may not run a command; null if it may.
    public @Nullable Denial denial(User user, CommandSpec spec, Request request) {
        return user.mayDoAll() ? null : user.denial(spec.name(), request, namedKeys(spec, request));
    }

    /// Whether a command may read keys that it does not name.
    public boolean readsEveryKey(Invocation in) {
        User user = in.client().user();
        return user.mayDoAll()
                || user.readsEveryKey(in.spec().name(), in.request(), namedKeys(in.spec(), in.request()));
    }

    /// Where a request names the keys that it may change, as opposed to those that it only reads.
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

    private void note(
            Client client, User user, AclLog.Context context, Denial denial, CommandSpec spec, Request request) {
        switch (denial.reason()) {
            case COMMAND -> note(client, "command", context, spec.name(), user.name());
            case KEY -> note(client, "key", context, RuleText.of(request.bytes(denial.at())), user.name());
            case CHANNEL -> note(client, "channel", context, RuleText.of(request.bytes(denial.at())), user.name());
        }
    }

    private void note(Client client, String reason, AclLog.Context context, String object, String user) {
        long now = unixMillis.getAsLong();
        log.add(
                new AclLog.Event(reason, context, object, user),
                now,
                ClientLine.of(client, now),
                settings.whole(Directives.ACL_LOG_MAX_LENGTH));
    }

    // ------------------------------------------------------------------ files

    /// Users are kept in a file of their own from now on, not in the configuration.
    public void keepIn(UserFile wanted) {
        file = wanted;
    }

    /// Puts the users of the file in the place of all others.
    ///
    /// @throws ErrorReply it can't be read, or says something that is no rule; nothing has changed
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

    /// Writes all users into the file.
    ///
    /// @throws ErrorReply there is none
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

    /// The lines that `redis.conf` should have about users. The user `default` needs none as long as `requirepass` says
    /// all there is to say: such a line would outlive the next password.
    public List<String> linesForConfig() {
        if (file != null) {
            return List.of();
        }
        boolean isDefaultPlain = users.isDefaultPlain(settings.get(Directives.REQUIRE_PASS));
        return users.all().stream()
                .filter(user -> !isDefaultPlain || user != users.ofNewcomers())
                .map(AccessControl::lineForConfig)
                .toList();
    }

    /// Names and patterns may hold quotes, which mean something in `redis.conf`.
    private static String lineForConfig(User user) {
        return Stream.of(RuleText.shown(user.line()).split(" ", -1))
                .map(word -> word.contains("\"") || word.contains("'") ? ConfigText.quoted(word) : word)
                .collect(Collectors.joining(" "));
    }
}
