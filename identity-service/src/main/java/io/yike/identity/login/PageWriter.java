package io.yike.identity.login;

import io.yike.facts.CityFacts;
import io.yike.identity.branding.Branding;
import io.yike.identity.branding.Brandings;
import io.yike.identity.contact.Languages;
import io.yike.identity.contact.MessageChannels;
import io.yike.identity.help.HelpPhone;
import io.yike.identity.legal.LegalDocuments;
import io.yike.identity.wechat.MiniProgram;
import jakarta.servlet.http.Cookie;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.security.web.csrf.CsrfToken;
import org.springframework.stereotype.Component;
import org.springframework.util.StringUtils;
import org.springframework.web.util.HtmlUtils;
import org.springframework.web.util.WebUtils;

/// Renders the [LoginTemplates], in one of the city's languages and with its branding.
///
/// `{{name}}` is a value, and the section between `{{#name}}` and `{{/name}}` is rendered only if that value is set.
/// The
/// first line of a template is the title. `{{here}}` is the page's own URL, ready for another parameter, and
/// `{{destination}}` is the query that says where the login leads. Language and font size come from the cookies that
/// `pages/www/shared/i18n.js` also writes.
@Component
final class PageWriter {

    private static final Pattern PART = Pattern.compile("(?s)\\{\\{#(\\w+)}}(.*?)\\{\\{/\\1}}");
    private static final Pattern VALUE = Pattern.compile("\\{\\{(\\w+)}}");

    private static final String LANGUAGE_COOKIE = "YIKE_LANG";
    private static final String FONT_SIZE_COOKIE = "YIKE_SIZE";
    private static final Set<String> LARGE_FONT_SIZES = Set.of("elder", "eldest");

    private final LoginTemplates templates;
    private final CityFacts city;
    private final Languages languages;
    private final MessageChannels channels;
    private final HelpPhone helpPhone;
    private final Brandings brandings;
    private final LegalDocuments legalDocuments;
    private final MiniProgram miniProgram;

    /// The front page of `yike up`, which links to the inbox with the codes; empty in a real city.
    private final String demoUrl;

    PageWriter(
            LoginTemplates templates,
            CityFacts city,
            Languages languages,
            MessageChannels channels,
            HelpPhone helpPhone,
            Brandings brandings,
            LegalDocuments legalDocuments,
            MiniProgram miniProgram,
            @Value("${YIKE_PAGES_DEMO_URL:}") String demoUrl) {
        this.demoUrl = demoUrl;
        this.templates = templates;
        this.city = city;
        this.languages = languages;
        this.channels = channels;
        this.helpPhone = helpPhone;
        this.brandings = brandings;
        this.legalDocuments = legalDocuments;
        this.miniProgram = miniProgram;
    }

    void write(
            HttpServletRequest request,
            HttpServletResponse response,
            HttpStatus status,
            String page,
            Map<String, String> values)
            throws IOException {
        Map<String, String> templateValues = new HashMap<>(values);
        if (request.getAttribute(CsrfToken.class.getName()) instanceof CsrfToken token) {
            templateValues.put("csrf", token.getToken());
        }
        templateValues.put("destination", LoginRedirect.query(request));
        Cookie size = WebUtils.getCookie(request, FONT_SIZE_COOKIE);
        if (size != null && LARGE_FONT_SIZES.contains(size.getValue())) {
            templateValues.put("size", size.getValue());
        }
        String language = language(request, response);
        templateValues.put("languageTag", tagOf(language));
        addCity(templateValues);
        if (MiniProgramLogin.needsScripts(miniProgram, request)) {
            templateValues.put("miniProgram", "");
        }
        addBranding(templateValues, language);
        String template = templates.translate(page, language).replace("<!--languages-->", languageLinks(language));
        response.setStatus(status.value());
        response.setContentType("text/html;charset=UTF-8");
        response.setHeader(HttpHeaders.CACHE_CONTROL, "no-store");
        response.setHeader(HttpHeaders.CONTENT_LANGUAGE, language);
        response.getWriter().write(render(template, templateValues));
    }

    private String languageLinks(String current) {
        return languages.offered().stream()
                .filter(code -> !code.equals(current))
                .map(code -> {
                    Locale locale = Locale.of(code);
                    return "<a class=\"button plain\" href=\"{{here}}lang=%s&amp;{{destination}}\" lang=\"%s\">%s</a>"
                            .formatted(code, tagOf(code), StringUtils.capitalize(locale.getDisplayLanguage(locale)));
                })
                .collect(Collectors.joining("\n"));
    }

