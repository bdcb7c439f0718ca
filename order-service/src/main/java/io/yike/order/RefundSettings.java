package io.yike.order;

import java.time.Duration;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/// The settings of refunds, `yike.refunds.*`.
///
/// @param within How long after an order's end its store can refund it. Operators and platforms have no limit.
@ConfigurationProperties("yike.refunds")
public record RefundSettings(@DefaultValue("30d") Duration within) {}
