package io.yike.identity;

import io.yike.messages.SmtpSettings;
import jakarta.validation.Valid;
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

/// The service's settings, `yike.identity.*`.
///
/// @param issuer The `iss` claim of issued tokens: the gateway's public URL.
/// @param publicUrl URL at which browsers reach the gateway. Invitation links start with it.
/// @param audience The `aud` claim of issued access tokens.
/// @param accessTokenLife Lifetime of an access token. Its claims do not change during that time.
/// @param refreshTokenLife Lifetime of a user's refresh token at a confidential client. Each use issues a
///     new one.
/// @param authorizationCodeLife Lifetime of an authorization code, between login and the token request.
/// @param signingKeyLife How long a key signs tokens before it is rotated.
/// @param signingKeyNotice How long a new key is published before it signs, so that every verifier has it.
/// @param keepsDisabledUsers Retention period of a disabled user's personal data.
/// @param invitationLife Lifetime of an invitation link.
/// @param keepsApplications Retention period of an application after its last change.
/// @param helpPhone Help phone number for residents, unless an operator has saved one. Empty: none.
/// @param smtp The mail server for verification codes.
/// @param login Limits on failed logins.
/// @param codes Verification codes.
/// @param operatorSecret Secret of the bootstrap client `operator`. Empty: the client is left unchanged.
/// @param serviceSecret Secret of the services' own clients. Empty: they are left unchanged.
/// @param pages The client that logs users in to the web apps.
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
        @Valid @NotNull @DefaultValue SmtpSettings smtp,
        @NotNull @DefaultValue Login login,
        @NotNull @DefaultValue Codes codes,
        @NotNull @DefaultValue("") String operatorSecret,
        @NotNull @DefaultValue("") String serviceSecret,
        @Valid @NotNull @DefaultValue Pages pages) {

    /// Whether browsers use TLS, even if the requests arrive here over plain HTTP.
    public boolean isBehindTls() {
        return "https".equals(issuer.getScheme());
    }

    /// The client `pages`.
    ///
    /// @param secret Secret of the client `pages`, which logs users in to the web apps. Empty: the client
    ///     is left unchanged.
    /// @param redirectUris Redirect URIs of the client `pages`.
    public record Pages(
            @NotNull @DefaultValue("") String secret,

            @NotEmpty @DefaultValue("http://127.0.0.1:8080/session/return")
            List<String> redirectUris) {

        /// Removes the double slash that the default redirect URI has if the public URL ends with a slash.
        public Pages {
            redirectUris = redirectUris.stream()
                    .map(uri -> uri.replace("//session/return", "/session/return"))
                    .toList();
        }

        /// The root URL of each site in the redirect URIs. Users may be redirected there after a logout.
        public List<String> postLogoutRedirectUris() {
            return redirectUris.stream()
                    .map(uri -> URI.create(uri).resolve("/").toString())
                    .distinct()
                    .toList();
        }
    }

    /// Limits on failed logins.
    ///
    /// @param attemptsPerUser Failed logins for one user name within the window before it is locked out.
    /// @param attemptsPerAddress Failed logins from one IP address within the window before it is locked
    ///     out.
    /// @param window Period over which failed logins are counted, from the first failure.
    public record Login(
            @Min(1) @DefaultValue("5") int attemptsPerUser,
            @Min(1) @DefaultValue("50") int attemptsPerAddress,

            @NotNull @DurationMin(seconds = 1) @DefaultValue("15m")
            Duration window) {}

    /// Verification codes for phone numbers and email addresses.
    ///
    /// @param senderUrl URL of the HTTP service that sends verification codes: by SMS unless Alibaba Cloud
    ///     has a template for them, and by email unless SMTP is configured.
    /// @param senderKey Key for the HTTP service that sends verification codes.
    /// @param life Lifetime of a verification code.
    /// @param perPhoneAndMinute Maximum number of unused verification codes per phone number and minute.
    ///     Unset: 1 with Alibaba Cloud SMS, otherwise no limit.
    /// @param perPhoneAndHour Maximum number of unused verification codes per phone number and hour.
    ///     Unset: 5 with Alibaba Cloud SMS, otherwise no limit.
    /// @param perContactAndDay Maximum number of verification codes per phone number or email address and
    ///     day.
    /// @param perAddressAndHour Maximum number of verification codes requested from one IP address per
    ///     hour, and of unused ones from one platform or agent.
    /// @param smsPerClientAndDay Maximum number of verification codes by SMS per day that one IP address,
    ///     platform or agent requests. Unset: five times `per-address-and-hour`.
    public record Codes(
            @NotNull @DefaultValue("") String senderUrl,
            @NotNull @DefaultValue("") String senderKey,

            @NotNull @DurationMin(seconds = 30) @DefaultValue("10m")
            Duration life,

            @Min(1) @Nullable Integer perPhoneAndMinute,
            @Min(1) @Nullable Integer perPhoneAndHour,
            @Min(1) @DefaultValue("10") int perContactAndDay,
            @Min(1) @DefaultValue("30") int perAddressAndHour,
            @Min(1) @Nullable Integer smsPerClientAndDay) {}
}
