/// Incoming connections: listeners, client sessions, and the proxy to the master.
///
/// | file | responsibility |
/// |---|---|
/// | `IoThreadBridge` | forwards the events of an I/O thread to the main thread |
/// | `StandbyLoop`, `ControlConnection` | the loop that answers while the main thread is busy; a connection on it |
/// | [ConnectionSorter], `HeldInput` | moves a new connection to its loop; input that waits for a session |
/// | [Listeners], `BindAddress`, `ProtectedMode` | the listening sockets; `bind`; `protected-mode` |
/// | [ClientSession], `OutputBufferLimiter` | one client connection; `client-output-buffer-limit` |
/// | [LoopbackClient] | a client inside the process, for the JIT warm-up |
/// | `PreparedOutput` | a client's output in buffers |
/// | `QueryBuffer` | a client's query buffer |
/// | [MasterPort], `ProxiedClient` | the port that always leads to the master; one client on it |
/// | `ProxyConnectQueue` | limits concurrent proxy connection attempts and the wait for them |
/// | `ProxyConnection`, `ProxyClosePolicy`, `MaxAgeClosePolicy` | a proxy connection to the master; when to close it |
/// | `SessionHandoff`, `HandoffBuffer` | hands a session off to the next master; its state and unexecuted requests |
/// | `HandoffReturnHandler` | returns a client to its proxy |
/// | `DrainClosePolicy`, `LingeringCloseHandler` | when to close a handed-off connection; loses no replies |
/// | [RequestRunner] | parses the input of a session and runs its requests |
@NullMarked
package io.redisreplicaset.datanode.transport.client;

import org.jspecify.annotations.NullMarked;
