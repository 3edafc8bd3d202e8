package io.redisreplicaset.datanode.check;

import io.redisreplicaset.datanode.persistence.rdb.RdbFormatException;
import io.redisreplicaset.datanode.resp.RespProtocolException;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// `rrs-node --check`: its arguments, summary and exit code.
public final class CheckCommand {
    public static final String SWITCH = "--check";

    private static final String SINGLE_NODE = "--single-node";
    private static final int HAS_FINDINGS = 1;
    private static final int INCOMPLETE = 2;

    private static final String USAGE = """
            Usage: rrs-node --check dump.rdb
                   rrs-node --check redis://[user@]host[:port] [--single-node]
                   rrs-node --check rediss://[user@]host[:port] [--cacert FILE] [--cert FILE --key FILE]
                                    [--server-name NAME] [--single-node]

            Lists what would not carry over from a snapshot or a running server. A server is asked for a
            full sync, with the password in REDISCLI_AUTH. Given any node of a cluster, it checks every master;
            with --single-node, or if CLUSTER NODES is refused, only that node.
            Exit code: 0 without findings, 1 with findings, 2 if the check could not be completed.""";

    private CheckCommand() {}

    /// Checks an RDB file or a running server, prints the findings, and returns the exit code.
    ///
    /// @param arguments the command-line arguments after [#SWITCH]
    public static int run(List<String> arguments, Map<String, String> environment, PrintStream out, PrintStream err) {
        if (arguments.isEmpty()) {
            err.println(USAGE);
            return INCOMPLETE;
        }
        String target = arguments.getFirst();
        List<String> options = arguments.subList(1, arguments.size());
        Findings findings = new Findings(out);
        try {
            long keys = target.contains("://")
                    ? checkServer(target, options, environment, findings)
                    : checkFile(target, options, findings);
            out.println("Supported keys: " + keys + ". Findings: " + findings.count() + ".");
            return findings.count() == 0 ? 0 : HAS_FINDINGS;
        } catch (IOException | RdbFormatException | RespProtocolException | IllegalArgumentException failed) {
            err.println(Findings.printable("rrs-node: the check is incomplete: " + failed.getMessage()));
            return INCOMPLETE;
        }
    }

    public static String usage() {
        return USAGE;
    }

    private static long checkFile(String name, List<String> options, Findings findings)
            throws IOException, RdbFormatException {
        if (!options.isEmpty()) {
            throw new IllegalArgumentException("expected only a file, got also '" + options.getFirst() + "'");
        }
        if (Files.isDirectory(Path.of(name)) || Files.notExists(Path.of(name))) {
            throw new IllegalArgumentException("expected an RDB file or redis://host:port, got '" + name + "'");
        }
        try (InputStream file = new FileInputStream(name)) {
            return SnapshotCheck.run(file, findings);
        }
    }

    private static long checkServer(
            String target, List<String> options, Map<String, String> environment, Findings findings)
            throws IOException, RdbFormatException {
        List<String> tlsOptions = new ArrayList<>(options);
        boolean isSingleNode = tlsOptions.remove(SINGLE_NODE);
        SourceUrl url = SourceUrl.parse(target, tlsOptions, environment);
        try (SourceClient client = SourceClient.open(url.access())) {
            List<ClusterNode> nodes = isSingleNode ? List.of() : clusterNodes(client, findings);
            if (!nodes.isEmpty()) {
                return new ClusterCheck(url, findings).run(nodes);
            }
            CommandStatsCheck.run(client.commandStats(), findings);
            ModuleSettingsCheck.run(client, findings);
            return SnapshotCheck.run(client.snapshot(), findings);
        }
    }

    /// Empty if the server is in no cluster, or if the user may only check this node.
    private static List<ClusterNode> clusterNodes(SourceClient client, Findings findings) throws IOException {
        if (!client.isCluster()) {
            return List.of();
        }
        try {
            return client.clusterNodes();
        } catch (SourceClient.RefusedException refused) {
            findings.note("Warning: only this node of the cluster is checked, because " + refused.getMessage());
            return List.of();
        }
    }
}
