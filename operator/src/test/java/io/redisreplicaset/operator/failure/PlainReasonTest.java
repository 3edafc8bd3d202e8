package io.redisreplicaset.operator.failure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.UnresolvedAddressException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.util.List;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import javax.net.ssl.SSLHandshakeException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

final class PlainReasonTest {
    static Stream<Arguments> failures() {
        return Stream.of(
                Arguments.of(
                        new IllegalStateException("Operation: [get] failed.", new ConnectException("No route to host")),
                        "Operation: [get] failed: No route to host"),
                Arguments.of(new ConnectException("Connection refused"), "Connection refused"),
                Arguments.of(new ConnectException("finishConnect(..) failed with error(-111)"), "Connection refused"),
                Arguments.of(
                        new ConnectException("finishConnect(..) failed: Connection refused: /127.0.0.1:6379"),
                        "Connection refused"),
                Arguments.of(
                        new ConnectException("Connection refused: cache-0.nodes/10.0.0.1:6379"), "Connection refused"),
                Arguments.of(
                        new ConnectException("connection timed out after 1000 ms: /10.0.0.1:6379"),
                        "Connection timed out"),
                Arguments.of(new SocketTimeoutException("Connect timed out"), "Connection timed out"),
                Arguments.of(new NoRouteToHostException(), "No route to host"),
                Arguments.of(new SocketException("Network is unreachable"), "Network is unreachable"),
                Arguments.of(new IOException("readAddress(..) failed with error(-104)"), "Connection reset by peer"),
                Arguments.of(new SocketException("Connection reset"), "Connection reset"),
                Arguments.of(new UnknownHostException("cache-9.nodes"), "Unknown host"),
                Arguments.of(new ConnectException().initCause(new UnresolvedAddressException()), "Unknown host"),
                Arguments.of(new ClosedChannelException(), "Connection closed"),
                Arguments.of(
                        new SSLHandshakeException("PKIX path building failed: sun.security.provider.certpath."
                                + "SunCertPathBuilderException: unable to find valid certification path"),
                        "TLS: PKIX path building failed: unable to find valid certification path"),
                Arguments.of(new IOException(new ConnectException("Connection refused")), "Connection refused"),
                Arguments.of(new NoSuchFileException("/data/x"), "No such file or directory"),
                Arguments.of(new AccessDeniedException("/data/x"), "Permission denied"),
                Arguments.of(
                        new FileSystemException("/data/x", null, "No space left on device"), "No space left on device"),
                Arguments.of(
                        new IOException("write(..) failed with error(-9999)"), "The system refused it with error 9999"),
                Arguments.of(new IOException(), "No reason was given"));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("failures")
    void an_exception_is_described_without_its_class_name(Throwable failure, String words) {
        assertThat(PlainReason.of(failure)).isEqualTo(words);
    }

    @Test
    void an_api_server_error_is_reduced_to_its_message() {
        String wrapped = "Failure executing: PUT at: https://10.96.0.1/api/v1/pods/a. Message: pods \"a\" is forbidden."
                + " Received status: Status(apiVersion=v1, code=403).";

        assertThat(PlainReason.of(new IllegalStateException(wrapped))).isEqualTo("pods \"a\" is forbidden");
    }

    @Test
    void a_timeout_without_a_message_in_the_kubernetes_client_means_that_the_api_is_unavailable() {
        Exception failure = new KubernetesClientException((String) null, new TimeoutException());

        assertThat(Obstacle.of(failure)).isEqualTo(new Obstacle(Obstacle.Cause.API_UNAVAILABLE, "request timed out"));
    }

    @Test
    void a_bug_without_a_message_is_described_by_its_class_and_line() {
        Throwable bug = catchThrowable(() -> PlainReason.of(List.<Throwable>of().getFirst()));

        assertThat(PlainReason.of(bug)).matches("Internal error: NoSuchElementException at PlainReasonTest.java:\\d+");
    }

    @Test
    void a_null_exception_is_described_as_no_reason_was_given() {
        assertThat(PlainReason.of(null)).isEqualTo("No reason was given");
    }
}
