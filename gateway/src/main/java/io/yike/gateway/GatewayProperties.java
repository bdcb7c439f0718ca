package io.yike.gateway;

import jakarta.validation.Valid;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotBlank;
import jakarta.validation.constraints.NotEmpty;
import jakarta.validation.constraints.NotNull;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.util.unit.DataSize;
import org.springframework.validation.annotation.Validated;

/// The gateway's settings, `yike.gateway.*`.
///
/// @param services Base URLs of each service's instances, comma-separated, by service name.
/// @param issuer Required `iss` claim of access tokens.
/// @param audience Value that the `aud` claim of access tokens must contain.
/// @param jwkSetUri URL of the issuer's public keys. They are fetched at startup, or else when a token arrives.
///     A URL at a listed instance of identity-service stands for all of them.
/// @param askForKeysEvery Minimum interval between fetches of the issuer's keys when tokens name unknown
///     keys.
/// @param askForEndedTokensEvery Poll interval for revoked tokens, such as those of erased or disabled
///     users.
/// @param retryAfter Value of `Retry-After` when a service is unavailable.
/// @param avoidRefusing How long an instance is skipped after it refused a connection.
/// @param trustedProxies Networks of reverse proxies whose `X-Forwarded-*` headers are accepted, such as
///     `10.0.0.0/8`.
/// @param allowedOrigins Origins of other web apps that may call the API (CORS), such as
///     `https://console.example.com`.
/// @param limits Timeouts and size limits.
/// @param rate Rate limits.
/// @param breaker The circuit breaker of each route.
@Validated
@ConfigurationProperties("yike.gateway")
public record GatewayProperties(
        @NotEmpty Map<String, @NotEmpty List<URI>> services,
        @NotNull URI issuer,
        @NotBlank @DefaultValue("yike") String audience,
        @NotNull URI jwkSetUri,
        @NotNull @DefaultValue("1s") Duration askForKeysEvery,
        @NotNull @DefaultValue("2s") Duration askForEndedTokensEvery,
        @NotNull @DefaultValue("2s") Duration retryAfter,
        @NotNull @DefaultValue("2s") Duration avoidRefusing,
        @NotNull @DefaultValue List<String> trustedProxies,
        @NotNull @DefaultValue List<String> allowedOrigins,
        @Valid @NotNull @DefaultValue Limits limits,
        @Valid @NotNull @DefaultValue Rate rate,
        @Valid @NotNull @DefaultValue Breaker breaker) {

    /// Timeouts and size limits.
    ///
    /// @param time Timeout until a service's response begins.
    /// @param waitingTime Timeout until the response to a long poll or a long computation begins.
    /// @param uploadTime Timeout until the response to a bulk import or photo upload begins.
    /// @param body Maximum size of a request body on routes without a limit of their own.
    /// @param photo Maximum size of a photo upload.
    /// @param readings Maximum size of a batch of device readings.
    /// @param bulk Maximum size of a bulk import.
    /// @param ordersInFlight Maximum number of new orders that wait for a response, once one has waited 250 ms.
    public record Limits(
            @NotNull @DefaultValue("10s") Duration time,
            @NotNull @DefaultValue("40s") Duration waitingTime,
            @NotNull @DefaultValue("180s") Duration uploadTime,
            @NotNull @DefaultValue("64KB") DataSize body,
            @NotNull @DefaultValue("10MB") DataSize photo,
            @NotNull @DefaultValue("2MB") DataSize readings,
            @NotNull @DefaultValue("64MB") DataSize bulk,
            @Min(1) @DefaultValue("24") int ordersInFlight) {}

    /// Rate limits, kept as token buckets in Redis.
    ///
    /// @param perSecond Requests per second for one client (the token's `client_id`), or for one user of a
    ///     client.
    /// @param burst Requests in one burst for one client or user.
    /// @param anonymousPerSecond Requests per second without a valid token from one IP address.
    /// @param anonymousBurst Requests in one burst without a valid token from one IP address.
    /// @param failOpen Whether requests pass while Redis is unavailable. If `false`, they fail with 503.
    /// @param redisRest How long the rate limiter stops calling Redis after a failure.
    public record Rate(
            @Min(1) @DefaultValue("200") int perSecond,
            @Min(1) @DefaultValue("400") long burst,
            @Min(1) @DefaultValue("50") int anonymousPerSecond,
            @Min(1) @DefaultValue("200") long anonymousBurst,
            @DefaultValue("true") boolean failOpen,
            @NotNull @DefaultValue("1s") Duration redisRest) {}

    /// The circuit breaker of each route.
    ///
    /// @param calls Number of a route's latest calls that the circuit breaker evaluates.
    /// @param failurePercent Percentage of failed calls at which the circuit breaker opens.
    /// @param open How long an open circuit breaker rejects calls.
    /// @param trials Number of trial calls while the circuit breaker is half-open. Long polls have more.
    public record Breaker(
            @Min(2) @DefaultValue("20") int calls,
            @Min(1) @DefaultValue("50") int failurePercent,
            @NotNull @DefaultValue("2s") Duration open,
            @Min(1) @DefaultValue("5") int trials) {}
}
