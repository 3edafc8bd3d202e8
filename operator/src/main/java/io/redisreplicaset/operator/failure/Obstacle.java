package io.redisreplicaset.operator.failure;

import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// An operator action that fails or hangs, classified by cause. Pure.
///
/// Code that finds a problem itself states the cause. Only the errors of Kubernetes and the network are classified by
/// their text, because the API server returns 403 or 422 for most causes.
///
/// @param failure the action and its error, such as `creating node cache-0: exceeded quota`
public record Obstacle(Cause cause, String failure) {
    /// The maximum length of the error text. An Event or condition holds 1,024 characters, and the rest is needed
    /// for advice on how to fix the error.
    static final int MAX_FAILURE_CHARS = 600;

    /// The known causes of a failed operation, each with advice for the user. The first whose pattern occurs in the
    /// error message applies.
    public enum Cause {
        ENDPOINT_RESTRICTED(
                "EndpointRestricted",
                true,
                "endpoint address \\S+ is not allowed|endpointslices/restricted",
                "Let the operator create endpointslices/restricted in discovery.k8s.io"),
        QUOTA_EXCEEDED(
                "QuotaExceeded", true, "(exceeded|failed) quota", "Raise the ResourceQuota, or fit the spec to it"),
        LIMIT_RANGE(
                "LimitRangeViolated",
                true,
                "(usage|ratio) per (Container|Pod|PersistentVolumeClaim)",
                "Fit spec.resources, or spec.persistence.size for a PVC, to the namespace's LimitRange. A sharded set"
                        + " has them in spec.template"),
        /// The API server's message does not say whether the limit is a LimitRange's default, nor which container
        /// has the index: a webhook may put a sidecar first.
        REQUEST_ABOVE_LIMIT(
                "ObjectInvalid",
                true,
                "[cC]ontainers\\[\\d+]\\.resources\\.requests.*must be less than or equal to \\S+ limit",
                "Set a limit that covers the request, in spec.resources or on the sidecar that makes it. Without one,"
                        + " the default limit of the namespace's LimitRange applies: see kubectl describe limitrange"),
        ADMISSION_DENIED(
                "AdmissionDenied",
                true,
                "denied (the )?request|violates PodSecurity|security context constraint",
                "Change the spec to satisfy the admission policy, or exempt the set from it"),
        FORBIDDEN(
                "Forbidden",
                true,
                "cannot \\w+ resource",
                "Grant this to the operator's ServiceAccount; its release's RBAC manifests do"),
        WEBHOOK_FAILING("WebhookFailing", false, "failed calling webhook", "Repair or remove the admission webhook"),
        API_UNAVAILABLE(
                "ApiUnavailable",
                false,
                "Connection (refused|timed out|closed|reset)|request timed out",
                "Check the API server and its admission webhooks"),
        NAME_CONFLICT(
                "NameConflict",
                "That object is left untouched. Create the set under another name or in another namespace"),
        SECRET_INVALID("SecretInvalid", "Create or correct the Secret"),
        VOLUME_UNAVAILABLE(
                "VolumeUnavailable",
                false,
                "FailedAttachVolume|FailedMount|FailedMapVolume|ProvisioningFailed|FailedBinding",
                "Check the volume, its StorageClass and its CSI driver"),
        EXTERNAL_ADDRESS_PENDING("ExternalAddressPending", "See kubectl describe service"),
        POD_STUCK("PodStuck", "See kubectl describe pod"),
        OBJECT_INVALID(
                "ObjectInvalid",
                true,
                " is invalid: |strict decoding error",
                "Correct the field of the spec that this comes from"),
        DATA_AT_RISK("DataAtRisk", true, null, "The change then continues by itself"),
        OTHER("ActionFailed", "The operator keeps retrying");

        private final String reason;
        private final boolean isRefusal;
        private final @Nullable Pattern pattern;
        private final String remedy;

        Cause(String reason, String remedy) {
            this(reason, false, null, remedy);
        }

        Cause(String reason, boolean isRefusal, @Nullable String pattern, String remedy) {
            this.reason = reason;
            this.isRefusal = isRefusal;
            this.pattern = pattern == null ? null : Pattern.compile(pattern);
            this.remedy = remedy;
        }

        /// Returns the value for the `reason` field of the `Obstructed` status condition, such as `QuotaExceeded`.
        public String reason() {
            return reason;
        }

        /// Whether the error needs user action, so that retrying alone will not fix it.
        public boolean isRefusal() {
            return isRefusal;
        }
    }

    public Obstacle {
        String line = failure.strip().replaceAll("\\s+", " ");
        failure = line.length() > MAX_FAILURE_CHARS ? line.substring(0, MAX_FAILURE_CHARS) + "…" : line;
    }

    public static Obstacle of(Exception failure) {
        return failure instanceof ObstacleException known ? known.obstacle() : of(PlainReason.of(failure));
    }

    /// Classifies a text that quotes an error of Kubernetes.
    public static Obstacle of(String failure) {
        return of(failure, Cause.OTHER);
    }

    /// @param fallback applies unless the text matches a cause that is declared before it
    public static Obstacle of(String failure, Cause fallback) {
        Cause cause = Stream.of(Cause.values())
                .filter(each -> each == fallback
                        || (each.pattern != null
                                && each.pattern.matcher(failure).find()))
                .findFirst()
                .orElseThrow();
        return new Obstacle(cause, failure);
    }

    /// A failure that has none of the known causes, whatever its text.
    public static Obstacle other(String failure) {
        return new Obstacle(Cause.OTHER, failure);
    }

    /// An API request that hangs.
    public static Obstacle unanswered(String action) {
        return new Obstacle(Cause.API_UNAVAILABLE, action + ": no answer from the API server");
    }

    public static Obstacle nameConflict(HasMetadata object) {
        return new Obstacle(
                Cause.NAME_CONFLICT,
                object.getKind() + " " + object.getMetadata().getName()
                        + " already exists and is not owned by this set");
    }

    public static Obstacle missingPassword(String secret, String key) {
        return new Obstacle(
                Cause.SECRET_INVALID, "Secret " + secret + " has no key " + key + ": add the password under that key");
    }

    /// Returns this obstacle with the action that it stopped as a prefix.
    public Obstacle during(String action) {
        return new Obstacle(cause, action + ": " + failure);
    }

    /// The failure and its remedy.
    public String message() {
        return followedBy(cause.remedy);
    }

    /// Like [#message], for a pod that `spec.resources` does not size.
    ///
    /// @param resize how to change that pod's resources, such as `change spec.backup.resources`
    public String messageForPod(String resize) {
        if (cause == Cause.QUOTA_EXCEEDED) {
            return followedBy("Raise the ResourceQuota, or " + resize);
        }
        return cause == Cause.LIMIT_RANGE || cause == Cause.REQUEST_ABOVE_LIMIT
                ? followedBy("To fit the pod to its limits and the namespace's LimitRange, " + resize)
                : message();
    }

    private String followedBy(String remedy) {
        return failure + (failure.endsWith(".") ? " " : ". ") + remedy;
    }
}
