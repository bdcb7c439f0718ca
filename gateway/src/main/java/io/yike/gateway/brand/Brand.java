package io.yike.gateway.brand;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The city's branding with its logo.
///
/// @param texts the uploaded texts by language and key
public record Brand(Details details, @Nullable Logo logo, Map<String, Map<String, String>> texts) {

    public static final Brand NONE = new Brand(
            new Details(null, null, null, null, null, null, null, null, null, null, null, null, null, null),
            null,
            Map.of());

    /// The response of `GET /v1/branding`.
    @JsonIgnoreProperties(ignoreUnknown = true)
    public record Details(
            @Nullable Integer version,
            @Nullable String name,
            @Nullable String colour,
            @Nullable List<Welcome> welcome,
            @Nullable String legalName,
            @Nullable String contact,
            @Nullable String filingNumber,
            @Nullable String filingUrl,
            @Nullable String policeFilingNumber,
            @Nullable String policeFilingUrl,
            @Nullable String logoId,
            @Nullable Integer legalVersion,
            @Nullable Integer languagesVersion,
            @Nullable List<String> furtherLegalDocuments) {}

    /// The welcome text in one language.
    @JsonIgnoreProperties(ignoreUnknown = true)
    public record Welcome(String language, String text) {}

    /// The response of `GET /v1/branding/logo`: two PNG images in Base64.
    @JsonIgnoreProperties(ignoreUnknown = true)
    public record Logo(String mark, String appIcon) {}
}
