package io.redisreplicaset.datanode.engine.port;

import io.redisreplicaset.datanode.command.spec.CommandFlag;
import io.redisreplicaset.datanode.command.spec.CommandSpec;
import io.redisreplicaset.datanode.modules.AbsentFeature;
import io.redisreplicaset.datanode.text.Ascii;
import java.util.List;

/// A replicated command that succeeded on the master but failed on this node.
///
/// @param name in lower case, such as `incr` or `client|kill`
/// @param error the error reply, without its leading `-`
/// @param isMessage whether it is a Pub/Sub message, whose failure leaves the data consistent with the upstream
public record UnappliedCommand(String name, String error, boolean isMessage) {
    /// An unknown-command error is cut here, so that keys and values do not leak into logs or Events.
    private static final String ARGUMENTS = ", with args beginning with:";

    /// Prefixes of the errors which show that a key differs between this node and the master.
    private static final List<String> DIVERGENCE_ERRORS = List.of(
            "WRONGTYPE",
            "NOGROUP",
            "BUSYGROUP",
            "BUSYKEY",
            "ERR no such key",
            "ERR No such message in stream",
            "ERR index out of range",
            "ERR value is not an integer",
            "ERR hash value is not",
            "ERR The XGROUP subcommand requires the key to exist");

    /// Prefixes of the errors which show that this node lacks a command, an option, a format or a database.
    private static final List<String> UNSUPPORTED_ERRORS = List.of(
            "ERR unknown",
            "ERR syntax error",
            "ERR wrong number of arguments",
            "ERR Invalid stream ID",
            "ERR DUMP payload",
            "ERR Bad data format",
            "ERR DB index");

    public UnappliedCommand {
        name = Ascii.lowerCase(name);
    }

    /// Records the failure of a command that this node does not recognize. It is assumed to be a write.
    public UnappliedCommand(String name, String error) {
        this(name, error, false);
    }

    public UnappliedCommand(CommandSpec spec, String error) {
        this(spec.name(), error, spec.has(CommandFlag.PUBSUB) && spec.has(CommandFlag.MAY_REPLICATE));
    }

    /// Whether the failure is due to diverged data, rather than missing memory, a missing database or an unsupported
    /// option.
    public boolean isDivergence() {
        return DIVERGENCE_ERRORS.stream().anyMatch(error::startsWith);
    }

    /// Whether the command would fail on this node whatever its data.
    public boolean isUnsupported() {
        return UNSUPPORTED_ERRORS.stream().anyMatch(error::startsWith);
    }

    public boolean lackedMemory() {
        return error.startsWith("OOM");
    }

    public String errorWithoutArguments() {
        int end = error.indexOf(ARGUMENTS);
        return end < 0 ? error : (error.substring(0, end) + " " + AbsentFeature.hintForCommand(name)).strip();
    }

    /// Describes the failure as a phrase that follows "this node".
    public String describe() {
        String reason = errorWithoutArguments();
        return "could not apply '" + name + "' of its master: "
                + (reason.startsWith("ERR ") ? reason.substring("ERR ".length()) : reason);
    }
}