    private static String tagOf(String language) {
        return language.equals("zh") ? "zh-CN" : language;
    }

    /// The gateway serves the logo, and the style sheet with the city's colour.
    private void addBranding(Map<String, String> values, String language) {
        Branding branding = brandings.current().branding();
        String name = Objects.requireNonNullElse(branding.name(), city.nameIn(language));
        values.put(name.isEmpty() ? "noCity" : "city", name);
        values.put("mark", "/login/mark.svg");
        if (branding.colour() != null) {
            values.put("coloured", "");
            values.put("mark", "/icon.svg");
        }
        brandings.logoId().ifPresent(_ -> values.put("mark", "/logo.png"));
        Optional.ofNullable(branding.legalName()).ifPresent(text -> values.put("legalName", text));
        Optional.ofNullable(branding.policeFilingNumber())
                .ifPresent(number -> values.put("policeFilingNumber", number));
        brandings.policeFilingUrl(branding).ifPresent(url -> values.put("policeFilingUrl", url));
        Optional.ofNullable(branding.filingNumber()).ifPresent(number -> {
            Optional<String> url = brandings.filingUrl(branding);
            values.put("filingNumber", number);
            values.put(url.isPresent() ? "filingUrl" : "noFilingUrl", url.orElse(""));
        });
        legalDocuments.currentVersion().ifPresent(version -> values.put("legalVersion", version.toString()));
        legalDocuments.furtherDocuments().forEach(document -> values.put(document, ""));
    }

    private void addCity(Map<String, String> values) {
        values.put(channels.hasAny() ? "codes" : "noCodes", "");
        values.put(channels.hasSms() ? "anyContact" : "emailOnly", "");
        values.put("minutes", Long.toString(channels.codeMinutes()));
        if (!demoUrl.isBlank()) {
            values.put("demoUrl", demoUrl);
        }
        helpPhone.find().ifPresent(phone -> {
            values.put("helpPhone", phone);
            values.put("helpPhoneShown", city.phoneNumbers().forDisplay(phone));
        });
    }

    /// Serves a static file of the pages, such as the style sheet.
    void writeFile(HttpServletResponse response, String name, String type) throws IOException {
        response.setContentType(type);
        response.setHeader(HttpHeaders.CACHE_CONTROL, "max-age=3600");
        response.getOutputStream().write(LoginTemplates.read(name).getBytes(StandardCharsets.UTF_8));
    }

    /// Returns the page's language: the one that the user chose, else the browser's preference, else English, else
    /// the city's default. Only the city's languages count.
    String language(HttpServletRequest request) {
        Cookie cookie = WebUtils.getCookie(request, LANGUAGE_COOKIE);
        boolean hasPreference = request.getHeader(HttpHeaders.ACCEPT_LANGUAGE) != null;
        Stream<String> chosenLanguages = Stream.concat(
                Stream.ofNullable(request.getParameter("lang")),
                Stream.ofNullable(cookie).map(Cookie::getValue));
        Stream<String> preferredLanguages = hasPreference
                ? Stream.concat(
                        Collections.list(request.getLocales()).stream().map(Locale::getLanguage), Stream.of("en"))
                : Stream.empty();
        List<String> offered = languages.offered();
        return Stream.concat(chosenLanguages, preferredLanguages)
                .filter(offered::contains)
                .findFirst()
                .orElse(offered.getFirst());
    }

    private String language(HttpServletRequest request, HttpServletResponse response) {
        String language = language(request);
        if (request.getParameter("lang") != null) {
            Cookie cookie = new Cookie(LANGUAGE_COOKIE, language);
            cookie.setPath("/");
            cookie.setAttribute("SameSite", "Lax");
            cookie.setMaxAge(Math.toIntExact(Duration.ofDays(365).toSeconds()));
            response.addCookie(cookie);
        }
        return language;
    }

    private static String render(String page, Map<String, String> values) {
        String withSections = withParts(page, values);
        return VALUE.matcher(withSections)
                .replaceAll(value -> quoted(HtmlUtils.htmlEscape(values.getOrDefault(value.group(1), ""))));
    }

    private static String withParts(String text, Map<String, String> values) {
        return PART.matcher(text)
                .replaceAll(part -> values.containsKey(part.group(1))
                        ? quoted(withParts(Objects.requireNonNull(part.group(2)), values))
                        : "");
    }

    private static String quoted(@Nullable String text) {
        return Matcher.quoteReplacement(Objects.requireNonNull(text));
    }
}
