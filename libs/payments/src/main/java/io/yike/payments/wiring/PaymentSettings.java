package io.yike.payments.wiring;

import io.yike.kit.loop.Activity;
import io.yike.kit.step.LeasedSteps;
import jakarta.validation.Valid;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotNull;
import java.net.URI;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.validation.annotation.Validated;

/// The payment provider, and the pace of calls to it.
///
/// @param kind `http` for a provider's HTTP API, or `none` for no online payments. With the profile
///     `production`, `http` needs a key.
/// @param provider The provider's URL and key.
/// @param pollEvery Poll interval for due payment steps. A step that this instance creates runs
///     immediately.
/// @param lease How long an instance holds a payment step exclusively. It must exceed the longest call to
///     the provider.
/// @param atOnce Number of payment steps that run concurrently.
@Validated
@ConfigurationProperties("yike.payments")
public record PaymentSettings(
        @NotNull @DefaultValue("http") Kind kind,
        @Valid @NotNull Provider provider,
        @NotNull Duration pollEvery,
        @NotNull Duration lease,
        @Min(1) int atOnce) {

    /// How the service reaches a payment provider.
    public enum Kind {
        /// A payment provider with an HTTP API.
        HTTP,
        /// No payment provider is used.
        NONE
    }

    /// Whether a payment provider is configured.
    public boolean isOffered() {
        return kind == Kind.HTTP && !provider.key().isBlank();
    }

    /// The provider's URL and key.
    ///
    /// @param url Base URL of the payment provider. It may be empty if there is no provider.
    /// @param key Bearer key for the payment provider. Empty: online payments are not offered.
    public record Provider(@Nullable URI url, @NotNull String key) {

        @Override
        public String toString() {
            return "Provider[url=" + url + "]";
        }
    }

    /// Leases at most `limit` due steps to the caller for the duration `lease`.
    @FunctionalInterface
    public interface Lease<P> {

        List<P> take(Instant now, Duration lease, int limit);
    }

    /// Creates the runner that polls for due payment steps, and runs new ones right after their commit.
    ///
    /// @param step runs one step, outside any transaction
    /// @param subject returns the id of the order, booking or pickup that is paid for
    public <P> LeasedSteps<P> steps(
            Lease<P> due, Consumer<P> step, Function<P, ?> subject, Clock clock, Activity activity) {
        return new LeasedSteps<P>(
                        "payment-steps",
                        new LeasedSteps.Pace(atOnce, pollEvery, lease),
                        limit -> due.take(clock.instant(), lease, limit),
                        step,
                        subject)
                .idling(activity.untilChangeOr("select min(step_due_at) from payment"));
    }
}
