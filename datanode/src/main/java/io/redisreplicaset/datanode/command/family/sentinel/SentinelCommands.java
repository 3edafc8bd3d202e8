package io.redisreplicaset.datanode.command.family.sentinel;

import static io.redisreplicaset.datanode.command.CommandBuilder.define;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.ADMIN;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.ALLOW_BUSY;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.FAST;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.LOADING;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.PUBSUB;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.RUNS_WHILE_PAUSED;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.STALE;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.SUBSCRIBED;

import io.redisreplicaset.datanode.command.Command;
import io.redisreplicaset.datanode.command.CommandBuilder;
import io.redisreplicaset.datanode.command.CommandHandler;
import io.redisreplicaset.datanode.command.CommandTable;
import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.command.NodeControl;
import io.redisreplicaset.datanode.command.client.BlockReason;
import io.redisreplicaset.datanode.command.family.shared.HelpText;
import io.redisreplicaset.datanode.command.spec.CommandGroup;
import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.resp.RespValue;
import io.redisreplicaset.datanode.resp.RespWriter;
import io.redisreplicaset.datanode.sentinel.SentinelAnswers;
import io.redisreplicaset.datanode.sentinel.SentinelEmulation;
import io.redisreplicaset.datanode.sentinel.SentinelMachine;
import io.redisreplicaset.datanode.sentinel.Subcommand;
import io.redisreplicaset.datanode.text.Ascii;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/// The command table of a Sentinel port. None of its commands accesses data.
public final class SentinelCommands {
    private static final List<String> SHARED =
            List.of("auth", "hello", "client", "command", "subscribe", "unsubscribe", "psubscribe", "punsubscribe");
    private static final List<String> SECTIONS = List.of("server", "clients", "stats", "cpu");
    private static final Set<String> ALL_SECTIONS = Set.of("all", "default", "everything");
    private static final Set<String> SHUTDOWN_OPTIONS = Set.of("save", "nosave", "now", "force");

    private final Supplier<? extends SentinelAnswers> sentinel;
    private final BiFunction<Subcommand, List<String>, BooleanSupplier> readiness;

    private SentinelCommands(
            Supplier<? extends SentinelAnswers> sentinel,
            BiFunction<Subcommand, List<String>, BooleanSupplier> readiness) {
        this.sentinel = sentinel;
        this.readiness = readiness;
    }

    /// Builds the command table for running as a Sentinel, with the same commands as redis-sentinel 7.4.
    ///
    /// @param ofNode a data node's command table. Shared commands such as AUTH are taken from it, and may be
    ///     modified
    /// @param machine returns the Sentinel's state, advanced to the current time; called for each request
    public static CommandTable ofSentinel(CommandTable ofNode, Supplier<SentinelMachine> machine) {
        CommandTable table = new SentinelCommands(
                        machine, (subcommand, words) -> machine.get().prepare(subcommand, words))
                .table(ofNode)
                .add(named(ofNode, "acl"))
                .add(like(ofNode, "shutdown").flags(ADMIN).runs(SentinelCommands::shutdown));
        named(table, "client").removeSubcommands(Set.of("no-touch", "capa", "import-source")::contains);
        return table;
    }

    /// Builds the command table for the port on which a data node emulates a Sentinel. It omits commands that could
    /// control the node, such as SHUTDOWN.
    ///
    /// @param ofNode a data node's command table. Shared commands such as AUTH are taken from it, and may be
    ///     modified
    /// @param emulation returns the emulated Sentinel's current state; called for each request
    public static CommandTable ofSet(CommandTable ofNode, Supplier<SentinelEmulation> emulation) {
        CommandTable table = new SentinelCommands(emulation, (_, _) -> () -> true)
                .table(ofNode)
                .add(named(ofNode, "quit"));
        named(table, "client")
                .removeSubcommands(Predicate.not(Set.of("id", "info", "getname", "setname", "setinfo")::contains));
        return table;
    }

    private CommandTable table(CommandTable ofNode) {
        CommandTable table = new CommandTable();
        SHARED.forEach(name -> table.add(named(ofNode, name)));
        CommandHandler ping = Objects.requireNonNull(named(ofNode, "ping").handler());
        return table.add(like(ofNode, "ping").flags(FAST, SUBSCRIBED).runs(ping))
                .add(like(ofNode, "info").runs(this::info))
                .add(like(ofNode, "role").flags(FAST).runs(this::role))
                .add(like(ofNode, "publish")
                        .flags(PUBSUB, FAST)
                        .runs(in -> write(in.reply(), sentinel.get().published(in.text(1), in.losslessText(2)))))
                .add(sentinelCommand(this::run));
    }

    /// A stub of SENTINEL, so that ACL rules can name it even on a node without a Sentinel.
    public static Command forRules() {
        return sentinelCommand((_, subcommand) -> {
            throw new IllegalStateException("the ACL stub of SENTINEL cannot run " + subcommand);
        });
    }

