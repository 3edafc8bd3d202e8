/// Access to Linux features that Java has no API for.
@NullMarked
package io.redisreplicaset.datanode.linux;

import org.jspecify.annotations.NullMarked;
