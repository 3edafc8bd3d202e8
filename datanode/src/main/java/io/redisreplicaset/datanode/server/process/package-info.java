/// The operating system process: signals, log, clocks, memory and exit.
///
/// | file | responsibility |
/// |---|---|
/// | [ProcessFiles] | the data directory and the pid file |
/// | [Signals], [StdinWatch], [Exit] | SIGTERM and SIGINT; shutdown when stdin closes; process exit |
/// | [AbortReport] | thread dump on SIGABRT |
/// | [Watchdog], `StallDetector` | `watchdog-period`: logs the main thread's stack in a stall; detects stalls |
/// | [SystemClock], [SystemMemory] | system clocks; memory available to this process |
/// | [Daemon], [Systemd] | `daemonize`; `supervised` |
/// | [JvmMemory], `HeapWatchdog` | measures the memory outside the store; limits heap growth during a command |
/// | [GcTrigger] | triggers GC after large values |
/// | [OomScore] | `oom-score-adj` |
/// | [LogWriter], [StackTraceText] | the log; stack trace formatting |
/// | `LogRedaction` | removes user data from log lines |
@NullMarked
package io.redisreplicaset.datanode.server.process;

import org.jspecify.annotations.NullMarked;
