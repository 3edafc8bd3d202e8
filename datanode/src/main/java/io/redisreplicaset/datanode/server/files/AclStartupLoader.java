package io.redisreplicaset.datanode.server.files;

import io.redisreplicaset.datanode.acl.RuleException;
import io.redisreplicaset.datanode.acl.RuleText;
import io.redisreplicaset.datanode.acl.User;
import io.redisreplicaset.datanode.acl.Users;
import io.redisreplicaset.datanode.command.AccessControl;
import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.config.ConfigErrors;
import io.redisreplicaset.datanode.config.ConfigException;
import io.redisreplicaset.datanode.config.ConfigText;
import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.config.Settings;
import io.redisreplicaset.datanode.engine.port.NodeLog;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// Loads the ACL users from `redis.conf` or `aclfile` before any client can connect.
public final class AclStartupLoader {
    private AclStartupLoader() {}

    /// Defines the configured ACL users.
    ///
    /// @param lines the `user` directives of `redis.conf`
    /// @param directory the base directory for a relative `aclfile`
    /// @throws ConfigException users are defined in both files, or can't be read
    public static void apply(
            Settings settings, NodeLog log, AccessControl access, List<ConfigText.Line> lines, Path directory)
            throws ConfigException {
        String file = settings.get(Directives.ACL_FILE);
        if (!file.isEmpty() && !lines.isEmpty()) {
            throw new ConfigException(lines.getFirst().redactedLocation()
                    + ": users can't be defined both in aclfile and in the config file. Remove one of " + "the two");
        }
        defineAll(access.users(), lines);
        if (!file.isEmpty()) {
            access.useFile(new UserFileOnDisk(directory.resolve(file)));
            try {
                access.load();
            } catch (ErrorReply refused) {
                throw new ConfigException("aclfile: " + refused.text().substring("ERR ".length()));
            }
        }
        warn(settings, log, access);
    }

    private static void defineAll(Users users, List<ConfigText.Line> lines) throws ConfigException {
        ConfigErrors errors = new ConfigErrors();
        Set<String> seen = new HashSet<>();
        for (ConfigText.Line line : lines) {
            if (seen.add(line.arguments().getFirst())) {
                define(users, line, errors);
            } else {
                errors.add(line.redactedLocation()
                        + ": Duplicate user found. A user can only be defined once in config files");
            }
        }
        errors.throwIfAny();
    }

    private static void define(Users users, ConfigText.Line line, ConfigErrors errors) {
        List<String> rules = new ArrayList<>();
        String name = RuleText.of(line.arguments().getFirst());
        if (users.find(name) != null) {
            // Only the built-in user `default` can already exist. Clear its initial rules.
            rules.add("reset");
        }
        line.arguments().stream().skip(1).map(RuleText::of).forEach(rules::add);
        try {
            users.set(name, rules);
        } catch (RuleException refused) {
            // Give the position instead of the word, which may be a password that lacks its `>`.
            int index = line.words().stream().map(RuleText::of).toList().lastIndexOf(refused.rule());
            errors.add(line.redactedLocation() + ": " + refused.reason()
                    + (index < 0 ? "" : " (word " + (index + 1) + ")"));
        }
    }

    private static void warn(Settings settings, NodeLog log, AccessControl access) {
        Users users = access.users();
        for (User user : users.all()) {
            if (!user.rules().isOn()) {
                log.notice("The user '" + RuleText.forDisplay(user.name())
                        + "' is disabled (there is no 'on' among its rules). Make sure that this is intended");
            }
        }
        if (!settings.get(Directives.REQUIRE_PASS).isEmpty()
                && users.defaultUser().rules().needsNoPassword()) {
            log.warning(
                    "requirepass has no effect: the ACL rules let the user 'default' log in without a" + " password");
        }
    }
}
