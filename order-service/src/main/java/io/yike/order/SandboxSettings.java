package io.yike.order;

import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import java.time.Duration;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.validation.annotation.Validated;

/// Which platforms may place test orders. An operator can allow further ones.
///
/// @param platforms Ids of test platforms, whose orders are all test orders. `any` lets every platform
///     place test orders beside its real ones. Empty: only those that an operator allows in the console.
/// @param every Delay between two steps of a test order.
@Validated
@ConfigurationProperties("yike.sandbox")
public record SandboxSettings(
        @DefaultValue Set<@Pattern(regexp = "any|[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}") String> platforms,
        @DefaultValue("3s") @NotNull Duration every) {

    private static final String ANY = "any";

    public SandboxSettings {
        platforms = Set.copyOf(platforms);
    }

    /// Whether all orders of the platform are test orders.
    public boolean isTestPlatform(@Nullable UUID platformId) {
        return platformId != null && platforms.contains(platformId.toString());
    }

    /// Whether the platform may place test orders.
    public boolean mayTest(@Nullable UUID platformId) {
        return platformId != null && (platforms.contains(ANY) || isTestPlatform(platformId));
    }
}
