package io.yike.booking.locking;

import io.yike.booking.locking.LockCode.Answer;
import io.yike.kit.time.Span;
import java.util.Map;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatusCode;
import org.springframework.web.client.RestClient;

/// Yike's own protocol for lock providers, which `docs/operate/locks.md` describes.
final class HttpLockApi implements LockApi {

    private final RestClient client;

    HttpLockApi(LockSettings settings, RestClient.Builder builder) {
        this.client = builder.clone()
                .requestFactory(LockApi.requests(settings.timeLimit()))
                .baseUrl(settings.url())
                .defaultHeader(HttpHeaders.AUTHORIZATION, "Bearer " + settings.key())
                .build();
    }

    @Override
    public Answer set(String lockId, String reference, String code, Span valid) {
        var body = Map.of(
                "code",
                code,
                "validFrom",
                valid.start().toString(),
                "validUntil",
                valid.end().toString());
        return client.put()
                .uri("/locks/{lock}/codes/{reference}", lockId, reference)
                .body(body)
                .exchange((_, response) -> stored(response.getStatusCode()));
    }

    @Override
    public Answer revoke(String lockId, String reference) {
        return client.delete()
                .uri("/locks/{lock}/codes/{reference}", lockId, reference)
                .exchange((_, response) -> revoked(response.getStatusCode()));
    }

    @Override
    public Answer open(String lockId, String reference) {
        return client.post()
                .uri("/locks/{lock}/openings", lockId)
                .header("Idempotency-Key", reference)
                .exchange((_, response) -> answer(response.getStatusCode()));
    }

    /// The provider can call `POST /v1/resources/{resourceId}/openings`.
    @Override
    public boolean reportsOpenings() {
        return true;
    }

    private static Answer stored(HttpStatusCode status) {
        return status.value() == 507 ? new Answer.Full() : answer(status);
    }

    /// A code that the lock does not have opens nothing.
    private static Answer revoked(HttpStatusCode status) {
        return status.value() == 404 || status.value() == 410 ? new Answer.Done() : answer(status);
    }

    private static Answer answer(HttpStatusCode status) {
        if (status.is2xxSuccessful()) {
            return new Answer.Done();
        }
        return switch (status.value()) {
            case 404, 409, 410, 422 -> new Answer.Never("http_" + status.value());
            default -> throw new Failure("HTTP " + status.value());
        };
    }
}
