package io.yike.kit.security;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/// A caller's role. In a token: `roles: ["platform"]`.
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
    /// Another Yike service.
    SERVICE;

    /// Returns the role's name in the `roles` claim.
    public String claim() {
        return name().toLowerCase(Locale.ROOT);
    }

    /// Parses a claim. Returns empty for a role unknown to this version, which grants nothing.
    public static Optional<Role> find(String claim) {
        return Arrays.stream(values())
                .filter(role -> role.claim().equals(claim))
                .findAny();
    }
}
