package io.redisreplicaset.datanode.acl;

import io.redisreplicaset.datanode.modules.AbsentFeature;
import io.redisreplicaset.datanode.text.Ascii;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Commands and categories that the ACL files of Redis 6.2 to 8.8 and Valkey 7.2 to 9.1 can name, but Redis 7.0 lacks.
/// The commands of an [AbsentFeature] count too.
///
/// A rule may name one even if this server lacks it too. Any other unknown name is an error, so that a mistyped
/// `-flushal` does not leave the command allowed.
final class OtherVersionNames {
    private static final Set<String> NAMES = Set.of("""
            @array @cms @cuckoo @search @tdigest @timeseries @topk @vectorset
            host: post stralgo
            json.debug|depth json.debug|fields
            delex digest increx msetex xackdel xcfgset xdelex xidmprecord xnack
            client|capa client|import-source script|show
            hotkeys hotkeys|get hotkeys|help hotkeys|reset hotkeys|start hotkeys|stop
            clusterscan trimslots cluster|cancelslotmigrations cluster|flushslot cluster|getslotmigrations
            cluster|migrateslots cluster|migration cluster|myshardid cluster|slot-stats cluster|syncslots
            """.split("\\s+"));

    /// A command, and an optional subcommand.
    private static final Pattern COMMAND = Pattern.compile("([^|]+)(\\|[\\w-]{1,64})?");

    private OtherVersionNames() {}

    /// Returns whether another Redis or Valkey version has this command or category.
    ///
    /// @param name a command, or a category with its `@`
    static boolean contains(String name) {
        String lowerCase = Ascii.lowerCase(name);
        Matcher command = COMMAND.matcher(lowerCase);
        return NAMES.contains(lowerCase)
                || (command.matches()
                        && AbsentFeature.ofCommand(command.group(1)).isPresent());
    }
}
