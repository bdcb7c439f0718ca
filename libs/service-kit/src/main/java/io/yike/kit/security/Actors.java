package io.yike.kit.security;

import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.security.oauth2.server.resource.authentication.JwtAuthenticationToken;
import org.springframework.web.context.request.RequestContextHolder;
import org.springframework.web.context.request.ServletRequestAttributes;

/// Finds an event's actor: the role, never the person, whose action caused it.
///
/// The actor is an attribute of the envelope. A field in each event's schema would need an edit of every producer, and
/// could be forgotten.
public final class Actors {

    /// Passes the actor on in a call between services. It counts only with a service's token.
    public static final String HEADER = "X-Yike-Actor";

    /// The actor of a change that a deadline, a rule or a provider makes.
    private static final String SYSTEM = "system";

    private static final ScopedValue<Optional<String>> INHERITED = ScopedValue.newInstance();

    private Actors() {}

    /// Returns the scope for work that continues this actor's, such as the handler of an event.
    public static ScopedValue.Carrier inherit(@Nullable String actor) {
        return ScopedValue.where(INHERITED, Optional.ofNullable(actor));
    }

    /// Returns the inherited actor, the caller's role, or `system` without either; null if it is unknown.
    ///
    /// @param parties a text with the ids of the parties concerned, which decides between a caller's several roles
    public static @Nullable String current(String parties) {
        if (INHERITED.isBound()) {
            return INHERITED.get().orElse(null);
        }
        if (SecurityContextHolder.getContext().getAuthentication() instanceof JwtAuthenticationToken token) {
            Caller caller = Callers.of(token.getToken());
            return caller.has(Role.SERVICE)
                    ? passedOn()
                    : caller.findRoleTowards(parties).map(Role::claim).orElse(null);
        }
        return SYSTEM;
    }

    private static @Nullable String passedOn() {
        return RequestContextHolder.getRequestAttributes() instanceof ServletRequestAttributes attributes
                ? attributes.getRequest().getHeader(HEADER)
                : null;
    }
}
