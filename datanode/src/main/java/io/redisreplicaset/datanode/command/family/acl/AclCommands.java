package io.redisreplicaset.datanode.command.family.acl;

import static io.redisreplicaset.datanode.command.CommandBuilder.define;
import static io.redisreplicaset.datanode.command.CommandBuilder.named;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.ADMIN;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.LOADING;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.NOSCRIPT;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.STALE;

import io.redisreplicaset.datanode.acl.Category;
import io.redisreplicaset.datanode.acl.Denial;
import io.redisreplicaset.datanode.acl.KnownCommand;
import io.redisreplicaset.datanode.acl.RuleCost;
import io.redisreplicaset.datanode.acl.RuleException;
import io.redisreplicaset.datanode.acl.RuleText;
import io.redisreplicaset.datanode.acl.Rules;
import io.redisreplicaset.datanode.acl.User;
import io.redisreplicaset.datanode.acl.Users;
import io.redisreplicaset.datanode.command.Command;
import io.redisreplicaset.datanode.command.CommandTable;
import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.command.family.shared.HelpText;
import io.redisreplicaset.datanode.command.spec.CommandGroup;
import io.redisreplicaset.datanode.command.spec.CommandSpec;
import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.command.stats.RuntimeChanges;
import io.redisreplicaset.datanode.heap.HeapSize;
import io.redisreplicaset.datanode.resp.Request;
import io.redisreplicaset.datanode.text.Ascii;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The ACL command and its subcommands.
public final class AclCommands {
    private static final int MAX_PASSWORD_BITS = 4096;
    private static final int DEFAULT_PASSWORD_BITS = 256;

    /// ACL users are stored on the heap, and may use 1/16 of it.
    private static final long MAX_USERS_BYTES = HeapSize.NOMINAL_BYTES / 16;

    private AclCommands() {}

    public static void register(CommandTable table) {
        table.add(define(CommandGroup.SERVER, "acl", -2, "6.0.0", "Manages users and their permissions.")
                .sub(
                        named("cat", -2, "6.0.0", "Returns all ACL categories, or the commands of one category.")
                                .arguments("[category]")
                                .help("[<category>]")
                                .complexity("O(1)")
                                .flags(NOSCRIPT, LOADING, STALE),
                        AclCommands::categories)
                .sub(
                        named("deluser", -3, "6.0.0", "Removes users and disconnects their clients.")
                                .arguments("username...")
                                .help("<username> [<username> ...]")
                                .complexity("O(1)")
                                .hints("request_policy:all_nodes", "response_policy:all_succeeded")
                                .flags(ADMIN, NOSCRIPT, LOADING, STALE),
                        AclCommands::deleteUsers)
                .sub(
                        named("dryrun", -4, "7.0.0", "Checks whether a user may run a command, without running it.")
                                .arguments("username command [arg...]")
                                .help("<username> <command> [<arg> ...]")
                                .complexity("O(1)")
                                .flags(ADMIN, NOSCRIPT, LOADING, STALE),
                        AclCommands::dryRun)
                .sub(
                        named("getuser", 3, "6.0.0", "Returns a user's flags, password hashes and permissions.")
                                .arguments("username")
                                .help("<username>")
                                .complexity("O(N)")
                                .flags(ADMIN, NOSCRIPT, LOADING, STALE),
                        AclReports::user)
                .sub(
                        named("genpass", -2, "6.0.0", "Returns a secure random password, of 256 bits by default.")
                                .arguments("[bits:integer]")
                                .help("[<bits>]")
                                .complexity("O(1)")
                                .flags(NOSCRIPT, LOADING, STALE),
                        AclCommands::newPassword)
                .sub(
                        named("list", 2, "6.0.0", "Returns all users with their rules.")
                                .help("")
                                .complexity("O(N)")
                                .flags(ADMIN, NOSCRIPT, LOADING, STALE),
                        in -> users(in, User::line))
                .sub(
                        named("load", 2, "6.0.0", "Replaces all users with those in the ACL file.")
                                .help("")
                                .complexity("O(N)")
                                .flags(ADMIN, NOSCRIPT, LOADING, STALE),
                        AclCommands::load)
                .sub(
                        named("log", -2, "6.0.0", "Returns or clears the log of denied commands and failed logins.")
                                .arguments("[operation(count:integer|RESET)]")
                                .help("[<count> | RESET]")
                                .complexity("O(N)")
                                .flags(ADMIN, NOSCRIPT, LOADING, STALE),
                        AclReports::log)
                .sub(
                        named("save", 2, "6.0.0", "Writes all users to the ACL file.")
                                .help("")
                                .complexity("O(N)")
                                .hints("request_policy:all_nodes", "response_policy:all_succeeded")
                                .flags(ADMIN, NOSCRIPT, LOADING, STALE),
                        AclCommands::save)
                .sub(
                        named("setuser", -3, "6.0.0", "Creates a user or changes its rules.")
                                .arguments("username [rule...]")
                                .help("<username> <attribute> [<attribute> ...]")
                                .complexity("O(N)")
                                .hints("request_policy:all_nodes", "response_policy:all_succeeded")
                                .flags(ADMIN, NOSCRIPT, LOADING, STALE),
                        AclCommands::setUser)
                .sub(
                        named("users", 2, "6.0.0", "Returns the names of all users.")
                                .help("")
                                .complexity("O(N)")
                                .flags(ADMIN, NOSCRIPT, LOADING, STALE),
                        in -> users(in, User::name))
                .sub(
                        named("whoami", 2, "6.0.0", "Returns the user of this connection.")
                                .help("")
                                .complexity("O(1)")
                                .flags(NOSCRIPT, LOADING, STALE),
                        in -> in.reply().bulk(RuleText.bytes(in.client().user().name())))
                .sub(HelpText.since("6.0.0"), HelpText.OF_SUBCOMMANDS)
                .container());
    }

