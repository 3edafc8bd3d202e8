/// Graceful shutdown, in stages that each have a timeout.
///
/// | file | what |
/// |---|---|
/// | [Shutdown] | the stages, from SHUTDOWN or a signal to the exit |
/// | [ShutdownParticipants] | the participants: writing clients, replicas, membership and proxied clients |
/// | [TerminationGrace] | how much of a pod's grace period is left before the final save |
@NullMarked
package io.redisreplicaset.datanode.engine.shutdown;

import org.jspecify.annotations.NullMarked;
