package io.redisreplicaset.datanode.command.family.acl;

import io.redisreplicaset.datanode.acl.AclLog;
import io.redisreplicaset.datanode.acl.RuleText;
import io.redisreplicaset.datanode.acl.Rules;
import io.redisreplicaset.datanode.acl.Selector;
import io.redisreplicaset.datanode.acl.User;
import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.resp.MapWriter;
import io.redisreplicaset.datanode.resp.RespWriter;
import io.redisreplicaset.datanode.text.FloatText;
import java.util.List;

/// The replies of ACL GETUSER and ACL LOG.
final class AclReports {
    private static final int DEFAULT_LOG_LENGTH = 10;

    private AclReports() {}

    static void user(Invocation in) {
        in.secret(2);
        User user = in.node().access().users().find(AclCommands.ruleText(in, 2));
        if (user == null) {
            in.reply().nil();
            return;
        }
        RespWriter reply = in.reply();
        Rules rules = user.rules();
        reply.map(6);
        reply.bulk("flags");
        reply.set(rules.flags().size());
        rules.flags().forEach(reply::bulk);
        reply.bulk("passwords");
        reply.array(rules.passwords().size());
        rules.passwords().forEach(reply::bulk);
        List<Selector> selectors = rules.selectors();
        describe(reply, selectors.getFirst());
        reply.bulk("selectors");
        reply.array(selectors.size() - 1);
        for (Selector selector : selectors.subList(1, selectors.size())) {
            reply.map(3);
            describe(reply, selector);
        }
    }

    private static void describe(RespWriter reply, Selector selector) {
        reply.bulk("commands");
        reply.bulk(RuleText.bytes(selector.commandRules()));
        reply.bulk("keys");
        reply.bulk(RuleText.bytes(selector.keyRules()));
        reply.bulk("channels");
        reply.bulk(RuleText.bytes(selector.channelRules()));
    }

    static void log(Invocation in) {
        AclLog log = in.node().access().log();
        if (in.count() > 3) {
            throw AclCommands.tooMany(in);
        }
        if (in.count() == 3 && in.is(2, "reset")) {
            log.clear();
            in.reply().ok();
            return;
        }
        long count = in.count() == 3 ? Math.max(0, in.longArgument(2)) : DEFAULT_LOG_LENGTH;
        List<AclLog.Entry> entries = log.newest(count);
        in.reply().array(entries.size());
        entries.forEach(entry -> describe(in, entry));
    }

    private static void describe(Invocation in, AclLog.Entry entry) {
        MapWriter fields = new MapWriter(in.reply());
        fields.integer("count", entry.count());
        fields.field("reason").bulk(entry.event().reason());
        fields.field("context").bulk(entry.event().context().word());
        fields.field("object").bulk(RuleText.bytes(entry.event().object()));
        fields.field("username").bulk(RuleText.bytes(entry.event().user()));
        fields.field("age-seconds").decimal(FloatText.text((in.nowMillis() - entry.updatedMillis()) / 1000.0));
        fields.field("client-info").bulk(entry.client());
        fields.integer("entry-id", entry.id());
        fields.integer("timestamp-created", entry.createdMillis());
        fields.integer("timestamp-last-updated", entry.updatedMillis());
        fields.end();
    }
}
