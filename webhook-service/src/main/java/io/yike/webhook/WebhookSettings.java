package io.yike.webhook;

import jakarta.validation.Valid;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotNull;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.util.unit.DataSize;
import org.springframework.validation.annotation.Validated;

/// The service's settings, `yike.webhook.*`. The defaults are in application.yaml.
///
/// @param publicUrl The gateway's public URL.
/// @param keepFor Retention period of events, deliveries and attempts.
/// @param placeEvery Poll interval for events that other instances consumed. An event that this instance
///     consumes is published immediately.
/// @param endpointsPerParty Maximum number of endpoints per party.
/// @param secretsPerEndpoint Maximum number of valid signing secrets per endpoint.
/// @param targets Permitted endpoint URLs.
/// @param sending Limits on calls to endpoints.
/// @param retrying Retries of failed deliveries.
/// @param resending Limits on resend requests.
@Validated
@ConfigurationProperties("yike.webhook")
public record WebhookSettings(
        @NotNull URI publicUrl,
        @NotNull Duration keepFor,
        @NotNull Duration placeEvery,
        @Min(1) int endpointsPerParty,
        @Min(2) int secretsPerEndpoint,
        @Valid @NotNull Targets targets,
        @Valid @NotNull Sending sending,
        @Valid @NotNull Retrying retrying,
        @Valid @NotNull Resending resending) {

    /// Permitted endpoint URLs.
    ///
    /// @param http Whether endpoints may use plain HTTP.
    /// @param allowedNetworks Private networks in which endpoints are permitted, such as `10.1.0.0/16`.
    public record Targets(boolean http, @NotNull List<String> allowedNetworks) {

        public Targets {
            allowedNetworks = allowedNetworks.stream()
                    .filter(network -> !network.isBlank())
                    .toList();
        }
    }

    /// Limits on calls to endpoints.
    ///
    /// @param atOnce Maximum number of concurrent calls per instance.
    /// @param atOncePerEndpoint Maximum number of concurrent calls to one endpoint, across all instances.
    /// @param databaseAtOnce Maximum number of calls that use the database concurrently. Keep it below the
    ///     connection pool's size.
    /// @param carefulAfter Number of consecutive failures after which an endpoint gets one call at a time.
    /// @param pollEvery Poll interval for due deliveries. A delivery that becomes due on this instance is
    ///     sent immediately.
    /// @param lease How long an instance holds a delivery exclusively. It must exceed the longest call.
    /// @param resolveWithin Timeout of the DNS lookup.
    /// @param connectWithin Connect timeout for each of the endpoint's addresses.
    /// @param silentFor Read timeout: the longest time without data on the connection.
    /// @param allWithin Timeout of the whole call.
    /// @param largestAnswer Maximum size of a response that is read before the connection is closed.
    public record Sending(
            @Min(1) int atOnce,
            @Min(1) int atOncePerEndpoint,
            @Min(1) int databaseAtOnce,
            @Min(1) int carefulAfter,
            @NotNull Duration pollEvery,
            @NotNull Duration lease,
            @NotNull Duration resolveWithin,
            @NotNull Duration connectWithin,
            @NotNull Duration silentFor,
            @NotNull Duration allWithin,
            @NotNull DataSize largestAnswer) {}

    /// Retries of failed deliveries.
    ///
    /// @param firstPause Delay after the first failure. Later delays grow in proportion to it.
    /// @param longestPause Maximum delay between two attempts.
    /// @param jitterPercent Random variation of each delay in either direction, in percent.
    /// @param giveUpAfter How long a delivery is retried.
    /// @param longestRetryAfter Maximum delay accepted from an endpoint's `Retry-After` header.
    /// @param disableAfter An endpoint that only fails for this long is disabled.
    public record Retrying(
            @NotNull Duration firstPause,
            @NotNull Duration longestPause,
            @Min(0) @Max(50) int jitterPercent,
            @NotNull Duration giveUpAfter,
            @NotNull Duration longestRetryAfter,
            @NotNull Duration disableAfter) {}

    /// Limits on resend requests.
    ///
    /// @param perSecond Events resent per second to one endpoint.
    /// @param atOnce Maximum number of events in one resend request.
    /// @param backlog Maximum time that the queued resends may take. A request beyond it is refused.
    public record Resending(
            @Min(1) int perSecond,
            @Min(1) int atOnce,
            @NotNull Duration backlog) {}
}
