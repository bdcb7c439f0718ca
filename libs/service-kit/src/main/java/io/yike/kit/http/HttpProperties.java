package io.yike.kit.http;

import java.util.Map;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.util.unit.DataSize;

/// Size limits of requests.
///
/// @param bodyLimit Maximum size of a request body on routes without a limit of their own.
/// @param bodyLimits Maximum size of a request body by path pattern. The pattern is written in square
///     brackets.
@ConfigurationProperties("yike.http")
record HttpProperties(
        @DefaultValue("64KB") DataSize bodyLimit,
        @DefaultValue Map<String, DataSize> bodyLimits) {

    HttpProperties {
        bodyLimits = Map.copyOf(bodyLimits);
    }
}
