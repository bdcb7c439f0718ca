package io.yike.identity.login;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.security.core.AuthenticationException;
import org.springframework.security.web.authentication.AuthenticationFailureHandler;

/// Sends whoever did not get in back to the login page, which says the same to all of them; but whoever knows the right
/// password of a locked login is told when it opens.
final class LoginFailures implements AuthenticationFailureHandler {

    /// In the session: the name that was typed. It need not be typed again.
    static final String TRIED = "tried";

    private static final int LONGEST_NAME = 254;

    private final PageWriter pages;
    private final Clock clock;

    LoginFailures(PageWriter pages, Clock clock) {
        this.pages = pages;
        this.clock = clock;
    }

    @Override
    public void onAuthenticationFailure(
            HttpServletRequest request, HttpServletResponse response, AuthenticationException failure)
            throws IOException {
        String name =
                Objects.requireNonNullElse(request.getParameter("username"), "").replaceAll("\\p{Cntrl}", "");
        String tried = name.length() > LONGEST_NAME ? "" : name;
        if (!(failure instanceof LockedUntil locked)) {
            request.getSession().setAttribute(TRIED, tried);
            response.sendRedirect(LoginRedirect.by("/login?error", request));
            return;
        }
        Duration left = Duration.between(clock.instant(), locked.until());
        response.setHeader(HttpHeaders.RETRY_AFTER, String.valueOf(Math.max(1, left.toSeconds())));
        pages.write(
                request,
                response,
                HttpStatus.TOO_MANY_REQUESTS,
                "login",
                Map.of("here", "/login?", "username", tried, "locked", String.valueOf(left.toMinutes() + 1)));
    }
}
