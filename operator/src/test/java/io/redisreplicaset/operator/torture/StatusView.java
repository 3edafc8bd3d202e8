package io.redisreplicaset.operator.torture;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.redisreplicaset.operator.torture.Masterships.MasterSample;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Pattern;
import java.util.stream.StreamSupport;

/// A set's `status`, as `kubectl get -o json` prints it and as the local runtime stores it in a file.
record StatusView(JsonNode status) {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Pattern DATA_LOSS_HINT = Pattern.compile("allow-data-loss=(\\d+)");

    /// Reads the state file, which is replaced atomically. Empty if it does not exist yet.
    static Optional<StatusView> read(Path stateFile) throws IOException {
        try {
            return Optional.of(
                    new StatusView(JSON.readTree(Files.readAllBytes(stateFile)).path("status")));
        } catch (NoSuchFileException notYet) {
            return Optional.empty();
        }
    }

    static StatusView parse(String resource) throws IOException {
        return new StatusView(JSON.readTree(resource).path("status"));
    }

    Optional<MasterSample> sampleMaster() {
        String master = status.path("master").asText();
        return master.isEmpty()
                ? Optional.empty()
                : Optional.of(new MasterSample(
                        master,
                        status.path("masterEpoch").asLong(),
                        status.path("epoch").asLong(),
                        status.path("failover").path("epoch").asLong()));
    }

    boolean hasElection() {
        return status.has("failover");
    }

    String phase() {
        return status.path("phase").asText();
    }

    private List<JsonNode> nodes() {
        return StreamSupport.stream(status.path("nodes").spliterator(), false).toList();
    }

    private Optional<JsonNode> node(String name) {
        return nodes().stream()
                .filter(node -> node.path("name").asText().equals(name))
                .findFirst();
    }

    /// The run id of the node's current process, or an empty string if it is unknown.
    String runId(String node) {
        return node(node).map(known -> known.path("runId").asText()).orElse("");
    }

    /// Whether the node is ready and intact, and is either the master or a replica whose link is up.
    boolean isNodeHealthy(String name) {
        return node(name)
                .filter(node ->
                        node.path("intact").asBoolean() && node.path("ready").asBoolean())
                .filter(node -> node.path("role").asText().equals("master")
                        || node.path("linkStatus").asText().equals("up"))
                .isPresent();
    }

    boolean isHealthy(List<String> wanted) {
        return phase().equals("Running")
                && status.path("failover").isMissingNode()
                && status.path("unfinishedVoters").isMissingNode()
                && status.path("updatingTo").asText().isEmpty()
                && status.path("voters").path("members").size() == wanted.size()
                && nodes().size() == wanted.size()
                && wanted.stream().allMatch(this::isNodeHealthy);
    }

    /// The epoch for the `allow-data-loss` annotation; empty unless the set is waiting for that approval.
    OptionalLong dataLossEpoch() {
        return phase().equals("Blocked")
                ? DATA_LOSS_HINT
                        .matcher(status.path("conditions")
                                .valueStream()
                                .filter(condition ->
                                        condition.path("type").asText().equals("DataLossRisk"))
                                .toList()
                                .toString())
                        .results()
                        .mapToLong(found -> Long.parseLong(found.group(1)))
                        .max()
                : OptionalLong.empty();
    }

    /// Whether the status reports that the set is unhealthy, with a reason.
    boolean namesProblem() {
        return !phase().equals("Running")
                && !status.path("phaseReason").asText().isBlank();
    }

    /// Formats the phase and its reason.
    String describe() {
        return phase() + ": " + status.path("phaseReason").asText();
    }
}
