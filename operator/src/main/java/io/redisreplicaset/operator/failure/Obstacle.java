package io.redisreplicaset.operator.failure;

import java.util.regex.Pattern;
import java.util.stream.Stream;

/// An operator action that fails or hangs, classified by cause. Pure.
///
/// The cause is parsed from the message, because the API server returns 403 or 422 for most causes.
///
/// @param failure the action and its error, such as `creating node cache-0: exceeded quota`
public record Obstacle(Cause cause, String failure) {
    /// The maximum length of the error text. An Event or condition holds 1,024 characters, and the rest is needed
    /// for advice on how to fix the error.
    static final int MAX_FAILURE_CHARS = 600;

    /// The error text reported for an API request that hangs.
    public static final String NO_ANSWER = "no answer from the API server";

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
                "Fit spec.resources, or spec.persistence.size for a PVC, to the namespace's LimitRange"),
        /// The API server's message does not say whether the limit is a LimitRange's default.
        REQUEST_ABOVE_LIMIT(
                "ObjectInvalid",
                true,
                "containers\\[0]\\.resources\\.requests.*must be less than or equal to \\S+ limit",
                "Set a limit in spec.resources that covers the request. Without one, the default limit of the"
                        + " namespace's LimitRange applies: see kubectl describe limitrange"),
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
                NO_ANSWER + "|Connection (refused|timed out|closed|reset)|request timed out",
                "Check the API server and its admission webhooks"),
        NAME_CONFLICT(
                "NameConflict", false, "is not owned by this set", "Delete that object, or give the set another name"),
        SECRET_INVALID("SecretInvalid", false, "^Secret \\S+( has no key|\\]: )", "Create or correct the Secret"),
        VOLUME_UNAVAILABLE(
                "VolumeUnavailable",
                false,
                "FailedAttachVolume|FailedMount|FailedMapVolume|ProvisioningFailed|FailedBinding",
                "Check the volume, its StorageClass and its CSI driver"),
        POD_STUCK("PodStuck", false, "^Pod \\S+ (does not start|is not deleted)", "See kubectl describe pod"),
        OBJECT_INVALID(
                "ObjectInvalid",
                true,
                " is invalid: |strict decoding error",
                "Correct the field of the spec that this comes from"),
        OTHER("ActionFailed", false, "", "The operator keeps retrying");

        private final String reason;
        private final boolean isRefusal;
        private final Pattern pattern;
        private final String remedy;

        Cause(String reason, boolean isRefusal, String pattern, String remedy) {
            this.reason = reason;
            this.isRefusal = isRefusal;
            this.pattern = Pattern.compile(pattern);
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

    public static Obstacle of(String failure) {
        Cause cause = Stream.of(Cause.values())
                .filter(each -> each.pattern.matcher(failure).find())
                .findFirst()
                .orElseThrow();
        String line = failure.strip().replaceAll("\\s+", " ");
        return new Obstacle(
                cause, line.length() > MAX_FAILURE_CHARS ? line.substring(0, MAX_FAILURE_CHARS) + "…" : line);
    }

    /// The failure and its remedy.
    public String message() {
        return failure + (failure.endsWith(".") ? " " : ". ") + cause.remedy;
    }
}
