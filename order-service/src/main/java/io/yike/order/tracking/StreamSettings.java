package io.yike.order.tracking;

import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotNull;
import java.time.Duration;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.validation.annotation.Validated;

/// Settings of the event streams that track orders.
///
/// @param lookEvery Poll interval of the database for changes to the orders that this instance streams.
/// @param heartbeatEvery Heartbeat interval of an idle stream.
/// @param atOncePerCaller Maximum number of concurrent streams per caller and instance.
@Validated
@ConfigurationProperties("yike.streams")
record StreamSettings(
        @NotNull Duration lookEvery,
        @NotNull Duration heartbeatEvery,
        @Min(1) int atOncePerCaller) {}
