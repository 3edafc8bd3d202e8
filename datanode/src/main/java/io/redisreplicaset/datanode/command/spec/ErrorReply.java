package io.redisreplicaset.datanode.command.spec;

/// An exception whose message is sent to the client as an error reply. It is expected, so it has no stack trace.
public final class ErrorReply extends RuntimeException {
    public static final String NOT_A_FLOAT = "ERR value is not a valid float";

    /// How messages name the setting that gives a data node more memory.
    public static final String MEMORY_LIMIT = "the memory limit (spec.resources.limits.memory in Kubernetes)";

    private static final long serialVersionUID = 1L;
    private static final int MAX_ECHOED_CHARS = 128;

    private enum Origin {
        REQUEST,
        MEMORY_LIMIT,
        OWN_LIMIT
    }

    private final Origin origin;

    public ErrorReply(String message) {
        this(message, Origin.REQUEST);
    }

    private ErrorReply(String message, Origin origin) {
        super(message, null, false, false);
        this.origin = origin;
    }

    /// Whether the cause is the memory limit of the process. Redis has no such error, so no client expects one in the
    /// middle of a script or transaction.
    public boolean lacksMemory() {
        return origin == Origin.MEMORY_LIMIT;
    }

    /// The error for a request that Redis accepts, but that exceeds a fixed limit of this server.
    public static ErrorReply ofOwnLimit(String text) {
        return new ErrorReply(text, Origin.OWN_LIMIT);
    }

    /// Whether this error comes from a fixed limit or a lack of memory, and not from an invalid request.
    public boolean isDueToLimit() {
        return origin != Origin.REQUEST;
    }

    public static ErrorReply syntax() {
        return new ErrorReply("ERR syntax error");
    }

    public static ErrorReply notAnInteger() {
        return new ErrorReply("ERR value is not an integer or out of range");
    }

    public static ErrorReply notAFloat() {
        return new ErrorReply(NOT_A_FLOAT);
    }

    public static ErrorReply outOfMemory() {
        return new ErrorReply("OOM command not allowed when used memory > 'maxmemory'.");
    }

    /// The -OOM error for a memory allocation that failed, which can happen below `maxmemory`. The kernel may
    /// refuse it (strict overcommit or a process limit), or the server's reserved address space may be full.
    public static ErrorReply memoryRefused() {
        return new ErrorReply(
                "OOM memory allocation for the command failed. Delete keys, or raise " + MEMORY_LIMIT,
                Origin.MEMORY_LIMIT);
    }

    /// The -OOM error for work that does not fit in the memory limit beside the data.
    public static ErrorReply noMemory(String what) {
        return new ErrorReply(
                "OOM there is no memory for " + what + " now. Retry, do less at once, or raise " + MEMORY_LIMIT,
                Origin.MEMORY_LIMIT);
    }

    /// Like [#noMemory], for an error whose text clients already know.
    public static ErrorReply ofMemoryLimit(String text) {
        return new ErrorReply(text, Origin.MEMORY_LIMIT);
    }

    public static ErrorReply replyTooLarge() {
        return new ErrorReply(
                "ERR the reply is too large to be sent. Request less at once, or raise " + MEMORY_LIMIT,
                Origin.MEMORY_LIMIT);
    }

    public static ErrorReply loading() {
        return new ErrorReply("LOADING Redis is loading the dataset in memory");
    }

    public static ErrorReply wrongType() {
        return new ErrorReply("WRONGTYPE Operation against a key holding the wrong kind of value");
    }

    public static ErrorReply notPositive() {
        return new ErrorReply("ERR value is out of range, must be positive");
    }

    public static ErrorReply noSuchKey() {
        return new ErrorReply("ERR no such key");
    }

    public static ErrorReply wrongArity(String command) {
        return new ErrorReply("ERR wrong number of arguments for '" + command + "' command");
    }

    public static ErrorReply unknownSubcommand(String given, String command) {
        return new ErrorReply("ERR unknown subcommand '" + shortened(given) + "'. Try " + command + " HELP.");
    }

    /// The error for an unknown subcommand or a wrong argument count, for commands that parse their own arguments.
    public static ErrorReply subcommandSyntax(String given, String command) {
        return new ErrorReply("ERR unknown subcommand or wrong number of arguments for '" + shortened(given) + "'. Try "
                + command + " HELP.");
    }

    private static String shortened(String text) {
        return text.length() <= MAX_ECHOED_CHARS ? text : text.substring(0, MAX_ECHOED_CHARS);
    }

    public static ErrorReply invalidExpire(String command) {
        return new ErrorReply("ERR invalid expire time in '" + command + "' command");
    }

    public String text() {
        return String.valueOf(getMessage());
    }
}
