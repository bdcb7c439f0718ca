package io.yike.identity.login;

import io.yike.identity.user.Users;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.time.Duration;
import java.util.UUID;
import org.springframework.security.core.Authentication;
import org.springframework.security.web.authentication.SavedRequestAwareAuthenticationSuccessHandler;

/// After a login, extends the session to the lifetime of a refresh token; an anonymous session lasts half an hour. Then
/// redirects to the destination in the URL, or else to the request that Spring Security saved.
final class LoginSuccessHandler extends SavedRequestAwareAuthenticationSuccessHandler {

    private final Duration sessionLifetime;
    private final Users users;
    private final PageWriter pages;

    LoginSuccessHandler(Duration sessionLifetime, Users users, PageWriter pages) {
        this.users = users;
        this.pages = pages;
        this.sessionLifetime = sessionLifetime;
    }

    @Override
    public void onAuthenticationSuccess(
            HttpServletRequest request, HttpServletResponse response, Authentication authentication)
            throws ServletException, IOException {
        request.getSession().setMaxInactiveInterval(Math.toIntExact(sessionLifetime.toSeconds()));
        users.setLanguage(UUID.fromString(authentication.getName()), pages.language(request));
        String destination = LoginRedirect.query(request);
        if (destination.isEmpty()) {
            super.onAuthenticationSuccess(request, response, authentication);
        } else {
            getRedirectStrategy().sendRedirect(request, response, LoginRedirect.destinationUrl(destination));
        }
    }
}
