package io.yike.identity.login;

import io.yike.identity.invitation.AcceptInvitation;
import io.yike.identity.invitation.Invitation;
import io.yike.identity.invitation.Invitations;
import io.yike.identity.organisation.domain.Role;
import io.yike.identity.user.Users;
import io.yike.identity.user.domain.User;
import io.yike.kit.problem.ProblemException;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.security.Principal;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.web.filter.OncePerRequestFilter;

/// The page behind an invitation link. Opening it changes nothing, because mail scanners open links too.
final class InvitationPage extends OncePerRequestFilter {

    private static final String PATH = "/login/invitation";

    /// The same pattern as `NewUser.username` in the API contract.
    private static final Pattern USERNAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._@+-]{2,63}");

    private final PageWriter pages;
    private final Invitations invitations;
    private final AcceptInvitation accept;
    private final Users users;

    InvitationPage(PageWriter pages, Invitations invitations, AcceptInvitation accept, Users users) {
        this.pages = pages;
        this.invitations = invitations;
        this.accept = accept;
        this.users = users;
    }

    @Override
    protected void doFilterInternal(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws ServletException, IOException {
        boolean isPost = request.getMethod().equals("POST");
        if (!request.getRequestURI().equals(PATH)
                || !(isPost || request.getMethod().equals("GET"))) {
            chain.doFilter(request, response);
            return;
        }
        Optional<Invitation> found = invitations.findByToken(parameter(request, "token"));
        if (found.isEmpty()) {
            pages.write(
                    request, response, HttpStatus.NOT_FOUND, "invitation", Map.of("here", PATH + "?", "closed", ""));
        } else if (!isPost) {
            show(request, response, found.get(), null);
        } else if (request.getParameter("asUser") != null) {
            acceptAsUser(request, response, found.get());
        } else {
            acceptAsNewUser(request, response, found.get());
        }
    }

    /// Returns the URL of the invitation page that the request was for, to show it again after the form's session
    /// has expired.
    static Optional<String> findInvitationUrl(HttpServletRequest request) {
        return Optional.of(parameter(request, "token"))
                .filter(token -> request.getRequestURI().equals(PATH) && token.matches("[\\w-]{1,100}"))
                .map(token -> PATH + "?token=" + token);
    }

    private void acceptAsUser(HttpServletRequest request, HttpServletResponse response, Invitation invitation)
            throws IOException {
        Optional<User> user = findLoggedInUser(request);
        if (user.isEmpty()) {
            show(request, response, invitation, null);
            return;
        }
        String error = errorSectionOf(accept.asUser(invitation.id(), user.get()));
        if (error == null) {
            LoginPages.redirect(response, HttpStatus.SEE_OTHER, landingUrl(invitation.role()));
        } else {
            show(request, response, invitation, error);
        }
    }

    private void acceptAsNewUser(HttpServletRequest request, HttpServletResponse response, Invitation invitation)
            throws IOException {
        String error = createUser(request, invitation);
        if (error == null) {
            // With 307, the browser posts the same form to `/login`, which logs the new user in with the
            // password.
            LoginPages.redirect(
                    response,
                    HttpStatus.TEMPORARY_REDIRECT,
                    "/login?" + LoginRedirect.next(landingUrl(invitation.role())));
        } else {
            show(request, response, invitation, error);
        }
    }

    /// Creates the user and accepts the invitation. Returns the name of the template's error section, or null on
    /// success.
    private @Nullable String createUser(HttpServletRequest request, Invitation invitation) {
        String name = LoginPages.name(request);
        String username = parameter(request, "username").strip();
        String password = parameter(request, "password");
        if (name == null) {
            return "nameMissing";
        }
        if (!USERNAME.matcher(username).matches()) {
            return "usernameInvalid";
        }
        if (!LoginPages.hasAllowedLength(password)) {
            return "passwordShort";
        }
        try {
            return errorSectionOf(accept.asNewUser(invitation.id(), username, password, name));
        } catch (ProblemException weak) {
            return "passwordWeak";
        }
    }

    private static @Nullable String errorSectionOf(AcceptInvitation.Acceptance acceptance) {
        return switch (acceptance) {
            case ACCEPTED -> null;
            case CLOSED -> "closed";
            case USERNAME_TAKEN -> "usernameTaken";
            case USER_NOT_ALLOWED -> "userNotAllowed";
        };
    }

    private void show(
            HttpServletRequest request, HttpServletResponse response, Invitation invitation, @Nullable String error)
            throws IOException {
        String address = PATH + "?token=" + invitations.token(invitation.id());
        Optional<User> user = findLoggedInUser(request);
        if (user.filter(currentUser -> currentUser.id().equals(invitation.acceptedBy()))
                .isPresent()) {
            LoginPages.redirect(response, HttpStatus.SEE_OTHER, landingUrl(invitation.role()));
            return;
        }
        Map<String, String> values = new HashMap<>(Map.of("here", address + "&"));
        if (invitation.state() != Invitation.State.OPEN || "closed".equals(error)) {
            values.put("closed", "");
            pages.write(request, response, HttpStatus.GONE, "invitation", values);
            return;
        }
        values.put("open", address);
        values.put("role_" + invitation.role().claim(), "");
        Optional.ofNullable(invitation.label()).ifPresent(label -> values.put("label", label));
        user.ifPresentOrElse(
                currentUser -> values.put(
                        "user", Objects.requireNonNullElse(currentUser.displayName(), currentUser.username())),
                () -> values.put("logIn", "/login?" + LoginRedirect.next(address)));
        if (error != null) {
            values.put(error, "");
            values.put("name", Objects.requireNonNullElse(LoginPages.name(request), ""));
            values.put("username", parameter(request, "username"));
        }
        pages.write(request, response, HttpStatus.OK, "invitation", values);
    }

    private Optional<User> findLoggedInUser(HttpServletRequest request) {
        return Optional.ofNullable(request.getUserPrincipal())
                .map(Principal::getName)
                .flatMap(users::findBySubject);
    }

    /// Returns the gateway URL that starts a new session, whose token has the new role, and opens the role's web
    /// app. With `?welcome`, the app first asks how to reach the person.
    private static String landingUrl(Role role) {
        return "/session/start?to="
                + switch (role) {
                    case OPERATOR -> "/city/";
                    case STORE -> "/store/?welcome";
                    case CHAIN -> "/store/";
                    case COURIER -> "/courier/?welcome";
                    case KEEPER -> "/keeper/?welcome";
                    case WORKER -> "/keeper/";
                    case CREW -> "/crew/";
                    case RESIDENT, AGENT -> "/resident/";
                    case PLATFORM -> "/developer/";
                    case FLEET -> "/fleet/";
                    case PLANT, DEVICE, SERVICE -> "/";
                };
    }

    private static String parameter(HttpServletRequest request, String name) {
        return Objects.requireNonNullElse(request.getParameter(name), "");
    }
}