    private static Command sentinelCommand(BiConsumer<Invocation, Subcommand> run) {
        CommandBuilder command = always(
                        define(CommandGroup.SENTINEL, "sentinel", -2, "2.8.4", "Queries and controls a Sentinel."))
                .flags(ADMIN);
        for (Subcommand each : Subcommand.values()) {
            command.sub(
                    always(CommandBuilder.named(each.word(), each.arity(), each.since(), each.summary()))
                            .help(each.usage())
                            .flags(ADMIN),
                    in -> run.accept(in, each));
        }
        return command.sub(always(HelpText.since("6.2.0")), HelpText.OF_SUBCOMMANDS)
                .container();
    }

    private static Command named(CommandTable table, String name) {
        return Objects.requireNonNull(table.command(name), name);
    }

    private static CommandBuilder like(CommandTable ofNode, String name) {
        return always(CommandBuilder.like(named(ofNode, name).spec()));
    }

    /// Lets a command run even while the server is loading data, has lost its master, runs a long script or is paused.
    private static CommandBuilder always(CommandBuilder command) {
        return command.flags(LOADING, STALE, ALLOW_BUSY, RUNS_WHILE_PAUSED);
    }

    private void run(Invocation in, Subcommand subcommand) {
        List<String> arguments =
                IntStream.range(2, in.count()).mapToObj(in::losslessText).toList();
        BooleanSupplier isReady = readiness.apply(subcommand, arguments);
        Supplier<RespValue> answer = () -> sentinel.get().answer(subcommand, arguments);
        if (!isReady.getAsBoolean()) {
            in.client().block(new BlockReason.ForDisk(new Postponed(isReady, answer)));
            return;
        }
        switch (answer.get()) {
            case RespValue.Failure(String error) -> throw new ErrorReply(error);
            case RespValue.Absent _ -> in.reply().nilArray();
            case RespValue value -> write(in.reply(), value);
        }
    }

    /// The pending reply to a SENTINEL command that must wait for a DNS lookup before it can save its change.
    private record Postponed(BooleanSupplier isReady, Supplier<RespValue> answer) implements BlockReason.DeferredReply {
        @Override
        public boolean isKnown() {
            return isReady.getAsBoolean();
        }

        @Override
        public void write(RespWriter reply) {
            SentinelCommands.write(reply, answer.get());
        }
    }

    private static void write(RespWriter reply, RespValue value) {
        switch (value) {
            case RespValue.Simple(String text) -> reply.simple(text);
            case RespValue.Failure(String text) -> reply.error(text);
            case RespValue.Int(long number) -> reply.integer(number);
            case RespValue.Bulk(byte[] bytes) -> reply.bulk(bytes);
            case RespValue.Absent _ -> reply.nil();
            case RespValue.Sequence(List<RespValue> elements) -> {
                reply.array(elements.size());
                elements.forEach(element -> write(reply, element));
            }
            case RespValue.Mapping(List<RespValue> elements) -> {
                reply.map(elements.size() / 2);
                elements.forEach(element -> write(reply, element));
            }
            case RespValue.NumberText _, RespValue.Bool _, RespValue.Push _ ->
                throw new IllegalStateException("unsupported Sentinel reply type: " + value);
        }
    }

    private static List<String> lowerCaseArguments(Invocation in) {
        return IntStream.range(1, in.count())
                .mapToObj(i -> Ascii.lowerCase(in.text(i)))
                .toList();
    }

    private void info(Invocation in) {
        List<String> wanted = lowerCaseArguments(in);
        boolean wantsAll = wanted.isEmpty() || wanted.stream().anyMatch(ALL_SECTIONS::contains);
        List<String> ofProcess = SECTIONS.stream()
                .filter(section -> wantsAll || wanted.contains(section))
                .toList();
        StringBuilder text = new StringBuilder();
        if (!ofProcess.isEmpty()) {
            text.append(in.node().control().info(ofProcess).replace("redis_mode:standalone", "redis_mode:sentinel"));
        }
        if (wantsAll || wanted.contains("sentinel")) {
            text.append(text.isEmpty() ? "" : "\r\n").append("# Sentinel\r\n");
            sentinel.get().info().forEach((name, value) -> text.append(name + ":" + value + "\r\n"));
        }
        in.reply().verbatim("txt", text.toString());
    }

    private void role(Invocation in) {
        List<String> names = sentinel.get().masterNames();
        in.reply().array(2);
        in.reply().bulk("sentinel");
        in.reply().texts(names);
    }

    /// SHUTDOWN on a Sentinel. It never saves: an empty RDB file could overwrite that of a server in the same
    /// directory.
    private static void shutdown(Invocation in) {
        if (!SHUTDOWN_OPTIONS.containsAll(lowerCaseArguments(in))) {
            throw ErrorReply.syntax();
        }
        in.node().control().shutdown(NodeControl.SaveOnExit.NEVER, true, false);
        in.client().block(new BlockReason.ForShutdown());
    }
}
