package io.redisreplicaset.datanode.engine.source;

import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.engine.port.ClientService;
import io.redisreplicaset.datanode.engine.state.Dataset;
import io.redisreplicaset.datanode.login.InternalPassword;
import io.redisreplicaset.datanode.membership.Effect;
import io.redisreplicaset.datanode.membership.Outcome;
import io.redisreplicaset.datanode.membership.SourceSide;
import io.redisreplicaset.datanode.slots.SlotRecord;
import io.redisreplicaset.datanode.source.SourceAccess;
import io.redisreplicaset.datanode.text.Ascii;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;

/// Handles the commands that control a live import from another Redis server: `REPLICASET SOURCE` and `REPLICASET
/// YIELD`. See `docs/development/node-protocol.md`.
public final class SourceCommand {
    private static final int VERB = 4;
    private static final int ARGUMENT = 5;

    private final Dataset dataset;
    private final SourcePorts.Member member;
    private final Importer importer;
    private final InternalPassword password;
    private final ClientService clients;

    public SourceCommand(
            Dataset dataset,
            SourcePorts.Member member,
            Importer importer,
            InternalPassword password,
            ClientService clients) {
        this.dataset = dataset;
        this.member = member;
        this.importer = importer;
        this.password = password;
        this.clients = clients;
    }

    /// Runs one `REPLICASET SOURCE` subcommand.
    ///
    /// @throws ErrorReply if the command is rejected; nothing has changed then
    public void run(Invocation in, long epoch) {
        SourceSide side = member.side();
        side.refusal(in.text(2), epoch).ifPresent(this::applyOutcome);
        String verb = Ascii.lowerCase(in.text(VERB));
        boolean hasArgument = in.count() > ARGUMENT;
        if (hasArgument != Set.of("replace", "link", "cutover", "force").contains(verb)) {
            throw ErrorReply.syntax();
        }
        switch (verb) {
            case "begin" -> change(side.begin(dataset.holdsData(), false));
            case "replace" -> {
                requireName(in);
                change(side.begin(dataset.holdsData(), true));
            }
            case "end" -> change(side.end());
            case "link" -> link(in);
            case "unlink" -> importer.unlink();
            case "cutover" -> cutOver(Ascii.lowerCase(in.text(ARGUMENT)));
            case "force" -> {
                requireName(in);
                importer.force();
            }
            default -> throw ErrorReply.syntax();
        }
    }

    /// Handles REPLICASET YIELD, which makes this replica set stop accepting writes. Another replica set sends it
    /// when it has imported this one's data and is about to take over.
    public void yieldWrites(Invocation in) {
        boolean isFollowed = in.node().clients().all().stream().anyMatch(each -> each.isReplica() && !each.isControl());
        boolean hadYielded = member.side().hasYielded();
        if (!hadYielded && movesSlots()) {
            throw new ErrorReply("TRYAGAIN A slot migration or its cleanup is running");
        }
        applyOutcome(member.side().yieldWrites(isFollowed));
        if (!hadYielded) {
            importer.recordYield();
            // What they wait for will be written to the other set.
            clients.dropBlockedClients("UNBLOCKED This set was cut over to another one");
        }
    }

    /// A shard that has yielded writes no slot record, so it could not finish a migration.
    private boolean movesSlots() {
        SlotRecord record = dataset.runtimeState().slotRecord().current();
        return !record.isAbsent() && (record.isMigrating() || dataset.keyspace().keysIn(record.hidden()) > 0);
    }

    private void change(Outcome outcome) {
        if (outcome instanceof Outcome.Accepted(List<Effect> effects) && !effects.isEmpty()) {
            importer.resetSession();
        }
        applyOutcome(outcome);
    }

    private void applyOutcome(Outcome outcome) {
        switch (outcome) {
            case Outcome.Accepted(List<Effect> effects) -> member.applyEffects(effects);
            case Outcome.Refused(String error) -> throw new ErrorReply(error);
        }
    }

    /// Requires an import command that may lose data to include the current data set's ID. This ensures that the
    /// data has not been replaced since the user approved the loss.
    private void requireName(Invocation in) {
        if (!in.text(ARGUMENT).equals(importer.dataName())) {
            throw new ErrorReply("OTHERDATA expected " + importer.dataName() + ", got '" + in.text(ARGUMENT) + "'");
        }
    }

    private void link(Invocation in) {
        in.secret(ARGUMENT);
        // Read the argument as bytes, because it can contain TLS certificates and be too long for `in.text`.
        String text = password.unseal(new String(in.bytes(ARGUMENT), StandardCharsets.US_ASCII))
                .orElseThrow(() -> new ErrorReply(
                        "ERR the source's connection settings are not sealed with this node's internal " + "password"));
        try {
            importer.link(SourceAccess.parse(text));
        } catch (IllegalArgumentException invalid) {
            throw new ErrorReply("BADSOURCE " + invalid.getMessage());
        }
    }

    private void cutOver(String how) {
        switch (how) {
            case "safe", "unfenced" -> {
                if (!importer.cutOver(how.equals("safe"))) {
                    throw new ErrorReply("NOSOURCE This node has no link to a source");
                }
            }
            case "cancel" -> importer.cancelCutover();
            default -> throw new ErrorReply("ERR cutover: expected safe, unfenced or cancel, got '" + how + "'");
        }
    }
}
