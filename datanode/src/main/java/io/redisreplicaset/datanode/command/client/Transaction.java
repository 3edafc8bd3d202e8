package io.redisreplicaset.datanode.command.client;

import io.redisreplicaset.datanode.command.spec.CommandFlag;
import io.redisreplicaset.datanode.command.spec.CommandSpec;
import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.resp.Request;
import java.util.ArrayList;
import java.util.List;

/// The commands between MULTI and EXEC.
public final class Transaction {
    /// The maximum number of commands that a client may queue in one transaction.
    public static final int MAX_COMMANDS = 1_000_000;

    /// A command that waits for EXEC.
    public record Queued(CommandSpec spec, Request request) {}

    private final int maxCommands;
    private final QueryBufferBudget budget;
    private final List<Queued> commands = new ArrayList<>();
    private boolean isAborted;
    private long argumentBytes;
    private int anyOf;
    private int allOf = -1;

    /// @param maxCommands the most commands that may be queued. A transaction replicated from the master has no
    ///     limit, because the master has already run it
    /// @param budget counts the memory of the queued commands until [#release] is called
    public Transaction(int maxCommands, QueryBufferBudget budget) {
        this.maxCommands = maxCommands;
        this.budget = budget;
    }

    /// Queues a command to run at EXEC.
    ///
    /// @throws ErrorReply if the transaction is full or the heap budget for pending requests is exhausted
    public void queue(CommandSpec spec, Request request) {
        if (commands.size() == maxCommands) {
            isAborted = true;
            throw new ErrorReply("ERR a transaction holds at most " + maxCommands + " commands");
        }
        commands.add(new Queued(spec, budget.keep(request)));
        argumentBytes += request.argumentBytes();
        anyOf |= spec.flagBits();
        allOf &= spec.flagBits();
    }

    /// Releases the queued requests when the transaction is executed or discarded.
    void release() {
        commands.forEach(queued -> budget.free(queued.request()));
    }

    /// The total size of the queued commands' arguments.
    public long argumentBytes() {
        return argumentBytes;
    }

    public List<Queued> commands() {
        return commands;
    }

    /// Whether a command failed to queue, which makes EXEC abort.
    public boolean isAborted() {
        return isAborted;
    }

    public void markAborted() {
        isAborted = true;
    }

    /// Whether one of the commands has the flag.
    public boolean has(CommandFlag flag) {
        return (anyOf & flag.bit()) != 0;
    }

    /// Whether any queued command lacks the flag.
    public boolean lacks(CommandFlag flag) {
        return (allOf & flag.bit()) == 0;
    }
}
