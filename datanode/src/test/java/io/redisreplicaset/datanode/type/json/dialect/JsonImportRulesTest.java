package io.redisreplicaset.datanode.type.json.dialect;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.redisreplicaset.datanode.command.client.Client;
import io.redisreplicaset.datanode.command.client.SourceServer;
import io.redisreplicaset.datanode.engine.ClientUnderTest;
import io.redisreplicaset.datanode.engine.EngineUnderTest;
import io.redisreplicaset.datanode.engine.FakeConnection;
import io.redisreplicaset.datanode.engine.port.UnappliedCommand;
import io.redisreplicaset.datanode.resp.Request;
import io.redisreplicaset.datanode.resp.RespWriter;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Applies writes as an import does. `-Drrs.json.writes=FILE` names another recording of real servers.
final class JsonImportRulesTest {
    private static final Path RECORDING =
            Path.of(System.getProperty("rrs.json.writes", "src/test/resources/json/source-writes.tsv"));

    private static final String NO_KEY = "-";
    private static final String VALKEY = "json 999999";
    private static final String ORDER = "{\"n\":1,\"f\":1.5,\"s\":\"a\",\"ok\":true,\"l\":[1,2,3],\"v\":[0.5,1.5],"
            + "\"items\":[{\"id\":1,\"qty\":1},{\"id\":2,\"qty\":4}],\"o\":{\"a\":1,\"ab\":2}}";

    private final EngineUnderTest member = new EngineUnderTest(true);
    private final ClientUnderTest client = member.client();

    /// Returns why the write fails the link; empty if it is applied.
    ///
    /// @param module its name and version
    private String importing(String module, String document, String... write) {
        String[] words = module.split(" ", -1);
        var version = new SourceServer.Module(Integer.parseInt(words[1]), Optional.empty());
        var source = new SourceServer(SourceServer.Product.UNKNOWN, 0, Map.of(words[0], version), Map.of());
        member.fromUpstream("DEL", "k");
        member.applier.beginBurst();
        assertThat(apply(source, false, request("JSON.SET", "k", "$", document)))
                .isEmpty();
        Request request = request(write);
        return JsonImportRules.refusal(source, request).orElseGet(() -> apply(source, true, request));
    }

    private String apply(SourceServer source, boolean isForeign, Request request) {
        Client upstream = new Client(99, new FakeConnection("192.0.2.1:6379"), member.clock.unixMillis());
        upstream.kind(Client.Kind.UPSTREAM);
        if (isForeign) {
            upstream.importsFrom(source);
        }
        UnappliedCommand failed = member.applier.apply(upstream, request, new RespWriter());
        return failed == null ? "" : failed.error();
    }

    private static Request request(String... words) {
        return Request.of(Arrays.stream(words).map(word -> word.getBytes(UTF_8)).toArray(byte[][]::new));
    }

    private String stored() {
        member.engine.beginBurst(client.client());
        member.engine.run(client.client(), request("JSON.GET", "k"));
        member.engine.endBurst(client.client());
        String reply = new String(client.receivedBytes().getBytes(ISO_8859_1), UTF_8);
        return reply.startsWith("$-1")
                ? NO_KEY
                : reply.substring(reply.indexOf('\n') + 1).strip();
    }

    @Test
    void a_recorded_write_stores_the_value_of_its_source_or_changes_nothing() throws IOException {
        List<String> wrong = new ArrayList<>();
        int applied = 0;
        List<String> lines = Files.readAllLines(RECORDING).stream()
                .filter(line -> !line.startsWith("#"))
                .toList();
        for (String line : lines) {
            String[] fields = line.split("\t", -1);
            String refusal = importing(fields[0], fields[1], Arrays.copyOfRange(fields, 3, fields.length));
            if (!parsed(stored()).equals(parsed(refusal.isEmpty() ? fields[2] : fields[1]))) {
                wrong.add("\n" + line + "\n  here: " + stored() + " " + refusal);
            }
            applied += refusal.isEmpty() ? 1 : 0;
        }

        assertThat(wrong).isEmpty();
        assertThat(applied).isGreaterThan(lines.size() / 3);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {VALKEY, "ReJSON 20609", "ReJSON 20803", "ReJSON 80600", "ReJSON 80800", "ReJSON 81000", "x 0"})
    void the_ordinary_writes_of_an_application_are_applied_from_every_source(String module) {
        List<String> writes = List.of(
                "SET k $ {\"id\":18446744073709551615,\"text\":\"123456789012345678901234567890\"}",
                "SET k . []",
                "SET k $.new 1 NX",
                "SET k o['c'] null",
                "SET k $.items[-1].qty 2 XX",
                "MSET k $.n 2 k $.s \"b\" other $ {}",
                "MERGE k $ {\"n\":null}",
                "DEL k",
                "DEL k $.missing",
                "FORGET k .items[0]",
                "NUMINCRBY k $.n 1700000000000",
                "NUMINCRBY k $.f 0.1",
                "NUMINCRBY k $.l[0] -1",
                "NUMMULTBY k $.n 3",
                "STRAPPEND k $.s \"b\"",
                "TOGGLE k $.ok",
                "CLEAR k $.l",
                "ARRAPPEND k $.l 4 {}",
                "ARRINSERT k $.l 0 4",
                "ARRPOP k $.l",
                "ARRTRIM k $.l 1 99");

        assertThat(writes)
                .allSatisfy(write -> assertThat(importing(module, ORDER, ("JSON." + write).split(" ", -1)))
                        .isEmpty());
    }

