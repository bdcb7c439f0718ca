package io.yike.gateway.session;

import jakarta.validation.constraints.NotBlank;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import java.net.URI;
import java.time.Duration;
import java.time.ZoneId;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.validation.annotation.Validated;

/// How people log in to the pages, `yike.gateway.session.*`.
///
/// @param clientId the client that logs them in
/// @param clientSecret its secret; empty: nobody can log in
/// @param publicUrl where browsers reach us
/// @param issuerUrl where browsers reach the issuer; absent: as they reach us
/// @param tokenUri where the issuer gives tokens; absent: at identity-service
/// @param life of a session that nobody uses
/// @param renewBefore how long before its end a token is replaced
/// @param cardToken with which residents' pages pay, where the payment provider is a sandbox; empty: they pay at the
/// door
/// @param helpPhone for residents, unless an operator has saved one at identity-service; empty: none
/// @param zone overrides `yike.city.zone` at the gateway
@Validated
@ConfigurationProperties("yike.gateway.session")
public record SessionProperties(
        @NotBlank @DefaultValue("pages") String clientId,
        @NotNull @DefaultValue("") String clientSecret,
        @NotNull URI publicUrl,
        @Nullable URI issuerUrl,
        @Nullable URI tokenUri,
        @NotNull @DefaultValue("30d") Duration life,
        @NotNull @DefaultValue("60s") Duration renewBefore,
        @NotNull @DefaultValue("") String cardToken,

        @Pattern(regexp = "(\\+?[0-9]{3,15})?") @DefaultValue("")
        String helpPhone,

        @Nullable ZoneId zone) {

    /// An address on which the browser goes on.
    URI here(String path) {
        return append(publicUrl, path);
    }

    URI atIssuer(String path) {
        return append(issuerUrl == null ? publicUrl : issuerUrl, path);
    }

    boolean isSecure() {
        return "https".equals(publicUrl.getScheme());
    }

    private static URI append(URI base, String path) {
        return URI.create(base.toString().replaceAll("/+$", "") + path);
    }

    /// It has a secret.
    @Override
    public String toString() {
        return "SessionProperties[" + clientId + "]";
    }
}