    static ErrorReply tooMany(Invocation in) {
        return ErrorReply.subcommandSyntax(in.text(1), "ACL");
    }

    /// Reads an argument as an ACL rule or user name, with one character per byte.
    static String ruleText(Invocation in, int index) {
        in.requireText(index);
        return RuleText.of(in.bytes(index));
    }

    private interface Shown {
        String of(User user);
    }

    private static void users(Invocation in, Shown shown) {
        Collection<User> all = in.node().access().users().all();
        in.reply().array(all.size());
        all.forEach(user -> in.reply().bulk(RuleText.bytes(shown.of(user))));
    }

    private static void categories(Invocation in) {
        if (in.count() > 3) {
            throw tooMany(in);
        }
        List<String> words = new ArrayList<>();
        if (in.count() == 2) {
            for (Category category : Category.values()) {
                words.add(category.word());
            }
        } else {
            Category category = Category.named(in.text(2));
            if (category == null) {
                throw new ErrorReply("ERR Unknown category '" + in.text(2) + "'");
            }
            for (KnownCommand command : in.node().access().users().commands().all()) {
                boolean isHere = in.isAtSentinel() || !command.name().startsWith("sentinel");
                if (isHere && command.categories().contains(category)) {
                    words.add(command.name());
                }
            }
        }
        in.reply().texts(words);
    }

    private static void newPassword(Invocation in) {
        if (in.count() > 3) {
            throw tooMany(in);
        }
        long bits = in.count() == 2 ? DEFAULT_PASSWORD_BITS : in.longArgument(2);
        if (bits <= 0 || bits > MAX_PASSWORD_BITS) {
            throw new ErrorReply("ERR ACL GENPASS argument must be the number of bits for the output password, a"
                    + " positive number up to " + MAX_PASSWORD_BITS);
        }
        in.reply().bulk(in.node().access().newPassword((int) bits));
    }

