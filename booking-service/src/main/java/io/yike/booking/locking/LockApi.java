package io.yike.booking.locking;

import io.yike.booking.locking.LockCode.Answer;
import io.yike.kit.time.Span;
import java.net.http.HttpClient;
import java.time.Duration;
import org.springframework.http.client.JdkClientHttpRequestFactory;

/// The protocol of one lock provider. Setting and revoking are idempotent for each reference.
///
/// A problem of one lock is an [Answer]. A problem of the provider is a [Failure] or a `RestClientException`, and
/// counts for the circuit breaker.
interface LockApi {

    Answer set(String lockId, String reference, String code, Span valid);

    Answer revoke(String lockId, String reference);

    Answer open(String lockId, String reference);

    /// Whether the provider can report that somebody typed a code.
    boolean reportsOpenings();

    /// The provider failed, and the call may or may not have taken effect.
    final class Failure extends RuntimeException {

        Failure(String message) {
            super(message);
        }
    }

    static JdkClientHttpRequestFactory requests(Duration timeout) {
        var requests = new JdkClientHttpRequestFactory(HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .connectTimeout(timeout)
                .build());
        requests.setReadTimeout(timeout);
        return requests;
    }
}
