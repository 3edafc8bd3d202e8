/// Client sessions: their input and output, and their handoff in a switchover.
///
/// | file | responsibility |
/// |---|---|
/// | `IoThreadBridge` | forwards the events of an I/O thread to the main thread |
/// | [ClientSocket], `ReceiveBufferLimiter` | bound and free a connection's kernel memory |
/// | [ProtectedMode], [LocalClients] | `protected-mode`; which clients are local |
/// | [ClientSession], `OutputBufferLimiter` | one client connection; `client-output-buffer-limit` |
/// | [LoopbackClient] | a client inside the process, for the JIT warm-up |
/// | `PreparedOutput`, `JoinedMessages` | a client's output in buffers; short messages in one buffer |
/// | `QueryBuffer` | a client's query buffer |
/// | `SessionHandoff`, `HandoffBuffer` | hands a session off to the next master; its state and unexecuted requests |
/// | [RequestRunner] | parses the input of a session and runs its requests |
/// | [PacedWrites] | sends large values one window at a time |
/// | [ProxyFrame] | framing from master to proxy |
@NullMarked
package io.redisreplicaset.datanode.transport.client;

import org.jspecify.annotations.NullMarked;
