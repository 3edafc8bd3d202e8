package io.redisreplicaset.datanode.sentinel;

import java.util.Locale;

/// The SENTINEL subcommands, except HELP, whose reply is generated from this table.
public enum Subcommand {
    CKQUORUM(3, "2.8.4", "<master-name>", "Checks whether enough Sentinels are reachable for a failover."),
    CONFIG(
            -4,
            "6.2.0",
            "GET <pattern> [<pattern> ...] | SET <option> <value> [<option> <value> ...]",
            "Shows or changes options of this Sentinel."),
    DEBUG(-2, "7.0.0", "[<period> <milliseconds> ...]", "Shows or changes Sentinel's intervals and timeouts."),
    FAILOVER(3, "2.8.4", "<master-name>", "Promotes a replica without asking other Sentinels."),
    FLUSHCONFIG(2, "2.8.4", "", "Writes the configuration file now."),
    GET_MASTER_ADDR_BY_NAME(3, "2.8.4", "<master-name>", "Returns the master's host and port."),
    INFO_CACHE(-2, "3.2.0", "[<master-name> ...]", "Returns the last INFO reply of masters and their replicas."),
    IS_MASTER_DOWN_BY_ADDR(
            6,
            "2.8.4",
            "<ip> <port> <epoch> <id>",
            "Reports whether a master is down. With an id, also requests a vote."),
    MASTER(3, "2.8.4", "<master-name>", "Describes one monitored master."),
    MASTERS(2, "2.8.4", "", "Describes all monitored masters."),
    MONITOR(6, "2.8.4", "<name> <ip> <port> <quorum>", "Adds a master to monitor."),
    MYID(2, "6.2.0", "", "Returns the id of this Sentinel."),
    PENDING_SCRIPTS(2, "2.8.4", "", "Lists the queued and running scripts."),
    REMOVE(3, "2.8.4", "<master-name>", "Removes a master from monitoring."),
    REPLICAS(3, "5.0.0", "<master-name>", "Describes a master's replicas."),
    RESET(3, "2.8.4", "<pattern>", "Forgets the replicas and Sentinels of the masters that match."),
    SENTINELS(3, "2.8.4", "<master-name>", "Describes the other Sentinels that monitor a master."),
    SET(-5, "2.8.4", "<master-name> <option> <value> [<option> <value> ...]", "Changes options of a master."),
    SIMULATE_FAILURE(
            -3,
            "3.2.0",
            "[CRASH-AFTER-ELECTION] [CRASH-AFTER-PROMOTION] [HELP]",
            "Makes this Sentinel crash during its next failover, for testing."),
    SLAVES(3, "2.8.0", "<master-name>", "The old name of REPLICAS.");

    private final int arity;
    private final String since;
    private final String usage;
    private final String summary;

    Subcommand(int arity, String since, String usage, String summary) {
        this.arity = arity;
        this.since = since;
        this.usage = usage;
        this.summary = summary;
    }

    public String word() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /// The argument count including SENTINEL and the subcommand; a negative value means "at least".
    public int arity() {
        return arity;
    }

    public String since() {
        return since;
    }

    public String summary() {
        return summary;
    }

    /// The argument syntax that HELP shows.
    public String usage() {
        return usage;
    }
}
