/// Shows that the simulations find real faults. Each [RevertedFix] edits the production source so that a fault of
/// release 0.4.0 is back, and [RevertedFixIT] searches the seeds of its [Simulation] on that [EditedProgram].
@NullMarked
package io.redisreplicaset.operator.sim.reverted;

import org.jspecify.annotations.NullMarked;
