/// The operating system: Linux features that Java has no API for, system errors, and polling before a thread sleeps.
///
/// Every socket, file or DNS error in a log line, status or error reply goes through [PlainReason], because a Java
/// class name or a bare errno does not tell the user what to do.
@NullMarked
package io.redisreplicaset.datanode.linux;

import org.jspecify.annotations.NullMarked;
