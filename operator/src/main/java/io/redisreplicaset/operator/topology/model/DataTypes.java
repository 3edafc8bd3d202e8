package io.redisreplicaset.operator.topology.model;

import java.util.List;
import java.util.Optional;

/// A data node's extended data types, by capability, such as `json`. The operator only compares the names, so it also
/// guards the types of later releases.
///
/// @param supported the types that its release can hold; none up to 0.4.0
/// @param held the types of which it has keys
public record DataTypes(List<String> supported, List<String> held) {
    public static final DataTypes NONE = new DataTypes(List.of(), List.of());

    public DataTypes {
        supported = List.copyOf(supported);
        held = List.copyOf(held);
    }

    /// Names the keys that this data node holds and `other` cannot, such as "json keys"; empty if there are none.
    public Optional<String> heldBeyond(DataTypes other) {
        List<String> missing =
                held.stream().filter(type -> !other.supported.contains(type)).toList();
        return missing.isEmpty() ? Optional.empty() : Optional.of(String.join(" and ", missing) + " keys");
    }
}
