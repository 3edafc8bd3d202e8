package io.redisreplicaset.datanode.server.member;

import io.redisreplicaset.datanode.acl.InternalUser;
import io.redisreplicaset.datanode.command.AccessControl;
import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.command.MembershipControl;
import io.redisreplicaset.datanode.command.ServerContext;
import io.redisreplicaset.datanode.command.family.acl.ProfileUsers;
import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.command.stats.RuntimeChanges;
import io.redisreplicaset.datanode.config.ConfigException;
import io.redisreplicaset.datanode.config.Directive;
import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.config.Profile;
import io.redisreplicaset.datanode.config.Settings;
import io.redisreplicaset.datanode.engine.port.NodeLog;
import io.redisreplicaset.datanode.engine.state.RuntimeStateReplicator;
import io.redisreplicaset.datanode.linux.PlainReason;
import io.redisreplicaset.datanode.login.InternalPassword;
import io.redisreplicaset.datanode.resp.MapWriter;
import io.redisreplicaset.datanode.server.process.SystemMemory;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Handles `REPLICASET PROFILE [TRY|KEEP <sealed> | REVOKED]`, with which the operator sends settings, users and
/// passwords to a running node. They are applied atomically, and only if the node could also restart with them. Other
/// subcommands are delegated.
public final class ProfileCommand implements MembershipControl {
    private final MembershipControl member;
    private final NodeLog log;
    private final RuntimeChanges runtimeChanges;
    private final RuntimeStateReplicator runtimeState;
    private final AccessControl access;
    private final RetiredLogins retiredLogins;
    private final ProfileFiles files;
    private Profile active;

    /// The operator-provided settings, users and passwords that a restart would load.
    private Profile persisted;

    /// Applies the ACL users and passwords from the operator. This runs at startup, before any client can connect.
    public ProfileCommand(
            MembershipControl member,
            NodeLog log,
            RuntimeChanges runtimeChanges,
            RuntimeStateReplicator runtimeState,
            AccessControl access,
            RetiredLogins retiredLogins,
            ProfileFiles files)
            throws ConfigException {
        this.member = member;
        this.log = log;
        this.runtimeChanges = runtimeChanges;
        this.runtimeState = runtimeState;
        this.access = access;
        this.retiredLogins = retiredLogins;
        this.files = files;
        active = files.first();
        persisted = active;
        ProfileUsers.define(access.users(), active);
        member.password().ifPresent(password -> password.replace(files.first().setPasswords()));
    }

    @Override
    public boolean isMember() {
        return member.isMember();
    }

    @Override
    public Optional<InternalPassword> password() {
        return member.password();
    }

    @Override
    public void run(Invocation in) {
        if (in.client().user().internalUser() != InternalUser.OPERATOR || !in.is(1, "profile")) {
            member.run(in);
            return;
        }
        if (in.count() == 3 && in.is(2, "revoked")) {
            confirmRevocations(in);
            return;
        }
        if (in.count() == 4 && (in.is(2, "try") || in.is(2, "keep"))) {
            applyProfile(in);
        } else if (in.count() != 2) {
            throw ErrorReply.syntax();
        }
        in.reply().integer(active.equals(persisted) ? persisted.serial() : 0);
    }

    private void confirmRevocations(Invocation in) {
        long open = retiredLogins.count();
        if (open > 0) {
            throw new ErrorReply("TRYAGAIN " + open + " connections with a retired internal password are still open");
        }
        MapWriter reply = new MapWriter(in.reply());
        active.revocations().forEach(reply::text);
        reply.end();
    }

    private void applyProfile(Invocation in) {
        in.secret(3);
        if (in.node().scripts().isBusy()) {
            throw in.node().scripts().busy();
        }
        InternalPassword password = password().orElseThrow();
        // This argument holds all users and settings from the operator. Read it as raw bytes, because it may exceed the
        // size limit for text arguments.
        String text = password.unseal(new String(in.bytes(3), StandardCharsets.US_ASCII))
                .orElseThrow(() -> new ErrorReply("ERR the profile is not sealed with the password of this node"));
        try {
            Profile next = Profile.parse(text);
            if (next.serial() < persisted.serial()) {
                throw new ErrorReply(
                        "STALEPROFILE expected serial " + persisted.serial() + " or more, got " + next.serial());
            }
            activate(in.node(), next);
            if (in.is(2, "keep")) {
                files.persist(text);
                persisted = next;
                log.notice("Applied profile " + next.serial() + " (settings, users and passwords)");
            }
        } catch (ConfigException refused) {
            throw new ErrorReply("BADPROFILE " + refused.getMessage());
        } catch (IOException failed) {
            throw new ErrorReply("ERR the profile was applied, but can't be saved to disk: " + PlainReason.of(failed));
        }
    }

    /// Applies the profile from the mounted file, unless the operator has sent a later one. It does replace a trial
    /// of the same serial, since the file has what the operator stored in the end.
    ///
    /// @throws ConfigException this node refuses the profile, and nothing has changed
    void applyMounted(ServerContext node, Profile mounted) throws ConfigException {
        if (mounted.serial() > persisted.serial() && mounted.serial() >= active.serial()) {
            activate(node, mounted);
            persisted = mounted;
            log.notice("Applied profile " + mounted.serial() + " (settings, users and passwords) from its file");
        }
    }

    private void activate(ServerContext node, Profile next) throws ConfigException {
        ProfileUsers.check(access.users(), next);
        configure(node, next);
        ProfileUsers.change(node, active, next);
        password().orElseThrow().replace(next.setPasswords());
        if (!active.revocations().entrySet().containsAll(next.revocations().entrySet())) {
            retiredLogins.onRevocation();
        }
        active = next;
    }

    /// Applies the operator's new settings all at once, like a single CONFIG SET. The resulting values are the same
    /// as after a restart with those settings.
    private void configure(ServerContext node, Profile next) throws ConfigException {
        if (next.config().equals(active.config())) {
            return;
        }
        Settings wanted = next.over(files.base());
        SystemMemory.fit(wanted, log);
        Membership.applyDurability(wanted);
        // Skip `notify-keyspace-events` here. Clients may set it with CONFIG SET, and their value must survive when the
        // operator changes unrelated settings.
        List<Directive<?>> directives = Stream.concat(
                        active.config().keySet().stream(), next.config().keySet().stream())
                .distinct()
                .filter(directive -> !directive.equals(Directives.NOTIFY_EVENTS))
                .toList();
        List<String> namesAndValues = directives.stream()
                .flatMap(directive -> Stream.of(directive.name(), wanted.render(directive)))
                .toList();
        try {
            node.config().setFromProfile(namesAndValues);
        } catch (ErrorReply refused) {
            throw new ConfigException(refused.text());
        }
        directives.stream().filter(directive -> !wanted.isExplicit(directive)).forEach(node.settings()::unsetIfDefault);
        directives.forEach(directive -> runtimeChanges.settingConfigured(directive.name()));
        runtimeState.eventsConfigured(wanted.get(Directives.NOTIFY_EVENTS));
    }
}
