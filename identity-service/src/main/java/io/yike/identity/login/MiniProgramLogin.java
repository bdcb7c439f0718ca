package io.yike.identity.login;

import io.yike.facts.PhoneNumbers;
import io.yike.identity.contact.Contact;
import io.yike.identity.resident.LogInWithCode;
import io.yike.identity.resident.LogInWithCode.CodeLogin;
import io.yike.identity.resident.LogInWithCode.CodeLoginRefusal;
import io.yike.identity.wechat.MiniProgram;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.web.filter.OncePerRequestFilter;

/// Logs a resident in with the phone number that WeChat has verified in the mini program.
///
/// Only the browser that posts WeChat's code with its own CSRF token is logged in. The mini program's native pages
/// never call this service, so they cannot complete a login that another person has started.
final class MiniProgramLogin extends OncePerRequestFilter {

    private final MiniProgram miniProgram;
    private final PhoneNumbers phones;
    private final LogInWithCode logInWithCode;
    private final CodeSessions sessions;
    private final PageWriter pages;

    MiniProgramLogin(
            MiniProgram miniProgram,
            PhoneNumbers phones,
            LogInWithCode logInWithCode,
            CodeSessions sessions,
            PageWriter pages) {
        this.miniProgram = miniProgram;
        this.phones = phones;
        this.logInWithCode = logInWithCode;
        this.sessions = sessions;
        this.pages = pages;
    }

    /// Whether a login page gets the mini program's scripts, which tell its web view from WeChat's ordinary browser.
    static boolean needsScripts(MiniProgram miniProgram, HttpServletRequest request) {
        String browser = request.getHeader(HttpHeaders.USER_AGENT);
        return miniProgram.isAvailable() && browser != null && browser.contains("MicroMessenger");
    }

    @Override
    protected void doFilterInternal(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws ServletException, IOException {
        switch (request.getMethod() + " " + request.getRequestURI()) {
            case "POST /login/wechat" -> logIn(request, response);
            case "GET /login/wechat" ->
                LoginPages.redirect(response, HttpStatus.SEE_OTHER, "/login?" + LoginRedirect.query(request));
            default -> chain.doFilter(request, response);
        }
    }

    private void logIn(HttpServletRequest request, HttpServletResponse response) throws IOException, ServletException {
        CodeLogin login = miniProgram
                .findPhoneNumber(Objects.requireNonNullElse(request.getParameter("phoneCode"), ""))
                .flatMap(number -> Contact.parse(number, phones))
                .map(contact -> logInWithCode.logInVerified(contact, null, LoginPages.legalVersion(request)))
                .orElse(CodeLoginRefusal.CODE_WRONG);
        switch (login) {
            case LogInWithCode.Admitted(UUID userId) -> sessions.start(request, response, userId);
            case CodeLoginRefusal refusal ->
                pages.write(request, response, HttpStatus.OK, "login", Map.of("here", "/login?", errorOf(refusal), ""));
        }
    }

    private static String errorOf(CodeLoginRefusal refusal) {
        return switch (refusal) {
            case CODE_WRONG, CODE_ENDED -> "phoneNotVerified";
            case PASSWORD_REQUIRED -> "passwordRequired";
            case USER_DISABLED -> "userDisabled";
        };
    }
}
