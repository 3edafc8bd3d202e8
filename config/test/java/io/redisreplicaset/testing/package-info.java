/// Test support that both modules compile with their own tests. It depends on neither module.
@NullMarked
package io.redisreplicaset.testing;

import org.jspecify.annotations.NullMarked;
