package io.yike.kit.testing;

import io.yike.kit.security.Role;
import io.yike.openapi.Contract;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import tools.jackson.databind.JsonNode;

/// One service's access rules from `contracts/access`.
public final class AccessTable {

    private final Map<String, Row> rows = new TreeMap<>();

    private AccessTable(JsonNode service) {
        service.properties().forEach(row -> rows.put(row.getKey(), Row.of(row.getValue())));
    }

    /// Loads the rules of a service, such as `order-service`.
    public static AccessTable of(String service) {
        return new AccessTable(Contract.resource("access.yaml").path(service));
    }

    /// Returns the rule of an operation.
    ///
    /// @throws AssertionError if there is none
    public Row get(String operationId) {
        return Optional.ofNullable(rows.get(operationId))
                .orElseThrow(
                        () -> new AssertionError(operationId + " has no row in contracts/access: add its access rule"));
    }

    /// One operation's access rule.
    ///
    /// @param own the actors that may call it on their own resources
    /// @param any the actors that may call it on any resource
    /// @param everybody whether any valid token is enough
    /// @param open whether no token is needed
    public record Row(Set<Actor> own, Set<Actor> any, boolean everybody, boolean open) {

        private static Row of(JsonNode row) {
            return new Row(actors(row.path("own")), actors(row.path("any")), row.has("everybody"), row.has("public"));
        }

        private static Set<Actor> actors(JsonNode permissions) {
            Set<Actor> actors = new TreeSet<>();
            permissions.propertyNames().forEach(name -> actors.add(Actor.of(name)));
            return actors;
        }

        /// Returns all permitted actors. A test must show a successful call for each.
        Set<Actor> actors() {
            Set<Actor> actors = new TreeSet<>(own);
            actors.addAll(any);
            if (everybody) {
                actors.add(Actor.EVERYBODY);
            }
            if (open) {
                actors.add(Actor.PUBLIC);
            }
            return actors;
        }

        boolean names(Role role) {
            return actors().contains(Actor.of(role));
        }
    }

    /// The subject of a permission: a role, or one of three special cases.
    enum Actor {
        PLATFORM,
        CHAIN,
        STORE,
        FLEET,
        COURIER,
        RESIDENT,
        KEEPER,
        WORKER,
        CREW,
        PLANT,
        AGENT,
        DEVICE,
        OPERATOR,
        SERVICE,
        /// The token's own user, with any roles.
        SELF,
        /// Any caller with a valid token.
        EVERYBODY,
        /// A caller without a token.
        PUBLIC;

        static Actor of(String name) {
            return valueOf(name.toUpperCase(Locale.ROOT));
        }

        static Actor of(Role role) {
            return valueOf(role.name());
        }
    }
}
