package io.redisreplicaset.datanode.persistence.rdb;

import io.redisreplicaset.datanode.keyspace.StoredKey;
import io.redisreplicaset.datanode.value.ExtendedType;
import io.redisreplicaset.datanode.value.ExtendedTypes;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Maps each value type to its RDB encoder and decoder.
final class ValueFormats {
    /// The supported types, for the error message about an unsupported one.
    static final String EXPECTED_TYPE = Stream.concat(
                    Stream.of("strings", "lists", "sets", "sorted sets", "hashes", "streams"),
                    ExtendedTypes.all().stream().map(ExtendedType::displayName))
            .collect(Collectors.joining(", ", "a supported value type (", ")"));

    private ValueFormats() {}

    static RdbType typeOf(StoredKey key) {
        return switch (key.encoding()) {
            case INT, EMBSTR, RAW -> RdbType.STRING;
            case SHORT_LIST -> RdbType.LIST;
            case LIST -> QuicklistFormat.canWrite(key.listNodes()) ? RdbType.LIST_QUICKLIST_2 : RdbType.LIST;
            case NUMBER_SET, SHORT_SET, SET -> RdbType.SET;
            case SHORT_SORTED_SET, SORTED_SET -> RdbType.ZSET_2;
            case SHORT_HASH, HASH -> RdbType.HASH;
            case SHORT_EXPIRING_HASH, EXPIRING_HASH -> RdbType.HASH_WITH_EXPIRY;
            case STREAM -> RdbType.STREAM_LISTPACKS_2;
            case EXTENDED -> RdbType.MODULE;
        };
    }

    /// Writes a value, or the beginning of a large one.
    ///
    /// @return the unwritten remainder, or null if the value is complete
    static @Nullable ValueContinuation write(StoredKey key, RdbOutput out) {
        return switch (key.encoding()) {
            case INT, EMBSTR, RAW -> StringFormat.write(key.string(), out);
            case STREAM -> StreamFormat.write(key.stream(), out);
            case EXTENDED -> ExtendedWriter.write(key, out);
            case SHORT_EXPIRING_HASH, EXPIRING_HASH -> ExpiringHashFormat.write(key, out);
            case LIST ->
                typeOf(key) == RdbType.LIST
                        ? ElementsFormat.write(key.elements(), RdbType.LIST, out)
                        : QuicklistFormat.write(key.listNodes(), out);
            case SHORT_LIST, NUMBER_SET, SHORT_SET, SET, SHORT_SORTED_SET, SORTED_SET, SHORT_HASH, HASH ->
                ElementsFormat.write(key.elements(), typeOf(key), out);
        };
    }

    /// Creates a decoder for this type, or returns null if the type is unsupported.
    static @Nullable ValueDecoder decoderOf(RdbType type, RdbVisitor visitor) {
        return switch (type) {
            case STRING -> new StringFormat.Decoder(visitor);
            case LIST -> new ElementsFormat.Decoder(visitor, RdbVisitor.Kind.LIST, type);
            case SET -> new ElementsFormat.Decoder(visitor, RdbVisitor.Kind.SET, type);
            case ZSET, ZSET_2 -> new ElementsFormat.Decoder(visitor, RdbVisitor.Kind.SORTED_SET, type);
            case HASH -> new ElementsFormat.Decoder(visitor, RdbVisitor.Kind.HASH, type);
            case LIST_ZIPLIST -> new CompactEncodingFormat.Decoder(visitor, RdbVisitor.Kind.LIST, ZiplistDecoder::new);
            case ZSET_ZIPLIST ->
                new CompactEncodingFormat.Decoder(visitor, RdbVisitor.Kind.SORTED_SET, ZiplistDecoder::new);
            case HASH_ZIPLIST -> new CompactEncodingFormat.Decoder(visitor, RdbVisitor.Kind.HASH, ZiplistDecoder::new);
            case HASH_ZIPMAP -> new CompactEncodingFormat.Decoder(visitor, RdbVisitor.Kind.HASH, ZipmapDecoder::new);
            case SET_INTSET -> new CompactEncodingFormat.Decoder(visitor, RdbVisitor.Kind.SET, IntsetDecoder::new);
            case SET_LISTPACK -> new CompactEncodingFormat.Decoder(visitor, RdbVisitor.Kind.SET, ListpackDecoder::new);
            case ZSET_LISTPACK ->
                new CompactEncodingFormat.Decoder(visitor, RdbVisitor.Kind.SORTED_SET, ListpackDecoder::new);
            case HASH_LISTPACK ->
                new CompactEncodingFormat.Decoder(visitor, RdbVisitor.Kind.HASH, ListpackDecoder::new);
            case HASH_WITH_EXPIRY -> new ExpiringHashFormat.Decoder(visitor);
            case HASH_LISTPACK_WITH_EXPIRY -> new ExpiringHashFormat.ListpackHashDecoder(visitor);
            case HASH_OF_VALKEY -> new ExpiringHashFormat.ValkeyDecoder(visitor);
            case LIST_QUICKLIST -> new QuicklistFormat.Decoder(visitor, false);
            case LIST_QUICKLIST_2 -> new QuicklistFormat.Decoder(visitor, true);
            case STREAM_LISTPACKS, STREAM_LISTPACKS_2, STREAM_LISTPACKS_3, STREAM_LISTPACKS_4, STREAM_LISTPACKS_5 ->
                new StreamDecoder(visitor, type);
            case MODULE -> new ExtendedDecoder(visitor);
            default -> null;
        };
    }
}
