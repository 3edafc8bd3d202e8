package io.redisreplicaset.datanode.sentinel;

import io.redisreplicaset.datanode.resp.RespValue;
import java.util.List;
import java.util.Map;

/// Handles requests on a Sentinel port, for a real Sentinel or for a replica set member that emulates one.
public interface SentinelAnswers {
    /// Runs a SENTINEL subcommand, and returns its reply.
    ///
    /// @param arguments the arguments after the subcommand, already checked against its arity
    RespValue answer(Subcommand subcommand, List<String> arguments);

    /// Handles PUBLISH, with which Sentinels send each other hello messages.
    RespValue published(String channel, String message);

    List<String> masterNames();

    /// The section `sentinel` of INFO, in order.
    Map<String, String> info();
}
