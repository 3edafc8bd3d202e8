package io.redisreplicaset.datanode.persistence.aof;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The AOF manifest: the files that make up a multi-part AOF.
///
/// @param increments the incremental files, in load order
/// @param replaced files superseded by a newer base and awaiting deletion, newest first
public record Manifest(Optional<Part> base, List<Part> increments, List<Part> replaced) {
    public static final Manifest NONE = new Manifest(Optional.empty(), List.of(), List.of());

    public static final String RDB_BASE = ".base.rdb";
    public static final String INCREMENT = ".incr.aof";

    /// One file of a multi-part AOF.
    ///
    /// @param sequence base and incremental files are numbered separately, each from 1
    public record Part(String name, long sequence) {}

    public Manifest {
        increments = List.copyOf(increments);
        replaced = List.copyOf(replaced);
    }

    /// The manifest for a single-file AOF from Redis before 7.0.
    public static Manifest ofSingleFile(String name) {
        return new Manifest(Optional.of(new Part(name, 1)), List.of(), List.of());
    }

    /// The parts that hold the data, in the order in which they are loaded.
    public List<Part> parts() {
        return Stream.concat(base.stream(), increments.stream()).toList();
    }

    /// Names the base file that the next AOF rewrite creates.
    ///
    /// @param stem the `appendfilename` setting
    public Part nextBase(String stem, boolean isSnapshot) {
        long sequence = base.map(Part::sequence).orElse(0L) + 1;
        return new Part(stem + "." + sequence + (isSnapshot ? RDB_BASE : ".base.aof"), sequence);
    }

    public Part nextIncrement(String stem) {
        Stream<Part> earlier = replaced.stream().filter(part -> part.name.endsWith(INCREMENT));
        long last = Stream.concat(increments.stream(), earlier)
                .mapToLong(Part::sequence)
                .max()
                .orElse(0);
        return new Part(stem + "." + (last + 1) + INCREMENT, last + 1);
    }

    public Manifest continuedBy(Part increment) {
        return new Manifest(
                base, Stream.concat(increments.stream(), Stream.of(increment)).toList(), replaced);
    }

    /// Returns the manifest after an AOF rewrite, with the old files marked for deletion.
    ///
    /// @param kept the incremental files to keep, because they hold the writes made since the rewrite began
    public Manifest rebasedOn(Part newBase, List<Part> kept) {
        Stream<Part> needless = parts().reversed().stream().filter(part -> !kept.contains(part));
        return new Manifest(
                Optional.of(newBase),
                kept,
                Stream.concat(needless, replaced.stream()).toList());
    }

    public Manifest withoutReplaced() {
        return new Manifest(base, increments, List.of());
    }
}
