package io.redisreplicaset.operator.coordinator;

import io.redisreplicaset.operator.profile.Profile;
import io.redisreplicaset.operator.profile.ProfileWish;

/// Where a set's profile is kept, so that nodes find it when they start. A method that writes throws where it can't.
public interface ProfileStore {
    ProfileWish wish();

    /// As it was last read or written.
    Profile stored();

    /// Fails where somebody else has replaced [#stored] meanwhile.
    void store(Profile next);

    /// Whether applications were told the wanted password, where there is one to tell.
    default boolean isPublished() {
        return true;
    }

    default void publish() {
        throw new IllegalStateException("applications need no password here");
    }
}
