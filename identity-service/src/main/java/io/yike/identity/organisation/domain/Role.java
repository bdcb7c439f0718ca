package io.yike.identity.organisation.domain;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/// A role of a client or user. Each service decides which permissions a role has there.
public enum Role {
    PLATFORM,
    CHAIN,
    STORE,
    FLEET,
    COURIER,
    RESIDENT,
    KEEPER,
    /// Makes the visits of one home service. The party is `resource:ID`.
    WORKER,
    CREW,
    PLANT,
    AGENT,
    DEVICE,
    OPERATOR,
    /// A Yike service. This role is meant to come from the configuration, but an operator can also grant it.
    SERVICE;

    /// The role's name in tokens and in the database.
    public String claim() {
        return name().toLowerCase(Locale.ROOT);
    }

    public static Role get(String claim) {
        return find(claim).orElseThrow(() -> new IllegalArgumentException("Unknown role: " + claim));
    }

    public static Optional<Role> find(String claim) {
        return Arrays.stream(values())
                .filter(role -> role.claim().equals(claim))
                .findAny();
    }
}
