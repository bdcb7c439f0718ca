package io.yike.identity.branding;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// What an operator has saved about the city's appearance and about itself. Null means not set.
public record Branding(
        @Nullable String name,
        @Nullable String colour,
        List<Welcome> welcome,
        @Nullable String legalName,
        @Nullable String contact,
        @Nullable String filingNumber,
        @Nullable String policeFilingNumber) {

    static final Branding NONE = new Branding(null, null, List.of(), null, null, null, null);

    /// The welcome text in one language.
    public record Welcome(String language, String text) {}
}
