package io.redisreplicaset.operator.plugin;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.PodResource;
import io.redisreplicaset.operator.api.BackupChoice;
import io.redisreplicaset.operator.api.BootstrapSpec;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.api.RedisReplicaSetBackup;
import io.redisreplicaset.operator.desired.BackupJobs;
import io.redisreplicaset.operator.desired.Labels;
import io.redisreplicaset.operator.desired.Names;
import io.redisreplicaset.operator.desired.NodeContainer;
import io.redisreplicaset.operator.desired.PvcName;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// `kubectl rrs support-bundle SET`: collects diagnostics into a zip file. It never reads a Secret, so none can end up
/// in the file.
@Command(
        name = "support-bundle",
        description = "Writes the set's objects, Events, logs and metrics, and the operator's log, to a"
                + " zip file. Secrets are excluded.")
final class BundleCommand extends PluginCommand {
    private static final int LOG_LINES = 10_000;
    private static final String OPERATOR_CONTAINER = "operator";
    private static final Map<String, String> OPERATOR =
            Map.of("app.kubernetes.io/name", Labels.OPERATOR, "app.kubernetes.io/component", "operator");
    private static final List<Class<? extends HasMetadata>> KINDS = List.of(
            Pod.class,
            PersistentVolumeClaim.class,
            Service.class,
            EndpointSlice.class,
            PodDisruptionBudget.class,
            NetworkPolicy.class);

    @Option(
            names = {"-o", "--output"},
            paramLabel = "FILE",
            description = "The zip file to create; must not exist. Default: <set>-<time>.zip")
    private @Nullable Path output;

    @Option(
            names = "--operator-namespace",
            paramLabel = "NAMESPACE",
            description = "The operator's namespace. Default: search all namespaces.")
    private @Nullable String operatorNamespace;

    @Override
    int run(TargetSet target) throws PluginException, IOException {
        NamedSet named = target.named();
        Path file = output == null ? Path.of(named.name() + "-" + Instant.now().getEpochSecond() + ".zip") : output;
        int missing;
        try (Bundle bundle = create(file)) {
            Set<String> backupObjects = addBackups(bundle, target);
            addObjects(bundle, target, backupObjects);
            addNodes(bundle, target);
            addOperators(bundle, named.client());
            missing = bundle.missing();
        }
        String lacks = missing == 0 ? "" : "; " + Bundle.MISSING + " in the archive lists what could not be collected";
        print("Wrote " + file + lacks);
        return 0;
    }

