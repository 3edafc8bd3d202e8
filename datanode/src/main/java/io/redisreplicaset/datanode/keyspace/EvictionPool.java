package io.redisreplicaset.datanode.keyspace;

import java.util.function.BiPredicate;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// Picks keys to evict without sorting all keys: it samples a few at a time and keeps the best candidates in a pool.
///
/// @see <a href="https://redis.io/docs/latest/develop/reference/eviction/#apx-lru">Approximated LRU algorithm</a>
public final class EvictionPool {
    private static final int MAX_REMEMBERED = 16;

    /// How many pinned ([SlotFilter]) or needed keys in a row make one sample give up.
    private static final int MAX_PINNED_DRAWS = 128;

    /// A key to evict, and its database.
    public record Victim(Database database, StoredKey key) {}

    /// A sampled key that may be evicted.
    ///
    /// @param rank higher ranks are evicted first
    private record Candidate(long rank, KeyHandle key) {}

    private final Keyspace keyspace;
    private final RandomGenerator random;
    private final BiPredicate<Database, StoredKey> isNeeded;

    /// Sorted by rank, with the next key to evict last.
    private final @Nullable Candidate[] candidates = new @Nullable Candidate[MAX_REMEMBERED];

    private int count;
    private int nextDatabase;

    /// @param isNeeded whether a key must not be evicted now
    public EvictionPool(Keyspace keyspace, RandomGenerator random, BiPredicate<Database, StoredKey> isNeeded) {
        this.keyspace = keyspace;
        this.isNeeded = isNeeded;
        this.random = random;
    }

    /// Empties the pool. Call it when the eviction policy changes.
    public void clear() {
        count = 0;
    }

    /// Picks the next key to evict under the given policy.
    ///
    /// @param samples how many keys to sample per database
    /// @return the key to evict; null if none is eligible
    public @Nullable Victim next(EvictionPolicy policy, int samples) {
        return switch (policy.measure()) {
            case NONE -> null;
            case CHANCE -> randomVictim(policy);
            case IDLE_TIME, FREQUENCY, TIME_TO_LIVE -> bestCandidate(policy, samples);
        };
    }

    private boolean isSpared(Database database, StoredKey key) {
        return database.isPinned(key) || isNeeded.test(database, key);
    }

    private @Nullable StoredKey sampleKey(Database database, EvictionPolicy policy) {
        for (int draw = 0; draw < MAX_PINNED_DRAWS && database.visibleSize() > 0; draw++) {
            StoredKey key = policy.isVolatile() ? database.expiring().random(random) : database.sample(random);
            if (key == null || !isSpared(database, key)) {
                return key;
            }
        }
        return null;
    }

    private @Nullable Victim randomVictim(EvictionPolicy policy) {
        for (int i = 0; i < keyspace.databaseCount(); i++) {
            nextDatabase = (nextDatabase + 1) % keyspace.databaseCount();
            Database database = keyspace.database(nextDatabase);
            StoredKey key = sampleKey(database, policy);
            if (key != null) {
                return new Victim(database, key);
            }
        }
        return null;
    }

    private @Nullable Victim bestCandidate(EvictionPolicy policy, int samples) {
        // All pooled candidates may have been deleted meanwhile; if so, sample again.
        for (boolean found = sample(policy, samples); found || count > 0; found = sample(policy, samples)) {
            while (count > 0) {
                Candidate candidate = candidates[--count];
                Victim victim = candidate == null ? null : stillThere(candidate, policy);
                if (victim != null) {
                    return victim;
                }
            }
        }
        return null;
    }

    private @Nullable Victim stillThere(Candidate candidate, EvictionPolicy policy) {
        Database database = keyspace.database(candidate.key.database());
        StoredKey key = database.find(candidate.key);
        return key == null || isSpared(database, key) || (policy.isVolatile() && !key.hasExpiry())
                ? null
                : new Victim(database, key);
    }

    /// Samples keys from every database into the pool of eviction candidates.
    ///
    /// @return whether any key was eligible
    private boolean sample(EvictionPolicy policy, int samples) {
        boolean found = false;
        for (Database database : keyspace.databases()) {
            long present = policy.isVolatile() ? database.expiringSize() : database.size();
            for (int i = 0; i < Math.min(samples, present); i++) {
                StoredKey key = sampleKey(database, policy);
                if (key != null) {
                    found = true;
                    consider(database, key, rank(key, policy));
                }
            }
        }
        return found;
    }

    private long rank(StoredKey key, EvictionPolicy policy) {
        AccessClock access = keyspace.access();
        return switch (policy.measure()) {
            case IDLE_TIME -> access.idleSeconds(key.accessClock());
            case FREQUENCY -> -access.frequency(key.accessClock());
            case TIME_TO_LIVE -> -key.expireAtMillis();
            case NONE, CHANCE -> 0;
        };
    }

    private void consider(Database database, StoredKey key, long rank) {
        int slot = 0;
        while (slot < count && rankAt(slot) < rank) {
            slot++;
        }
        if (count == MAX_REMEMBERED) {
            if (slot == 0) {
                return;
            }
            // The pool is full: drop the lowest-ranked candidate.
            slot--;
            System.arraycopy(candidates, 1, candidates, 0, slot);
        } else {
            System.arraycopy(candidates, slot, candidates, slot + 1, count - slot);
            count++;
        }
        candidates[slot] = new Candidate(rank, database.mark(key));
    }

    private long rankAt(int slot) {
        Candidate candidate = candidates[slot];
        return candidate == null ? Long.MIN_VALUE : candidate.rank;
    }
}
