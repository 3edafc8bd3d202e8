package io.redisreplicaset.datanode.type.bloom;

import io.redisreplicaset.datanode.command.client.SourceServer;
import io.redisreplicaset.datanode.config.Directive;
import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.config.Settings;
import io.redisreplicaset.datanode.text.FloatText;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/// Compares the Bloom module of an import's source with RedisBloom 8.8 and its built-in defaults.
final class SourceDefaults {
    static final List<Directive<?>> DIRECTIVES =
            List.of(Directives.BLOOM_ERROR_RATE, Directives.BLOOM_CAPACITY, Directives.BLOOM_EXPANSION);

    /// Some earlier versions use fewer bits of the same bitmap.
    private static final int FIRST_COMPATIBLE_VERSION = 20603;

    /// Earlier versions take their defaults from the module's arguments, and do not cap the error rate.
    private static final int FIRST_VERSION_WITH_DIRECTIVES = 80000;

    private SourceDefaults() {}

    /// Returns why no Bloom command of this source may be applied.
    static Optional<String> refusal(SourceServer source) {
        if (source.product() == SourceServer.Product.VALKEY) {
            return Optional.of("Valkey's Bloom filters use another hash function, and cannot be converted");
        }
        return versionOf(source) >= FIRST_COMPATIBLE_VERSION
                ? Optional.empty()
                : Optional.of("INFO modules of the source does not show RedisBloom 2.6.3 or later");
    }

    static boolean capsErrorRate(SourceServer source) {
        return versionOf(source) >= FIRST_VERSION_WITH_DIRECTIVES;
    }

    private static int versionOf(SourceServer source) {
        return source.module(BloomType.MODULE).map(SourceServer.Module::version).orElse(0);
    }

    /// Describes how the source's value of a directive may differ from the built-in one.
    static Optional<String> mismatch(SourceServer source, Directive<?> directive) {
        String builtIn = Settings.renderDefault(directive);
        Optional<String> value = source.setting(directive.name());
        if (value.isPresent()) {
            return numberOf(value.get()) == numberOf(builtIn)
                    ? Optional.empty()
                    : Optional.of("the source's " + directive.name() + " is " + value.get() + ", not " + builtIn);
        }
        return hasOnlyBuiltInDefaults(source)
                ? Optional.empty()
                : Optional.of("the source's " + directive.name() + " cannot be read" + missingPermission(source)
                        + ", and may differ from " + builtIn);
    }

    /// The text that names the ACL permission for the refused request; empty if the source has answered.
    private static String missingPermission(SourceServer source) {
        if (versionOf(source) >= FIRST_VERSION_WITH_DIRECTIVES) {
            return " without +config|get";
        }
        boolean hasListedArguments = source.module(BloomType.MODULE)
                .flatMap(SourceServer.Module::arguments)
                .isPresent();
        return hasListedArguments ? "" : " without +module|list";
    }

    private static boolean hasOnlyBuiltInDefaults(SourceServer source) {
        return versionOf(source) < FIRST_VERSION_WITH_DIRECTIVES
                && source.module(BloomType.MODULE)
                        .flatMap(SourceServer.Module::arguments)
                        .filter(List::isEmpty)
                        .isPresent();
    }

    private static double numberOf(String text) {
        return FloatText.parse(text.getBytes(StandardCharsets.UTF_8));
    }
}
