package io.redisreplicaset.operator.plugin;

import io.redisreplicaset.operator.profile.AclUser;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/// The effect of a revocation on one user's password. The plugin cannot know which password has leaked.
enum PasswordChange {
    /// Every password from before the command is refused.
    REPLACED,

    /// The latest password is still the same, and earlier ones are refused. The operator may have seen a changed
    /// Secret before the command, or that Secret may not have been changed yet.
    EARLIER_DROPPED,

    /// The user has the same single password as before.
    NONE,

    /// The user does not have the password that the command wrote to its Secret.
    OVERWRITTEN;

    /// @param before the hashes of the user's passwords when the command began
    /// @param after those after the revocation
    /// @param written the password that the command wrote to the user's Secret
    static PasswordChange of(List<String> before, List<String> after, Optional<String> written) {
        if (written.isPresent()) {
            return after.equals(List.of(AclUser.hash(written.get()))) ? REPLACED : OVERWRITTEN;
        }
        if (Collections.disjoint(before, after)) {
            return REPLACED;
        }
        return after.containsAll(before) ? NONE : EARLIER_DROPPED;
    }
}
