package io.yike.kit.security;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.Ticker;
import java.time.Duration;
import org.springframework.security.oauth2.core.OAuth2TokenValidator;
import org.springframework.security.oauth2.core.OAuth2TokenValidatorResult;
import org.springframework.security.oauth2.jwt.Jwt;
import org.springframework.security.oauth2.jwt.JwtDecoder;
import org.springframework.security.oauth2.jwt.JwtValidationException;

/// Verifies a token's signature once a minute instead of on every request. A point of sale uses the same
/// token for an hour, and verification is a tenth of the cost of its requests.
///
/// Only valid tokens are cached. Expiry is still checked on every request. A key that the issuer withdraws
/// is accepted for at most one more minute.
final class RememberedTokens implements JwtDecoder {

    private static final Duration FOR = Duration.ofMinutes(1);
    private static final int AT_MOST = 10_000;

    private final JwtDecoder checked;
    private final OAuth2TokenValidator<Jwt> validInTime;
    private final Cache<String, Jwt> good;

    /// @param checked performs the full validation
    /// @param validInTime the checks whose result can change while a token is cached
    RememberedTokens(JwtDecoder checked, OAuth2TokenValidator<Jwt> validInTime, Ticker ticker) {
        this.checked = checked;
        this.validInTime = validInTime;
        this.good = Caffeine.newBuilder()
                .expireAfterWrite(FOR)
                .maximumSize(AT_MOST)
                .ticker(ticker)
                .executor(Runnable::run)
                .build();
    }

    @Override
    public Jwt decode(String token) {
        Jwt known = good.getIfPresent(token);
        if (known == null) {
            Jwt found = checked.decode(token);
            good.put(token, found);
            return found;
        }
        OAuth2TokenValidatorResult now = validInTime.validate(known);
        if (now.hasErrors()) {
            good.invalidate(token);
            throw new JwtValidationException("The token is no longer valid", now.getErrors());
        }
        return known;
    }
}
