package io.redisreplicaset.datanode.engine.source;

import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.engine.port.ClientService;
import io.redisreplicaset.datanode.engine.state.Dataset;
import io.redisreplicaset.datanode.login.InternalPassword;
import io.redisreplicaset.datanode.membership.Effect;
import io.redisreplicaset.datanode.membership.Outcome;
import io.redisreplicaset.datanode.membership.SourceSide;
import io.redisreplicaset.datanode.membership.SourceStage;
import io.redisreplicaset.datanode.slots.SlotRecord;
import io.redisreplicaset.datanode.source.SourceAccess;
import io.redisreplicaset.datanode.source.Successor;
import io.redisreplicaset.datanode.text.Ascii;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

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
        int arguments = switch (verb) {
            case "close" -> 2;
            case "replace", "link", "cutover", "force" -> 1;
            default -> 0;
        };
        if (in.count() != ARGUMENT + arguments) {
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
            case "close" -> close(in);
            default -> throw ErrorReply.syntax();
        }
    }

    /// Handles REPLICASET YIELD, which makes this replica set stop accepting writes. Another replica set sends it
    /// when it has imported this one's data and is about to take over.
    public void yieldWrites(Invocation in) {
        Optional<Successor> asking = in.count() > 2 ? Optional.of(successor(in, 2)) : Optional.empty();
        member.side().refusalToYield().ifPresent(this::applyOutcome);
        if (member.side().hasYielded()) {
            requireSuccessor(asking);
            return;
        }
        if (movesSlots()) {
            throw new ErrorReply("TRYAGAIN A slot migration or its cleanup is running");
        }
        if (in.node().clients().all().stream().noneMatch(each -> each.isReplica() && !each.isControl())) {
            throw new ErrorReply("ERR No other set follows this one");
        }
        Optional<String> obstacle = importer.commitObstacle();
        if (obstacle.isPresent()) {
            throw new ErrorReply("NOQUORUM This set could not commit a yield, because " + obstacle.get());
        }
        importer.journal().yieldTo(asking);
        dropBlockedClients();
    }

    /// Only the successor may repeat its YIELD, which it does after a failover or a lost reply.
    private void requireSuccessor(Optional<Successor> asking) {
        Optional<Successor> successor = importer.journal().successor();
        if (!successor.map(Successor::id).equals(asking.map(Successor::id))) {
            throw new ErrorReply("YIELDED This set has already yielded to "
                    + successor.map(Successor::name).orElse("a set that gave no name"));
        }
    }

    /// Restores a yield that the operator remembers and the data does not.
    private void close(Invocation in) {
        Optional<Successor> successor =
                in.text(ARGUMENT).equals("-") ? Optional.empty() : Optional.of(successor(in, ARGUMENT));
        member.side().refusalToYield().ifPresent(this::applyOutcome);
        importer.journal().closeFor(successor);
        dropBlockedClients();
    }

    /// The stage that the argument of PROMOTE at `index` asks for. An import would replace the data, so it begins
    /// this way only if there is none.
    public Optional<SourceStage> stageOfPromotion(Invocation in, int index) {
        return in.is(index, "yielded")
                ? Optional.of(SourceStage.YIELDED)
                : Optional.of(SourceStage.AWAITING).filter(_ -> !dataset.holdsData());
    }

    private static Successor successor(Invocation in, int index) {
        try {
            return new Successor(in.text(index), in.text(index + 1));
        } catch (IllegalArgumentException invalid) {
            throw new ErrorReply("ERR " + invalid.getMessage());
        }
    }

    /// Releases the blocked clients, because the writes that they wait for now go to the other set.
    private void dropBlockedClients() {
        clients.dropBlockedClients("UNBLOCKED This set was cut over to another one");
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
