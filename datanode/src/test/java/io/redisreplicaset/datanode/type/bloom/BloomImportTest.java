package io.redisreplicaset.datanode.type.bloom;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.command.client.Client;
import io.redisreplicaset.datanode.command.client.SourceServer;
import io.redisreplicaset.datanode.command.client.SourceServer.Product;
import io.redisreplicaset.datanode.engine.ClientUnderTest;
import io.redisreplicaset.datanode.engine.EngineUnderTest;
import io.redisreplicaset.datanode.engine.FakeConnection;
import io.redisreplicaset.datanode.engine.port.UnappliedCommand;
import io.redisreplicaset.datanode.resp.Request;
import io.redisreplicaset.datanode.resp.RespWriter;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// An imported filter must get the parameters that it has on the source, on every member.
final class BloomImportTest {
    private static final Map<String, String> BUILT_IN =
            Map.of("bf-error-rate", "0.01", "bf-initial-size", "100", "bf-expansion-factor", "2");

    private final BloomType type = new BloomType();
    private final EngineUnderTest member = new EngineUnderTest(true, "bf-initial-size 7", "bf-expansion-factor 0");
    private final ClientUnderTest client = member.client();

    private static SourceServer source(Product product, int module, Map<String, String> settings, String... arguments) {
        return new SourceServer(
                product,
                80800,
                Map.of("bf", new SourceServer.Module(module, Optional.of(List.of(arguments)))),
                settings);
    }

    private static SourceServer redisWith(String name, String value) {
        Map<String, String> settings = new HashMap<>(BUILT_IN);
        settings.put(name, value);
        return source(Product.REDIS, 80800, settings);
    }

    /// Returns the error with which the command fails the link; empty if it is applied.
    private String importing(SourceServer source, String command) {
        Client upstream = new Client(99, new FakeConnection("10.9.9.9:6379"), member.clock.unixMillis());
        upstream.kind(Client.Kind.UPSTREAM);
        upstream.importsFrom(source);
        member.applier.beginBurst();
        UnappliedCommand failed = member.applier.apply(upstream, Request.of(command.split(" ", -1)), new RespWriter());
        return failed == null ? "" : failed.error();
    }

    @Test
    void the_master_and_its_replicas_use_the_built_in_defaults_instead_of_their_directives() {
        assertThat(importing(redisWith("bf-error-rate", "1e-2"), "BF.ADD imported a"))
                .isEmpty();
        member.fromUpstream("BF.ADD", "relayed", "a");

        assertThat(client.send("BF.INFO imported")).contains("+Capacity, :100", "+Expansion rate, :2");
        assertThat(client.send("DUMP relayed")).isEqualTo(client.send("DUMP imported"));
    }

    @Test
    void a_standalone_replica_uses_its_own_directives_as_redis_does() {
        EngineUnderTest standalone = new EngineUnderTest("bf-initial-size 7");

        standalone.fromUpstream("BF.ADD", "f", "a");

        assertThat(standalone.client().send("BF.INFO f CAPACITY")).isEqualTo("[:7]");
    }

    @Test
    void only_a_creation_that_uses_a_differing_default_is_refused() {
        SourceServer source = redisWith("bf-initial-size", "1000");

        assertThat(importing(source, "BF.ADD f a")).endsWith("the source's bf-initial-size is 1000, not 100");
        assertThat(client.send("EXISTS f")).isEqualTo(":0");
        assertThat(importing(source, "BF.RESERVE f 0.1 5")).isEmpty();
        assertThat(importing(source, "BF.ADD f a")).isEmpty();
        assertThat(type.settingMismatches(source)).singleElement().asString().contains("bf-initial-size", "full sync");
    }

    @Test
    void an_explicit_expansion_does_not_protect_an_insert_from_a_source_that_never_scales() {
        assertThat(importing(
                        redisWith("bf-expansion-factor", "0"), "BF.INSERT f CAPACITY 5 ERROR 0.1 EXPANSION 2 ITEMS a"))
                .endsWith("bf-expansion-factor is 0, not 2");
    }

    @Test
    void a_source_that_hides_its_settings_may_create_filters_only_with_all_parameters() {
        SourceServer source = source(Product.REDIS, 80800, Map.of());

        assertThat(importing(source, "BF.RESERVE f 0.1 5"))
                .contains("bf-expansion-factor cannot be read without +config|get, and may differ from 2");
        assertThat(importing(source, "BF.RESERVE f 0.1 5 EXPANSION 2")).isEmpty();
    }

    @Test
    void an_old_module_has_the_built_in_defaults_unless_it_has_arguments_and_does_not_cap_the_error_rate() {
        SourceServer plain = source(Product.REDIS, 20802, Map.of());

        assertThat(importing(plain, "BF.ADD a x")).isEmpty();
        assertThat(importing(plain, "BF.RESERVE b 0.5 5")).contains("error rate above 0.25");
        assertThat(importing(source(Product.REDIS, 20802, Map.of(), "INITIAL_SIZE", "9"), "BF.ADD c x"))
                .contains("cannot be read, and may differ from");
    }

    @Test
    void an_item_that_a_full_filter_refused_on_the_source_does_not_fail_the_link() {
        SourceServer source = source(Product.REDIS, 80800, BUILT_IN);
        importing(source, "BF.INSERT f CAPACITY 1 NONSCALING ITEMS a");

        assertThat(importing(source, "BF.ADD f b")).isEmpty();
        assertThat(client.send("BF.CARD f")).isEqualTo(":1");
    }

    @Test
    void the_commands_of_valkey_and_of_unknown_or_incompatible_modules_are_refused() {
        Request add = Request.of("BF.ADD", "f", "a");

        assertThat(type.importRefusal(source(Product.VALKEY, 999_999, BUILT_IN), add))
                .isPresent();
        assertThat(type.importRefusal(source(Product.REDIS, 20400, BUILT_IN), add))
                .isPresent();
        assertThat(type.importRefusal(SourceServer.UNKNOWN, add)).isPresent();
        assertThat(type.importRefusal(source(Product.REDIS, 80800, BUILT_IN), add))
                .isEmpty();
    }
}
