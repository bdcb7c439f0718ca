package io.yike.identity.login;

import io.yike.identity.secret.SecretHashes;
import io.yike.identity.user.LoginAttempts;
import io.yike.identity.user.LoginAttempts.Admission;
import io.yike.identity.user.Users;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.springframework.security.authentication.AuthenticationProvider;
import org.springframework.security.authentication.BadCredentialsException;
import org.springframework.security.authentication.UsernamePasswordAuthenticationToken;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.authority.FactorGrantedAuthority;
import org.springframework.security.core.userdetails.User;
import org.springframework.security.web.authentication.WebAuthenticationDetails;

/// Checks a name (or phone number, or mail address) and password. Wrong name, wrong password, disabled user and
/// too many attempts look the same, in words and in time: a name that nobody has costs a hash too. That a login
/// is locked is told to whoever knows its password, and to nobody else.
final class PasswordLogin implements AuthenticationProvider {

    private static final String REFUSAL = "The name or password is wrong, or there were too many attempts";

    private final Users users;
    private final LoginAttempts attempts;
    private final SecretHashes hashes;
    private final Clock clock;
    private final String hashOfNobody;

    PasswordLogin(Users users, LoginAttempts attempts, SecretHashes hashes, Clock clock) {
        this.users = users;
        this.attempts = attempts;
        this.hashes = hashes;
        this.clock = clock;
        this.hashOfNobody = hashes.ofNobody();
    }

    @Override
    public Authentication authenticate(Authentication presented) {
        String username = presented.getName();
        String address = presented.getDetails() instanceof WebAuthenticationDetails details
                ? details.getRemoteAddress()
                : "unknown";
        List<Users.Credentials> known = users.listLogins(username);
        String account = known.isEmpty() ? username : known.getFirst().id().toString();
        Admission admission = attempts.admit(account, address);
        if (admission instanceof Admission.Closed) {
            throw new BadCredentialsException(REFUSAL);
        }
        String password = String.valueOf(presented.getCredentials());
        Optional<Users.Credentials> right = known.stream()
                .filter(login -> hashes.matches(password, login.passwordHash()))
                .findFirst();
        boolean isNobodys = known.isEmpty() && hashes.matches(password, hashOfNobody);
        if (isNobodys || right.isEmpty() || right.get().disabled()) {
            throw new BadCredentialsException(REFUSAL);
        }
        if (admission instanceof Admission.Locked(Instant until)) {
            attempts.succeededWhileLocked(account, address);
            throw new LockedUntil(until);
        }
        attempts.succeeded(account, address);
        // Tokens name the user by id: a name may be a person's own, and is nobody else's business.
        User principal = new User(right.get().id().toString(), "", List.of());
        // When and how: the `auth_time` of ID tokens.
        FactorGrantedAuthority factor = FactorGrantedAuthority.withAuthority(FactorGrantedAuthority.PASSWORD_AUTHORITY)
                .issuedAt(clock.instant())
                .build();
        return UsernamePasswordAuthenticationToken.authenticated(principal, null, List.of(factor));
    }

    @Override
    public boolean supports(Class<?> authentication) {
        return UsernamePasswordAuthenticationToken.class.isAssignableFrom(authentication);
    }
}
