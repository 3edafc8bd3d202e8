package io.redisreplicaset.operator.cluster;

/// One documented thing that a user does to a set. A `point` is an index into [UserModel#points].
sealed interface UserOperation {
    String set();

    record Create(String set, boolean hasVolumes) implements UserOperation {}

    /// Adds the key `value`, and overwrites a key that all writes share.
    record Write(String set, String value) implements UserOperation {}

    /// `FLUSHALL`, which leaves a point just before it.
    record Flush(String set) implements UserOperation {}

    record BackUp(String set) implements UserOperation {}

    /// Takes the end of the archive's window as a point.
    record NoteTime(String set) implements UserOperation {}

    record RestoreBackup(String set, int point) implements UserOperation {}

    record RestoreArchive(String set, int point) implements UserOperation {}

    /// Restores a backup with a setting under which it cannot load, and then corrects both the setting and the target.
    record CorrectTarget(String set, int wrongPoint, int point) implements UserOperation {}

    /// Copies the keys of a backup into a live set, whose own keys stay.
    record RestoreKeys(String set, int point) implements UserOperation {}

    record RestoreInPlace(String set, int point) implements UserOperation {}

    record CreateStandby(String set, String source, boolean hasVolumes) implements UserOperation {}

    /// Makes a primary follow another, and approves the replacement of its data.
    record Follow(String set, String source) implements UserOperation {}

    record CutOver(String set) implements UserOperation {}

    /// Asks for a safe cut-over from a source that has yielded to another set. It must be refused.
    record CutOverTooLate(String set, String successor) implements UserOperation {}

    record FailBack(String set, String successor) implements UserOperation {}

    record Resize(String set, int replicas) implements UserOperation {}

    /// Adds volumes, or shrinks the present ones.
    record ChangeVolumes(String set) implements UserOperation {}

    /// Names the other of two Secrets. Both have the same password, so that no standby has to follow.
    record ChangeSecret(String set) implements UserOperation {}

    record Hibernate(String set) implements UserOperation {}

    record Wake(String set) implements UserOperation {}

    /// Deletes the set and its PVCs.
    record Delete(String set) implements UserOperation {}

    /// Deletes the set, and creates it again on its retained PVCs.
    record Recreate(String set) implements UserOperation {}
}