    @ParameterizedTest
    @ValueSource(strings = {VALKEY, "ReJSON 20803", "ReJSON 80600", "ReJSON 80800"})
    void wildcards_and_simple_filters_are_applied_from_the_compared_sources(String module) {
        assertThat(importing(module, ORDER, "JSON.SET", "k", "$.items[*].qty", "0"))
                .isEmpty();
        assertThat(importing(module, ORDER, "JSON.NUMINCRBY", "k", "$..qty", "1"))
                .isEmpty();
        assertThat(importing(module, ORDER, "JSON.DEL", "k", "$.items[?(@.id == 2 && @.qty > 1)]"))
                .isEmpty();
        assertThat(importing(module, "[\"a\",\"b\"]", "JSON.DEL", "k", "$[?(@==\"a\")]"))
                .isEmpty();
        assertThat(stored()).isEqualTo("[\"b\"]");
    }

    @Test
    void a_search_that_valkey_replicates_without_a_match_changes_nothing_on_the_master_and_its_replicas() {
        String[] write = {"JSON.SET", "k", "$.items[?(@.id==9)].qty", "0"};

        assertThat(importing(VALKEY, ORDER, write)).isEmpty();
        assertThat(apply(SourceServer.UNKNOWN, false, request(write))).isEmpty();
        assertThat(stored()).isEqualTo(ORDER);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            json 999999  | ARRTRIM k $.l 0 -1                       | a negative index
            json 999999  | SET k $.n 123456789012345678901234567890 | an integer of more than 64 bits
            json 999999  | ARRAPPEND k $.l [-9223372036854775809]   | an integer of more than 64 bits
            json 999999  | SET k $.items[*].new 5                   | matches nothing here
            json 999999  | NUMINCRBY k $.n 9223372036854775807      | beyond 53 bits
            json 999999  | CLEAR k $.s                              | clearing a string
            json 999999  | STRAPPEND k $.s "a\\u0000b"              | a NUL
            json 999999  | MSET k $.o {} k $.o.x 1                  | depend on each other
            json 999999  | SET k $.café 1                           | cannot read its path
            json 999999  | SET k $["a/b"] 1                         | contains / or ~
            ReJSON 80200 | DEL k $.o.*                              | starts with another's
            ReJSON 80600 | NUMINCRBY k $.l[0] 127                   | fewer bits
            json 10002   | DEL k $.*                                | empties the document
            ReJSON 20803 | NUMINCRBY k $.n 9223372036854775807      | overflow
            ReJSON 80800 | NUMINCRBY k $.v[0] 0.1                   | less precision
            ReJSON 80800 | DEL k $.v[?(@>0.1)]                      | less precision
            ReJSON 80600 | DEL k $.v[?(@>0.1)]                      | less precision
            json 999999  | DEL k $.l[?(@=="a")]                     | different types
            json 999999  | DEL k $.*[?(@.id==1)]                    | after a wildcard
            ReJSON 81000 | SET k $.items[*].qty 0                   | a path of this form
            ReJSON 80800 | SET k                                    | number of arguments
            """)
    void a_write_that_may_differ_fails_the_link_with_its_reason(String module, String write, String reason) {
        assertThat(importing(module, ORDER, ("JSON." + write).split(" ", -1))).contains(reason);
        assertThat(stored()).isEqualTo(ORDER);
    }

    /// The value without the order of members and the spelling of numbers.
    private static Object parsed(String json) throws IOException {
        if (json.equals(NO_KEY)) {
            return NO_KEY;
        }
        try (JsonParser parser = new JsonFactory().createParser(json)) {
            return parsed(parser.nextToken(), parser);
        }
    }

    private static Object parsed(JsonToken token, JsonParser parser) throws IOException {
        if (token == JsonToken.START_OBJECT) {
            Map<String, Object> members = new HashMap<>();
            while (parser.nextToken() != JsonToken.END_OBJECT) {
                members.put(parser.currentName(), parsed(parser.nextToken(), parser));
            }
            return members;
        }
        if (token == JsonToken.START_ARRAY) {
            List<Object> elements = new ArrayList<>();
            while (parser.nextToken() != JsonToken.END_ARRAY) {
                elements.add(parsed(parser.currentToken(), parser));
            }
            return elements;
        }
        if (token.isNumeric()) {
            // A double stands for its exact binary value, however many digits were printed.
            boolean isLong = token == JsonToken.VALUE_NUMBER_INT
                    && parser.getBigIntegerValue().bitLength() <= Long.SIZE;
            return (isLong ? parser.getDecimalValue() : new BigDecimal(parser.getDoubleValue())).stripTrailingZeros();
        }
        return token == JsonToken.VALUE_STRING ? parser.getText() : token;
    }
}
