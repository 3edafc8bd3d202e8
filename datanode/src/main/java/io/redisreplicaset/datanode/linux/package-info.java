/// Access to Linux features that Java has no API for.
///
/// | file | duty |
/// |---|---|
/// | [CFunction] | calls a libc function |
/// | [KernelMemory] | the process's resident memory |
/// | [Cgroup] | the kernel memory and the inherited limit of the process's cgroup |
/// | [TcpSocket] | bounds, frees and measures a socket's kernel memory |
/// | [ProcSelf] | reads `/proc/self` |
/// | [ThreadUsage] | a thread's CPU time and waiting time |
/// | [UnixDatagram] | sends one datagram to a Unix socket |
/// | [ProcessLimit] | the memory limit of this process |
@NullMarked
package io.redisreplicaset.datanode.linux;

import org.jspecify.annotations.NullMarked;
