package io.yike.messages;

import java.time.Duration;
import org.springframework.boot.context.properties.bind.DefaultValue;

/// The city's self-use application at Yilianyun, the maker of cloud printers.
///
/// @param url URL of the Yilianyun API. Empty: `https://open-api.10ss.net/v2`.
/// @param clientId The application ID at Yilianyun. Empty: stores cannot connect cloud printers.
/// @param secret The application secret at Yilianyun.
/// @param timeout Timeout of one request to Yilianyun.
public record YilianyunSettings(
        @DefaultValue("") String url,
        @DefaultValue("") String clientId,
        @DefaultValue("") String secret,
        @DefaultValue("5s") Duration timeout) {

    public boolean isConfigured() {
        return !clientId.isBlank();
    }

    @Override
    public String toString() {
        return "Yilianyun[" + clientId + "]";
    }
}
