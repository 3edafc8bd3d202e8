package io.redisreplicaset.operator.plugin;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.http.StandardHttpClient;
import io.fabric8.kubernetes.client.impl.KubernetesClientImpl;
import io.fabric8.kubernetes.client.utils.HttpClientUtils;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.redisreplicaset.operator.api.EmptyFields;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/// A command that acts on one set. The options that select the set are named as in kubectl.
abstract class PluginCommand implements Callable<Integer> {
    private static final int TIMEOUT_MILLIS = 10_000;

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Parameters(
            index = "0",
            paramLabel = "SET",
            description = "A RedisReplicaSet or RedisShardedSet: NAME, rrs/NAME or rrsharded/NAME.")
    private String name = "";

    @Option(
            names = {"-n", "--namespace"},
            paramLabel = "NAMESPACE",
            description = "The set's namespace. Default: the context's namespace.")
    private @Nullable String namespace;

    @Option(names = "--context", paramLabel = "NAME", description = "The kubeconfig context. Default: the current one.")
    private @Nullable String context;

    @Option(names = "--kubeconfig", paramLabel = "FILE", description = "Default: $KUBECONFIG, else ~/.kube/config.")
    private @Nullable Path kubeconfig;

    /// Returns the exit code.
    abstract int run(TargetSet target) throws PluginException, IOException, InterruptedException;

    /// Rejects invalid options before the kubeconfig is read.
    void checkOptions() throws PluginException {}

    @Override
    public final Integer call() throws PluginException, IOException, InterruptedException {
        checkOptions();
        Config config = config();
        String place = Optional.ofNullable(namespace)
                .or(() -> Optional.ofNullable(config.getNamespace()))
                .orElse("default");
        try (KubernetesClient client = open(config)) {
            TargetSet target = SetLookup.resolve(client, place, name, this::warn);
            EmptyFields.warnings(target.subject()).forEach(warning -> warn("Warning: " + warning));
            return run(target);
        } catch (KubernetesClientException failed) {
            if (failed.getStatus() != null || failed.getCause() == null) {
                throw failed;
            }
            throw new PluginException("no answer from the cluster at " + config.getMasterUrl() + " ("
                    + PluginException.messageOf(failed) + "): does `kubectl get pods` work?");
        }
    }

    /// The options with which another command reaches the same cluster.
    final List<String> clusterOptions() {
        return Stream.concat(
                        Stream.ofNullable(kubeconfig).map(file -> "--kubeconfig=" + file.toAbsolutePath()),
                        Stream.ofNullable(context).map("--context="::concat))
                .toList();
    }

    final ParameterException usageError(String message) {
        return new ParameterException(spec.commandLine(), message);
    }

    final void print(String line) {
        spec.commandLine().getOut().println(line);
    }

    final void warn(String line) {
        spec.commandLine().getErr().println(line);
    }

    private static KubernetesClient open(Config config) {
        config.setConnectionTimeout(TIMEOUT_MILLIS);
        config.setRequestTimeout(TIMEOUT_MILLIS);
        // No retries: this is interactive, and the user can rerun the command.
        config.setRequestRetryBackoffLimit(0);
        var http = (StandardHttpClient<?, ?, ?>)
                HttpClientUtils.getHttpClientFactory().newBuilder(config).build();
        return new KubernetesClientImpl(
                new FlowControlledHttpClient(http),
                config,
                KubernetesClientImpl.DEFAULT_EXECUTOR_SUPPLIER,
                new KubernetesSerialization());
    }

    /// Rejects a missing kubeconfig file or context. The client library would silently fall back to another cluster,
    /// and the command would act on that one.
    private Config config() throws PluginException {
        if (kubeconfig != null && !Files.isRegularFile(kubeconfig)) {
            throw new PluginException("--kubeconfig: expected a file, got " + kubeconfig);
        }
        Config config = kubeconfig == null
                ? Config.autoConfigure(context)
                : Config.fromKubeconfig(context, kubeconfig.toFile());
        boolean hasIt = config.getCurrentContext() != null
                && config.getCurrentContext().getName().equals(context);
        if (context != null && !hasIt) {
            throw new PluginException("--context: expected a context from the kubeconfig, got " + context);
        }
        return config;
    }
}
