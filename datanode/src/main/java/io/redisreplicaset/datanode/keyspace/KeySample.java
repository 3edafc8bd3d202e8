package io.redisreplicaset.datanode.keyspace;

import io.redisreplicaset.datanode.structure.Places;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// Some keys of a database, to draw samples from: those that expire, or those that hold a hash of which fields do.
/// They have numbered places, some of which are empty. Each notes its own.
public final class KeySample {
    /// Where a key notes its place.
    interface Notes {
        int place(int record);

        void place(int record, int place);
    }

    private final KeyViews views;
    private final Notes notes;
    private Places places;

    KeySample(KeyViews views, Notes notes, Places places) {
        this.views = views;
        this.notes = notes;
        this.places = places;
    }

    /// They are other keys now.
    void refresh(Places itsPlaces) {
        places = itsPlaces;
    }

    /// How many keys there are.
    public int size() {
        return places.size();
    }

    /// All keys have places below this one.
    public int end() {
        return places.end();
    }

    /// The key at a place; null where it is empty.
    public @Nullable StoredKey at(int place) {
        if (place >= places.end()) {
            return null;
        }
        int record = places.at(place);
        if (record == 0) {
            record = places.fill(place);
            note(record, place);
        }
        return record == 0 ? null : views.next().of(record);
    }

    /// One of the keys, drawn at random; null where there are none.
    public @Nullable StoredKey random(RandomGenerator random) {
        while (places.size() > 0) {
            // An empty place is filled, or the last ones are taken off: there are fewer with each draw.
            StoredKey key = at(random.nextInt(places.end()));
            if (key != null) {
                return key;
            }
        }
        return null;
    }

    private void note(int record, int place) {
        if (record != 0) {
            notes.place(record, place);
        }
    }

    int placeOf(int record) {
        return notes.place(record);
    }

    /// See [Places#reserve].
    void reserve(int keys) {
        places.reserve(keys);
    }

    void add(int record) {
        note(record, places.add(record));
    }

    /// The key at a place has another record now, which has the place noted, or will have.
    void replace(int place, int record) {
        places.replace(place, record);
    }

    void remove(int place) {
        note(places.remove(place), place);
    }
}
