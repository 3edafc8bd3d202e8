package io.redisreplicaset.datanode.type.json.text;

/// The whitespace of printed JSON, as in the options of JSON.GET.
///
/// @param indent follows each `newline`, once per open array or object
/// @param newline precedes each element and member, and the end of a container that is not empty
/// @param space follows the colon of a member
@SuppressWarnings("ArrayRecordComponent") // formats are never compared
public record JsonFormat(byte[] indent, byte[] newline, byte[] space) {
    public static final JsonFormat COMPACT = new JsonFormat(new byte[0], new byte[0], new byte[0]);
}
