/// Clients that wait, time out, or are handed off to the next master.
///
/// | file | responsibility |
/// |---|---|
/// | [ConnectionLimit] | `maxclients`, and the slots reserved for internal connections |
/// | [WaitingClients] | all waiting clients, as one group |
/// | [RoleChange] | disconnects or hands off clients when the role changes |
/// | [ParkedClients] | clients that wait for anything but keys |
/// | `HeldRequests` | releases the requests that wait before they run |
/// | `AckWaits` | clients in WAIT and WAITAOF, sorted so that an iteration checks few of them |
/// | [BlockedClients] | clients blocked on keys |
/// | [UnblockedClients] | unblocked clients whose further requests must be resumed |
/// | [ClientHandoff], `SerializedSession` | client handoff to the next master; the serialized session |
/// | [IsolatedClients] | disconnects the subscribers, blocked and tracking clients of an isolated master |
/// | `RemainingTimeout` | the remaining timeout of a blocked command at handoff |
/// | [IdleClients] | `timeout`: disconnects idle clients |
/// | [LostSlotClients] | releases blocked, watching and subscribed clients when their hash slot moves away |
@NullMarked
package io.redisreplicaset.datanode.engine.clients;

import org.jspecify.annotations.NullMarked;
