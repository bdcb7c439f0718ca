package io.yike.identity;

import jakarta.validation.Valid;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotBlank;
import jakarta.validation.constraints.NotEmpty;
import jakarta.validation.constraints.NotNull;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import org.hibernate.validator.constraints.time.DurationMin;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.validation.annotation.Validated;

/// What can be set, `yike.identity.*`, with its defaults.
///
/// @param issuer the `iss` of tokens: the gateway's public URL
/// @param publicUrl where browsers reach the gateway; invitation links start with it
/// @param audience the `aud` of access tokens
/// @param accessTokenLife how long a token says what it says, whatever changes meanwhile
/// @param refreshTokenLife of a user's login through a client that keeps a secret; each use gives a new one
/// @param authorizationCodeLife between the login page and the token request
/// @param signingKeyLife a key signs this long, then the next
/// @param signingKeyNotice a new key is published this long before it signs, so that every verifier has it
/// @param keepsDisabledUsers how long it is known who a disabled user was
/// @param invitationLife how long an invitation link works
/// @param keepsApplications how long an application is kept after its last change
/// @param helpPhone the help phone until an operator sets one
/// @param smtp the mail server for verification codes
/// @param login limits on attempts to log in
/// @param codes that people are sent
/// @param operatorSecret of the client `operator`; empty: the client is left as it is
/// @param serviceSecret of the clients that the services are; empty: they are left as they are
/// @param pages the client by which the platform's own pages log people in
@Validated
@ConfigurationProperties("yike.identity")
public record IdentityProperties(
        @NotNull URI issuer,
        @NotNull URI publicUrl,
        @NotBlank @DefaultValue("yike") String audience,

        @NotNull @DurationMin(seconds = 10) @DefaultValue("15m")
        Duration accessTokenLife,

        @NotNull @DurationMin(seconds = 60) @DefaultValue("30d")
        Duration refreshTokenLife,

        @NotNull @DurationMin(seconds = 10) @DefaultValue("5m")
        Duration authorizationCodeLife,

        @NotNull @DurationMin(hours = 1) @DefaultValue("90d")
        Duration signingKeyLife,

        @NotNull @DurationMin(minutes = 1) @DefaultValue("1h")
        Duration signingKeyNotice,

        @NotNull @DurationMin(hours = 1) @DefaultValue("90d")
        Duration keepsDisabledUsers,

        @NotNull @DurationMin(minutes = 1) @DefaultValue("7d")
        Duration invitationLife,

        @NotNull @DurationMin(days = 1) @DefaultValue("90d") Duration keepsApplications,

        @NotNull @DefaultValue("") String helpPhone,
        @Valid @NotNull @DefaultValue Smtp smtp,
        @NotNull @DefaultValue Login login,
        @NotNull @DefaultValue Codes codes,
        @NotNull @DefaultValue("") String operatorSecret,
        @NotNull @DefaultValue("") String serviceSecret,
        @Valid @NotNull @DefaultValue Pages pages) {

    /// Whether browsers use TLS, even if the requests arrive here over plain HTTP.
    public boolean isBehindTls() {
        return "https".equals(issuer.getScheme());
    }

    /// The mail server.
    ///
    /// @param host empty: email is not sent by SMTP
    /// @param port default: 587 for `starttls`, 465 for `tls`, 25 for `none`
    /// @param user empty: no authentication
    /// @param from the sender's address, optionally with a name; default: `user`
    /// @param security `starttls` (the default), `tls` or `none`
    /// @param timeout for connecting, and for each read and write
    public record Smtp(
            @NotNull @DefaultValue("") String host,
            @Min(1) @Max(65535) @Nullable Integer port,
            @NotNull @DefaultValue("") String user,
            @NotNull @DefaultValue("") String password,
            @NotNull @DefaultValue("") String from,
            @NotNull @DefaultValue("") String security,

            @NotNull @DurationMin(millis = 100) @DefaultValue("5s")
            Duration timeout) {

        @Override
        public String toString() {
            return "Smtp[" + host + "]";
        }
    }

    /// The client `pages`.
    ///
    /// @param secret empty: the client is left as it is
    /// @param redirectUris where people come back to when they have logged in
    public record Pages(
            @NotNull @DefaultValue("") String secret,

            @NotEmpty @DefaultValue("http://127.0.0.1:8080/session/return")
            List<String> redirectUris) {

        /// A public URL may end with a slash, which the default would double.
        public Pages {
            redirectUris = redirectUris.stream()
                    .map(uri -> uri.replace("//session/return", "/session/return"))
                    .toList();
        }

        /// The first page of each site that people come back to.
        public List<String> postLogoutRedirectUris() {
            return redirectUris.stream()
                    .map(uri -> URI.create(uri).resolve("/").toString())
                    .distinct()
                    .toList();
        }
    }

    /// Limits on wrong passwords.
    ///
    /// @param attemptsPerUser wrong passwords for one name within the window before further ones are not looked at
    /// @param attemptsPerAddress the same for one remote address, whatever the names
    /// @param window counted from the first wrong one
    public record Login(
            @Min(1) @DefaultValue("5") int attemptsPerUser,
            @Min(1) @DefaultValue("50") int attemptsPerAddress,

            @NotNull @DurationMin(seconds = 1) @DefaultValue("15m")
            Duration window) {}

    /// Codes that prove whose a phone or mailbox is.
    ///
    /// @param senderUrl the HTTP sender; it serves phones, and email unless SMTP is configured
    /// @param senderKey what the sender knows us by
    /// @param life of a code
    /// @param perContactAndDay how many codes one contact gets
    /// @param perAddressAndHour how many codes may be asked for from one remote address
    public record Codes(
            @NotNull @DefaultValue("") String senderUrl,
            @NotNull @DefaultValue("") String senderKey,

            @NotNull @DurationMin(seconds = 30) @DefaultValue("10m")
            Duration life,

            @Min(1) @DefaultValue("10") int perContactAndDay,
            @Min(1) @DefaultValue("30") int perAddressAndHour) {}
}
