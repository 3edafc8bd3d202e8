package io.redisreplicaset.datanode.sentinel;

import io.redisreplicaset.datanode.resp.RespValue;
import java.util.List;
import java.util.Map;

/// What the port of a Sentinel is asked, be it a real one or the face of a set.
public interface SentinelAnswers {
    /// @param arguments the words behind the subcommand, as many as its arity allows
    RespValue answer(Subcommand subcommand, List<String> arguments);

    /// PUBLISH, by which Sentinels greet one another.
    RespValue published(String channel, String message);

    List<String> masterNames();

    /// The section `sentinel` of INFO, in order.
    Map<String, String> info();
}