    private static Bundle create(Path file) throws PluginException, IOException {
        try {
            return new Bundle(Channels.newOutputStream(Files.newByteChannel(
                    file,
                    Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE),
                    PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")))));
        } catch (FileAlreadyExistsException exists) {
            throw new PluginException("--output: " + file + " already exists");
        }
    }

    private static void addObjects(Bundle bundle, TargetSet target, Set<String> backupObjects) throws IOException {
        NamedSet named = target.named();
        KubernetesClient client = named.client();
        bundle.add(target.resource().getSingular() + ".yaml", () -> yaml(client, List.of(target.resource())));
        if (target instanceof TargetSet.Sharded) {
            // This includes a set that awaits adoption or occupies a shard's name, because it explains the status.
            for (String shard : target.replicaSetNames()) {
                bundle.add(
                        "shards/" + shard + ".yaml",
                        () -> named.sibling(shard)
                                .find(RedisReplicaSet.class)
                                .map(set -> yaml(client, List.of(set)))
                                .orElse("# This shard does not exist.\n"));
            }
        }
        for (Class<? extends HasMetadata> kind : KINDS) {
            bundle.add(HasMetadata.getPlural(kind) + ".yaml", () -> yaml(client, objects(target, kind)));
        }
        bundle.add(
                "events.yaml",
                () -> yaml(
                        client,
                        named.labelled(Event.class, Map.of()).stream()
                                .filter(event -> isAbout(target, event)
                                        || backupObjects.contains(
                                                event.getInvolvedObject().getName()))
                                .toList()));
        bundle.add("failovers.txt", () -> String.join("\n", FailoversCommand.lines(target)));
    }

    /// Adds the set's backups and the backup it is restored from, their Jobs, and the Jobs' pods and logs.
    ///
    /// @return the names of these objects
    private static Set<String> addBackups(Bundle bundle, TargetSet target) throws IOException {
        NamedSet named = target.named();
        KubernetesClient client = named.client();
        Map<String, String> ofJobs = Map.of(BackupJobs.SET_LABEL, named.name());
        Set<String> names = new HashSet<>();
        Function<List<? extends HasMetadata>, String> noted = objects -> {
            objects.forEach(object -> names.add(object.getMetadata().getName()));
            return yaml(client, objects);
        };
        bundle.add("redisreplicasetbackups.yaml", () -> noted.apply(backups(target)));
        bundle.add("jobs.yaml", () -> noted.apply(named.labelled(Job.class, ofJobs)));
        List<Pod> pods =
                bundle.fetch("jobs", () -> named.labelled(Pod.class, ofJobs)).orElse(List.of());
        bundle.add("job-pods.yaml", () -> noted.apply(pods));
        for (Pod pod : pods) {
            for (Container container : pod.getSpec().getContainers()) {
                String path = "jobs/" + pod.getMetadata().getName() + "." + container.getName();
                addLogs(bundle, path, client, pod, container.getName());
            }
        }
        return names;
    }

    private static List<RedisReplicaSetBackup> backups(TargetSet target) {
        NamedSet named = target.named();
        String restored = Optional.ofNullable(target.bootstrap())
                .map(BootstrapSpec::fromBackup)
                .map(BackupChoice::name)
                .orElse(null);
        return named.labelled(RedisReplicaSetBackup.class, Map.of()).stream()
                .filter(backup -> named.name().equals(backup.getSpec().setName())
                        || backup.getMetadata().getName().equals(restored))
                .toList();
    }

    /// The label of a sharded set adds its own Services, and the PVCs that removed shards left behind.
    private static List<HasMetadata> objects(TargetSet target, Class<? extends HasMetadata> kind) {
        List<HasMetadata> all = new ArrayList<>(target.children(kind));
        if (target instanceof TargetSet.Sharded) {
            all.addAll(target.named().labelled(kind, Map.of(Labels.SHARDED_SET, target.name())));
        }
        Map<String, HasMetadata> byName = new TreeMap<>();
        all.forEach(object -> byName.put(object.getMetadata().getName(), object));
        return List.copyOf(byName.values());
    }

    /// Whether the Event concerns the set or its external Service, or a present or deleted shard, pod or PVC.
    private static boolean isAbout(TargetSet target, Event event) {
        String name = String.valueOf(event.getInvolvedObject().getName());
        return name.equals(target.name())
                || name.equals(Names.shardedExternalService(target.name()))
                || target.replicaSetNames().stream()
                        .anyMatch(set -> name.equals(set)
                                || Names.ordinal(set, name).isPresent()
                                || PvcName.parse(set, name).isPresent());
    }

    private static void addNodes(Bundle bundle, TargetSet target) throws IOException {
        NamedSet named = target.named();
        for (Pod pod : bundle.fetch("nodes", () -> target.children(Pod.class)).orElse(List.of())) {
            String node = pod.getMetadata().getName();
            addLogs(bundle, "nodes/" + node, named.client(), pod, NodeContainer.NAME);
            for (Container init : pod.getSpec().getInitContainers()) {
                addLogs(bundle, "nodes/" + node + "." + init.getName(), named.client(), pod, init.getName());
            }
            bundle.add("nodes/" + node + ".metrics", () -> named.metrics(node).orElse(""));
        }
    }

    /// Adds only the logs of the operator pods, because their environment variables may be confidential.
    private void addOperators(Bundle bundle, KubernetesClient client) throws IOException {
        var pods = operatorNamespace == null
                ? client.pods().inAnyNamespace().withLabels(OPERATOR)
                : client.pods().inNamespace(operatorNamespace).withLabels(OPERATOR);
        for (Pod pod : bundle.fetch("operator", () -> pods.list().getItems()).orElse(List.of())) {
            String name =
                    pod.getMetadata().getNamespace() + "/" + pod.getMetadata().getName();
            addLogs(bundle, "operator/" + name, client, pod, OPERATOR_CONTAINER);
        }
    }

    private static void addLogs(Bundle bundle, String path, KubernetesClient client, Pod pod, String container)
            throws IOException {
        PodResource resource = client.pods().resource(pod);
        bundle.add(
                path + ".log",
                () -> resource.inContainer(container)
                        .tailingLines(LOG_LINES)
                        .withReadyWaitTimeout(0)
                        .getLog());
        boolean hasRestarted = Stream.concat(
                        pod.getStatus().getInitContainerStatuses().stream(),
                        pod.getStatus().getContainerStatuses().stream())
                .anyMatch(status -> status.getName().equals(container) && status.getRestartCount() > 0);
        if (hasRestarted) {
            bundle.add(
                    path + ".previous.log",
                    () -> resource.inContainer(container)
                            .terminated()
                            .tailingLines(LOG_LINES)
                            .withReadyWaitTimeout(0)
                            .getLog());
        }
    }

    private static String yaml(KubernetesClient client, List<? extends HasMetadata> objects) {
        objects.forEach(object -> object.getMetadata().setManagedFields(List.of()));
        return objects.stream().map(client.getKubernetesSerialization()::asYaml).collect(Collectors.joining());
    }
}
