package io.yike.identity.login;

import jakarta.servlet.http.HttpServletRequest;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// The destination after a login. Each login page carries it in its URL, as the query that the client sent to
/// `/oauth2/authorize`. Each tab therefore returns to its own destination, however long it was open.
final class LoginRedirect {

    /// A parameter of the authorization request. With the value `code`, the login opens on the verification code.
    static final String METHOD = "login_method";

    /// Query parameters of the login pages themselves. They are not passed on to `/oauth2/authorize`.
    private static final Set<String> LOGIN_PAGE_PARAMETERS =
            Set.of("lang", "error", "logout", "again", "passwordSet", "codeId", "next", METHOD);

    private static final String NEXT = "next=";

    /// The allowed values of the `next` parameter: an invitation page, or the gateway's login URL for one of its
    /// web apps.
    private static final Pattern TARGET =
            Pattern.compile("/login/invitation\\?token=[\\w-]{1,100}|/session/start\\?to=/([a-z]+/(\\?welcome)?)?");

    private LoginRedirect() {}

    /// Returns the query that describes the destination, or "" if the user opened the login page directly.
    static String query(HttpServletRequest request) {
        String query = request.getQueryString();
        if (query == null || request.getParameter("client_id") == null) {
            String target = request.getParameter("next");
            return target != null && TARGET.matcher(target).matches() ? next(target) : "";
        }
        return Arrays.stream(query.split("&", -1))
                .filter(part -> !part.isEmpty() && !LOGIN_PAGE_PARAMETERS.contains(part.split("=", 2)[0]))
                .collect(Collectors.joining("&"));
    }

    /// Builds the query that sends the user to a page of this site after the login, instead of to an OAuth client.
    static String next(String target) {
        return NEXT + URLEncoder.encode(target, StandardCharsets.UTF_8);
    }

    static String destinationUrl(String query) {
        if (query.startsWith(NEXT)) {
            return URLDecoder.decode(query.substring(NEXT.length()), StandardCharsets.UTF_8);
        }
        return "/oauth2/authorize?" + query;
    }

    /// Appends the request's destination to the URL of another login page.
    ///
    /// @param page a URL that already has a query parameter
    static String withDestination(String page, HttpServletRequest request) {
        String query = query(request);
        return query.isEmpty() ? page : page + "&" + query;
    }
}
