/// The proxy that forwards clients to the master.
///
/// | file | responsibility |
/// |---|---|
/// | [MasterPort], `ProxiedClient` | the port that always leads to the master; one client on it |
/// | `ProxyConnectQueue` | limits concurrent proxy connection attempts and the wait for them |
/// | `ProxyConnection`, `ProxyClosePolicy`, `MaxAgeClosePolicy` | a proxy connection to the master; when to close it |
/// | `HandoffReturnHandler` | returns a client to its proxy |
/// | `DrainClosePolicy`, `LingeringCloseHandler` | when to close a handed-off connection; loses no replies |
@NullMarked
package io.redisreplicaset.datanode.transport.proxy;

import org.jspecify.annotations.NullMarked;
