package io.yike.order.ordering.domain;

import io.yike.order.quoting.domain.Buyer;
import java.util.Locale;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// The party that caused an order event.
///
/// @param id null for the system, or if the individual is unknown
public record Actor(Kind kind, @Nullable String id) {

    public enum Kind {
        PLATFORM,
        RESIDENT,
        STORE,
        COURIER,
        OPERATOR,
        SYSTEM
    }

    public static final Actor SYSTEM = new Actor(Kind.SYSTEM, null);

    /// An operator whom another service does not name.
    static final Actor OPERATOR = new Actor(Kind.OPERATOR, null);

    /// The actor of an automatic decision that an operator would otherwise make.
    public static final Actor RULE = new Actor(Kind.OPERATOR, "rule");

    /// The role that events name as their actor.
    public String role() {
        return (equals(RULE) ? Kind.SYSTEM : kind).name().toLowerCase(Locale.ROOT);
    }

    public static Actor store(UUID id) {
        return new Actor(Kind.STORE, id.toString());
    }

    public static Actor courier(@Nullable UUID id) {
        return new Actor(Kind.COURIER, id == null ? null : id.toString());
    }

    public static Actor of(Buyer buyer) {
        Kind kind = switch (buyer.role()) {
            case PLATFORM -> Kind.PLATFORM;
            case RESIDENT -> Kind.RESIDENT;
            case STORE -> Kind.STORE;
        };
        return new Actor(kind, buyer.id().toString());
    }
}
