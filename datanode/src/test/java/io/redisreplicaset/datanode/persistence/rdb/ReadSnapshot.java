package io.redisreplicaset.datanode.persistence.rdb;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.modules.ModuleState;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/// An `RdbVisitor` that records the contents of an RDB file.
final class ReadSnapshot implements RdbVisitor {
    /// A string with its expiry time.
    record Found(String value, long expireAtMillis) {}

    final Map<String, String> aux = new LinkedHashMap<>();
    final Map<String, Found> entries = new LinkedHashMap<>();
    final List<String> events = new ArrayList<>();

    /// Parses an RDB file in a single chunk.
    static ReadSnapshot of(byte[] bytes) throws RdbFormatException {
        return inPieces(bytes, bytes.length);
    }

    /// Parses an RDB file in fixed-size chunks that reuse one buffer, as socket reads do.
    static ReadSnapshot inPieces(byte[] bytes, int pieceBytes) throws RdbFormatException {
        ReadSnapshot found = new ReadSnapshot();
        RdbReader reader = new RdbReader(found, true);
        byte[] shared = new byte[pieceBytes];
        for (int at = 0; at < bytes.length; at += pieceBytes) {
            int part = Math.min(pieceBytes, bytes.length - at);
            System.arraycopy(bytes, at, shared, 0, part);
            if (reader.readAll(shared, 0, part) == RdbReader.Progress.OVER) {
                break;
            }
            Arrays.fill(shared, (byte) 0xEE);
        }
        reader.endOfBytes();
        return found;
    }

    static byte[] file(String name) {
        try (InputStream in = Objects.requireNonNull(ReadSnapshot.class.getResourceAsStream("/rdb/" + name), name)) {
            return in.readAllBytes();
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
    }

    /// The value of a key of database 0.
    String valueOf(String key) {
        return found(0, key).value;
    }

    Found found(int database, String key) {
        return Objects.requireNonNull(entries.get(database + "/" + key), key);
    }

    @Override
    public void aux(String name, String value) {
        aux.put(name, value);
    }

    @Override
    public void library(byte[] source) {
        events.add("library " + new String(source, StandardCharsets.ISO_8859_1));
    }

    @Override
    public void database(int index) {
        events.add("database " + index);
    }

    @Override
    public void sizes(long keys, long expiring) {
        events.add("sizes " + keys + " " + expiring);
    }

    @Override
    public void leftBehind(ModuleState state) {
        events.add("skipped " + state.describe());
    }

    @Override
    public void string(int database, RdbString key, RdbString value, long expireAtMillis) {
        found(database, key, value.copy(), expireAtMillis);
    }

    /// Records a collection as a bracketed list, with each score or hash value after its member or field.
    @Override
    public Elements elements(int database, RdbString key, Kind kind, long expireAtMillis) {
        String name = database + "/" + key.text();
        List<String> words = new ArrayList<>();
        return new Elements() {
            @Override
            public void next(RdbString element) {
                words.add(element.text());
            }

            @Override
            public void score(double score) {
                words.add(Double.toString(score));
            }

            @Override
            public void end() {
                entries.put(name, new Found(kind + " " + words, expireAtMillis));
            }
        };
    }

    @Override
    public Stream stream(int database, RdbString key, long expireAtMillis) {
        events.add("stream " + key.text());
        return Stream.DISCARD;
    }

    @Override
    public Parts longString(int database, RdbString key, int length, long expireAtMillis) {
        ByteArrayOutputStream value = new ByteArrayOutputStream();
        return new Parts() {
            @Override
            public void next(RdbString part) {
                value.write(part.array(), part.offset(), part.length());
            }

            @Override
            public void end() {
                assertThat(value.size()).isEqualTo(length).isGreaterThan(RdbInput.LONG_BYTES);
                found(database, key, value.toByteArray(), expireAtMillis);
            }
        };
    }

    private void found(int database, RdbString key, byte[] value, long expireAtMillis) {
        events.add("entry");
        entries.put(
                database + "/" + new String(key.copy(), StandardCharsets.ISO_8859_1),
                new Found(new String(value, StandardCharsets.ISO_8859_1), expireAtMillis));
    }
}