    private static void setUser(Invocation in) {
        List<String> rules = nameAndRules(in);
        Users users = in.node().access().users();
        String name = rules.removeFirst();
        MemberUsers.requireUnmanaged(in, name);
        MemberUsers.requireNoOpenLogin(in, rules);
        String original = RuntimeChanges.valueOf(users.find(name));
        Rules before;
        try {
            before = users.set(name, rules, MAX_USERS_BYTES);
        } catch (RuleException refused) {
            throw new ErrorReply("ERR " + refused.text());
        }
        User user = users.find(name);
        in.node().runtimeChanges().userChanged(name, original, RuntimeChanges.valueOf(user));
        if (user != null) {
            AclDisconnects.closeThoseWithoutChannels(in, user, before);
        }
        in.reply().ok();
    }

    /// Reads the user name and rules of ACL SETUSER. Rejects them before parsing if their estimated size exceeds
    /// the memory limit for all ACL users.
    private static List<String> nameAndRules(Invocation in) {
        redactArguments(in);
        List<String> words = new ArrayList<>();
        long bytes = 0;
        for (int i = 2; i < in.count(); i++) {
            words.add(ruleText(in, i));
            bytes += RuleCost.atMost(words.getLast());
            if (bytes > MAX_USERS_BYTES) {
                throw new ErrorReply(
                        "ERR " + Users.tooLarge(MAX_USERS_BYTES, bytes).text());
            }
        }
        return words;
    }

    private static void redactArguments(Invocation in) {
        for (int i = 2; i < in.count(); i++) {
            in.secret(i);
        }
    }

    private static void deleteUsers(Invocation in) {
        redactArguments(in);
        Users users = in.node().access().users();
        for (int i = 2; i < in.count(); i++) {
            try {
                users.requireRemovable(ruleText(in, i));
                MemberUsers.requireUnmanaged(in, ruleText(in, i));
            } catch (RuleException refused) {
                throw new ErrorReply("ERR " + refused.text());
            }
        }
        int removed = 0;
        for (int i = 2; i < in.count(); i++) {
            User user = users.remove(ruleText(in, i));
            if (user != null) {
                in.node().runtimeChanges().userChanged(user.name(), RuntimeChanges.valueOf(user), "");
                removed++;
            }
        }
        AclDisconnects.closeThoseWithoutUser(in);
        in.reply().integer(removed);
    }

    private static void load(Invocation in) {
        in.node().access().load();
        AclDisconnects.closeThoseWithoutUser(in);
        AclDisconnects.closeThoseWithoutChannels(in);
        in.reply().ok();
    }

    private static void save(Invocation in) {
        try {
            in.node().access().save();
        } catch (IOException failed) {
            in.node().control().log("ACL SAVE failed: " + failed.getMessage());
            throw new ErrorReply("ERR There was an error trying to save the ACLs. Please check the server logs for more"
                    + " information");
        }
        in.reply().ok();
    }

    private static void dryRun(Invocation in) {
        User user = in.node().access().users().find(ruleText(in, 2));
        if (user == null) {
            throw new ErrorReply("ERR User '" + in.text(2) + "' not found");
        }
        byte[][] words = new byte[in.count() - 3][];
        Arrays.setAll(words, i -> in.bytes(i + 3));
        Request request = Request.of(words);
        CommandSpec spec = command(in.node().commands(), request);
        if (spec == null) {
            throw new ErrorReply("ERR Command '" + in.text(3) + "' not found");
        }
        if (!spec.acceptsArity(request.count())) {
            throw ErrorReply.wrongArity(spec.name());
        }
        Denial denial = in.node().access().denial(user, spec, request);
        if (denial == null) {
            in.reply().ok();
            return;
        }
        String action = switch (denial.reason()) {
            case COMMAND -> "run the '" + spec.name() + "' command";
            case KEY -> "access the '" + request.text(denial.at()) + "' key";
            case CHANNEL -> "access the '" + request.text(denial.at()) + "' channel";
        };
        in.reply().bulk(user.noPermissionTo(action));
    }

    private static @Nullable CommandSpec command(CommandTable commands, Request request) {
        Command command = commands.find(request);
        CommandSpec spec = command == null ? null : command.spec();
        return spec == null || spec.subcommands().isEmpty() || request.count() == 1
                ? spec
                : spec.subcommands().get(Ascii.lowerCase(request.text(1)));
    }
}
