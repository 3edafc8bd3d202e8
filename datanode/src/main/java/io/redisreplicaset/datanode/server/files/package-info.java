/// The configuration, password and ACL files.
@NullMarked
package io.redisreplicaset.datanode.server.files;

import org.jspecify.annotations.NullMarked;
