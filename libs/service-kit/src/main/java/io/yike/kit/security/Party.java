package io.yike.kit.security;

import java.util.Optional;

/// An entity that a caller acts for. In a token: `parties: ["store:0190…"]`.
public record Party(String kind, String id) {

    public Party {
        if (kind.isBlank() || id.isBlank() || kind.contains(":")) {
            throw new IllegalArgumentException("A party must have the form kind:id");
        }
    }

    /// Parses a claim. Returns empty for an invalid claim, which grants nothing.
    public static Optional<Party> find(String claim) {
        int colon = claim.indexOf(':');
        if (colon <= 0 || colon == claim.length() - 1) {
            return Optional.empty();
        }
        return Optional.of(new Party(claim.substring(0, colon), claim.substring(colon + 1)));
    }

    @Override
    public String toString() {
        return kind + ":" + id;
    }
}
