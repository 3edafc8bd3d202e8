package io.redisreplicaset.datanode.command;

import static io.redisreplicaset.datanode.command.CommandBuilder.define;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.redisreplicaset.datanode.command.spec.CommandFlag;
import io.redisreplicaset.datanode.command.spec.CommandGroup;
import io.redisreplicaset.datanode.command.spec.CommandSpec;
import io.redisreplicaset.datanode.engine.EngineUnderTest;
import io.redisreplicaset.datanode.resp.Request;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Objects;
import org.junit.jupiter.api.Test;

final class CommandTableTest {
    private static Command spec(String name) {
        return define(CommandGroup.GENERIC, name, 1, "1.0.0", "").container();
    }

    @Test
    void command_lookup_is_case_insensitive() {
        CommandTable table = EngineUnderTest.everyCommand();

        for (CommandSpec spec : table.all()) {
            assertThat(table.find(Request.of(spec.name()))).isSameAs(table.command(spec.name()));
            assertThat(table.find(Request.of(spec.name().toUpperCase(Locale.ROOT))))
                    .isSameAs(table.command(spec.name()));
            assertThat(table.named(spec.name())).isSameAs(spec);
        }
    }

    @Test
    void lookup_rejects_prefixes_and_near_matches_of_command_names() {
        CommandTable table = EngineUnderTest.everyCommand();

        for (String name : new String[] {"", "ge", "gett", "g\u00EBt", "GET ", "\u0000get", "config|get", "get\r\n"}) {
            assertThat(table.find(Request.of(name.getBytes(StandardCharsets.ISO_8859_1))))
                    .as(name)
                    .isNull();
        }
    }

    @Test
    void case_folding_applies_only_to_letters() {
        // Some non-letters, such as _ and DEL, differ by the same bit as a lower-case and an upper-case letter.
        CommandTable table = new CommandTable().add(spec("a_b")).add(spec("c@d"));

        assertThat(table.find(Request.of("A_B"))).isNotNull();
        assertThat(table.find(Request.of("a\u007Fb"))).isNull();
        assertThat(table.find(Request.of("C`D"))).isNull();
    }

    @Test
    void the_lookup_cache_never_returns_the_wrong_command_for_a_similar_or_renamed_name() {
        CommandTable table = new CommandTable().add(spec("get")).add(spec("getset"));
        Command get = table.command("get");

        assertThat(table.find(Request.of("GET", "SET and more"))).isSameAs(get);
        assertThat(table.find(Request.of("GETSET", " and more"))).isSameAs(table.command("getset"));
        assertThat(table.find(Request.of("\0GET", "a long key"))).isNull();
        assertThat(table.find(Request.of("READ", "a long key"))).isNull();

        table.rename("get", "read");

        assertThat(table.find(Request.of("GET", "a long key"))).isNull();
        assertThat(table.find(Request.of("READ", "a long key"))).isSameAs(get);
    }

    @Test
    void a_renamed_command_is_found_under_its_old_name_only_by_the_original_name_lookup() {
        CommandTable table = EngineUnderTest.everyCommand();
        Command del = Objects.requireNonNull(table.command("del"));
        Command flush = Objects.requireNonNull(table.command("flushall"));

        table.rename("del", "remove");
        table.rename("flushall", "");

        assertThat(table.find(Request.of("REMOVE"))).isSameAs(del);
        assertThat(table.find(Request.of("DEL"))).isNull();
        assertThat(table.findByOriginalName(Request.of("DEL"))).isSameAs(del);
        assertThat(table.find(Request.of("FLUSHALL"))).isNull();
        assertThat(table.findByOriginalName(Request.of("flushall"))).isSameAs(flush);
        assertThat(table.all()).contains(del.spec()).doesNotContain(flush.spec());
    }

    @Test
    void finds_every_command_after_a_thousand_are_registered() {
        CommandTable table = new CommandTable();
        for (int i = 0; i < 1000; i++) {
            table.add(spec("command" + i));
        }

        assertThat(table.all()).hasSize(1000);
        for (int i = 0; i < 1000; i++) {
            Command found = table.find(Request.of("COMMAND" + i));
            assertThat(found == null ? "none" : found.spec().name()).isEqualTo("command" + i);
        }
    }

    @Test
    void rejects_a_duplicate_command_name() {
        CommandTable table = new CommandTable().add(spec("get"));

        assertThatThrownBy(() -> table.add(spec("get")))
                .isInstanceOf(IllegalStateException.class)
                .hasMessage("two commands are named get");
    }

    @Test
    void checks_exact_and_minimum_arity() {
        CommandSpec exactly =
                define(CommandGroup.GENERIC, "x", 3, "1.0.0", "").container().spec();
        CommandSpec atLeast =
                define(CommandGroup.GENERIC, "x", -3, "1.0.0", "").container().spec();

        assertThat(exactly.acceptsArity(2)).isFalse();
        assertThat(exactly.acceptsArity(3)).isTrue();
        assertThat(exactly.acceptsArity(4)).isFalse();
        assertThat(atLeast.acceptsArity(2)).isFalse();
        assertThat(atLeast.acceptsArity(3)).isTrue();
        assertThat(atLeast.acceptsArity(300)).isTrue();
    }

    @Test
    void a_subcommand_inherits_the_name_prefix_and_group_of_its_parent() {
        Command family = define(CommandGroup.SERVER, "config", -2, "2.0.0", "Settings.")
                .sub(
                        CommandBuilder.named("get", -3, "2.0.0", "Reads them.").flags(CommandFlag.ADMIN),
                        in -> in.reply().ok())
                .container();

        CommandSpec get = Objects.requireNonNull(family.subcommand("GET")).spec();

        assertThat(get.name()).isEqualTo("config|get");
        assertThat(get.group()).isEqualTo(CommandGroup.SERVER);
        assertThat(get.has(CommandFlag.ADMIN)).isTrue();
        assertThat(family.spec().has(CommandFlag.ADMIN)).isFalse();
        assertThat(family.handler()).isNull();
        assertThat(family.subcommand("set")).isNull();
    }

    @Test
    void checking_whether_a_command_exists_uses_its_name_before_any_rename() {
        CommandTable hidden = new CommandTable().add(spec("sentinel"));
        CommandTable disguised = new CommandTable().add(spec("get"));

        hidden.rename("sentinel", "");
        disguised.rename("get", "sentinel");

        assertThat(hidden.hasByAnyName("sentinel")).isTrue();
        assertThat(disguised.hasByAnyName("sentinel")).isFalse();
    }
}
