package io.redisreplicaset.operator.app;

import io.redisreplicaset.operator.backup.Confinement;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/// The `rrs operator` subcommand: parses the options and runs the Kubernetes operator.
@Command(
        name = "operator",
        description = {
            "Manages the RedisReplicaSets of a Kubernetes cluster.",
            "Uses the in-cluster configuration in a pod, and the kubeconfig otherwise."
        },
        mixinStandardHelpOptions = true,
        sortOptions = false)
final class OperatorCommand implements Callable<Integer> {
    private static final String DATA_NODE_REPOSITORY = "docker.io/redisreplicaset/node";
    private static final String OPERATOR_REPOSITORY = "docker.io/redisreplicaset/operator";
    private static final int MAX_PORT = 65_535;
    private static final Pattern NAMESPACE = Pattern.compile("[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?");

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Option(
            names = "--namespaces",
            split = ",",
            paramLabel = "NAMESPACE",
            description = "Comma-separated namespaces to watch. Default: all. [RRS_NAMESPACES]",
            defaultValue = "${env:RRS_NAMESPACES}")
    private @Nullable List<String> namespaces;

    @Option(
            names = "--data-node-image",
            paramLabel = "IMAGE",
            description = "Data node image for sets without spec.image. Default: this release's image. "
                    + "[RRS_DATA_NODE_IMAGE]",
            defaultValue = "${env:RRS_DATA_NODE_IMAGE}")
    private @Nullable String dataNodeImage;

    @Option(
            names = "--operator-image",
            paramLabel = "IMAGE",
            description = "The operator's own image, which runs backups and restores. Default: this "
                    + "release's image. [RRS_OPERATOR_IMAGE]",
            defaultValue = "${env:RRS_OPERATOR_IMAGE}")
    private @Nullable String operatorImage;

    @Option(
            names = "--confine-backups",
            description = "Treat every set as if it had spec.backup.confined: a backup may use only its set's store. "
                    + "[RRS_CONFINE_BACKUPS]",
            defaultValue = "${env:RRS_CONFINE_BACKUPS:-false}",
            arity = "0..1",
            fallbackValue = "true")
    private boolean confinesBackups;

    @Option(
            names = "--leader-election",
            negatable = true,
            description = "Reconcile only while holding a Lease. Without it two operators are safe, but "
                    + "slow each other down. [RRS_LEADER_ELECTION]",
            defaultValue = "${env:RRS_LEADER_ELECTION:-true}",
            fallbackValue = "true")
    private boolean leaderElection = true;

    @Option(
            names = "--leader-election-lease",
            paramLabel = "NAME",
            description = "Name of the lease. Default: ${DEFAULT-VALUE}. [RRS_LEADER_ELECTION_LEASE]",
            defaultValue = "${env:RRS_LEADER_ELECTION_LEASE:-redisreplicaset-operator}")
    private String lease = "";

    @Option(
            names = "--leader-election-namespace",
            paramLabel = "NAMESPACE",
            description = "Namespace of the lease. Default: the operator's own. [RRS_LEADER_ELECTION_NAMESPACE]",
            defaultValue = "${env:RRS_LEADER_ELECTION_NAMESPACE}")
    private @Nullable String leaseNamespace;

    @Option(
            names = "--port",
            paramLabel = "PORT",
            description =
                    "Port of /livez, /readyz and /metrics; 0 takes a free one. Default: ${DEFAULT-VALUE}. [RRS_PORT]",
            defaultValue = "${env:RRS_PORT:-8080}")
    private int port;

    @Option(
            names = "--page-port",
            paramLabel = "PORT",
            description = "Port of the read-only dashboard, on the loopback address; 0 picks a free port. "
                    + "Default: no dashboard. [RRS_PAGE_PORT]",
            defaultValue = "${env:RRS_PAGE_PORT}")
    private @Nullable Integer pagePort;

    @Override
    public Integer call() throws Exception {
        OperatorSettings settings = settings();
        String pod = Optional.ofNullable(System.getenv("HOSTNAME")).orElse("operator");
        OperatorProcess process = new OperatorProcess(settings, ClusterClient.open(), pod);
        if (pagePort != null) {
            process.serveDashboard(pagePort);
        }
        process.run();
        return 0;
    }

    /// Validates the command-line options, and builds the operator's settings.
    ///
    /// @throws ParameterException if an option has an invalid value
    OperatorSettings settings() {
        List<String> watched = namespaces == null ? List.of() : namespaces;
        for (String namespace : watched) {
            if (!NAMESPACE.matcher(namespace).matches()) {
                throw new ParameterException(
                        spec.commandLine(),
                        "Invalid value for --namespaces: '" + namespace + "' is not a valid namespace name");
            }
        }
        checkPort("--port", port);
        if (pagePort != null) {
            checkPort("--page-port", pagePort);
        }
        String named = dataNodeImage;
        String image = named == null || named.isBlank() ? DATA_NODE_REPOSITORY + ":" + RrsVersion.text() : named;
        String own = operatorImage == null || operatorImage.isBlank()
                ? OPERATOR_REPOSITORY + ":" + RrsVersion.text()
                : operatorImage;
        Confinement confinement = confinesBackups ? Confinement.ALL_SETS : Confinement.PER_SET;
        return new OperatorSettings(
                Set.copyOf(watched), image, own, leaderElection, lease, leaseNamespace, port, confinement);
    }

    private void checkPort(String option, int number) {
        if (number < 0 || number > MAX_PORT) {
            throw new ParameterException(
                    spec.commandLine(),
                    "Invalid value for " + option + ": expected 0 to " + MAX_PORT + ", got " + number);
        }
    }
}
