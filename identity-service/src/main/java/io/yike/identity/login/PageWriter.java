package io.yike.identity.login;

import io.yike.facts.CityFacts;
import io.yike.identity.contact.Languages;
import io.yike.identity.contact.MessageChannels;
import io.yike.identity.help.HelpPhone;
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
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.core.io.ClassPathResource;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.security.web.csrf.CsrfToken;
import org.springframework.web.util.HtmlUtils;
import org.springframework.web.util.WebUtils;

/// Writes the pages in `resources/login`, in one of the city's languages.
///
/// A text stands in them in each language, `[[登录|Log in|Entrar]]`.
/// `{{name}}` is a value, and what stands between
/// `{{#name}}` and `{{/name}}` is there only if the value is. The first line of a page is its title. `{{here}}`
/// is its own address up to its last parameter, and `{{way}}` says where the login leads. Language and size of type
/// are those that were chosen in any page of this host: `pages/www/shared/words.js` writes the same cookies.
final class PageWriter {

    private static final Pattern TEXT = Pattern.compile("\\[\\[([^|\\]]*)\\|([^|\\]]*)\\|([^|\\]]*)]]");
    private static final Pattern PART = Pattern.compile("(?s)\\{\\{#(\\w+)}}(.*?)\\{\\{/\\1}}");
    private static final Pattern VALUE = Pattern.compile("\\{\\{(\\w+)}}");

    private static final String LANGUAGE = "YIKE_LANG";
    private static final String SIZE = "YIKE_SIZE";
    private static final Set<String> LARGE = Set.of("elder", "eldest");

    private final String frame;
    private final Map<String, String> pages = new HashMap<>();

    private final CityFacts city;
    private final List<String> languages;
    private final MessageChannels channels;
    private final HelpPhone helpPhone;

    PageWriter(CityFacts city, MessageChannels channels, HelpPhone helpPhone) throws IOException {
        this.city = city;
        this.languages = Languages.of(city);
        this.channels = channels;
        this.helpPhone = helpPhone;
        this.frame = read("frame.html");
        for (String page : new String[] {"login", "contact", "code", "logout", "invitation"}) {
            pages.put(page, read(page + ".html"));
        }
    }

    void write(
            HttpServletRequest request,
            HttpServletResponse response,
            HttpStatus status,
            String page,
            Map<String, String> values)
            throws IOException {
        Map<String, String> all = new HashMap<>(values);
        if (request.getAttribute(CsrfToken.class.getName()) instanceof CsrfToken token) {
            all.put("csrf", token.getToken());
        }
        all.put("way", LoginRedirect.query(request));
        Cookie size = WebUtils.getCookie(request, SIZE);
        if (size != null && LARGE.contains(size.getValue())) {
            all.put("size", size.getValue());
        }
        String language = language(request, response);
        languages.stream().filter(other -> !other.equals(language)).forEach(other -> all.put("offer_" + other, ""));
        addCity(all);
        String[] titleAndBody = Objects.requireNonNull(pages.get(page), page).split("\n", 2);
        String whole = frame.replace("<!--title-->", titleAndBody[0]).replace("<!--page-->", titleAndBody[1]);
        response.setStatus(status.value());
        response.setContentType("text/html;charset=UTF-8");
        response.setHeader(HttpHeaders.CACHE_CONTROL, "no-store");
        response.setHeader(HttpHeaders.CONTENT_LANGUAGE, language);
        response.getWriter().write(filled(whole, language, all));
    }

    private void addCity(Map<String, String> values) {
        values.put(city.name().isEmpty() ? "noCity" : "city", city.name());
        values.put(channels.hasAny() ? "codes" : "noCodes", "");
        values.put(channels.hasSms() ? "anyContact" : "emailOnly", "");
        values.put("minutes", Long.toString(channels.codeMinutes()));
        helpPhone.find().ifPresent(phone -> {
            values.put("helpPhone", phone);
            values.put("helpPhoneShown", city.phoneNumbers().forDisplay(phone));
        });
    }

    /// What pages need beside themselves.
    void writeFile(HttpServletResponse response, String name, String type) throws IOException {
        response.setContentType(type);
        response.setHeader(HttpHeaders.CACHE_CONTROL, "max-age=3600");
        response.getOutputStream().write(read(name).getBytes(StandardCharsets.UTF_8));
    }

    /// The language chosen in a page, else the browser's preference, else English for a visitor from abroad.
    String language(HttpServletRequest request) {
        Cookie kept = WebUtils.getCookie(request, LANGUAGE);
        boolean hasPreference = request.getHeader(HttpHeaders.ACCEPT_LANGUAGE) != null;
        Stream<String> chosen = Stream.concat(
                Stream.ofNullable(request.getParameter("lang")),
                Stream.ofNullable(kept).map(Cookie::getValue));
        Stream<String> preferred = hasPreference
                ? Stream.concat(
                        Collections.list(request.getLocales()).stream().map(Locale::getLanguage), Stream.of("en"))
                : Stream.empty();
        return Stream.concat(chosen, preferred)
                .filter(languages::contains)
                .findFirst()
                .orElse(languages.getFirst());
    }

    private String language(HttpServletRequest request, HttpServletResponse response) {
        String language = language(request);
        if (request.getParameter("lang") != null) {
            Cookie kept = new Cookie(LANGUAGE, language);
            kept.setPath("/");
            kept.setAttribute("SameSite", "Lax");
            kept.setMaxAge(Math.toIntExact(Duration.ofDays(365).toSeconds()));
            response.addCookie(kept);
        }
        return language;
    }

    static String filled(String page, String language, Map<String, String> values) {
        String said = TEXT.matcher(page).replaceAll("$" + (Languages.TRANSLATED.indexOf(language) + 1));
        String wanted = withParts(said, values);
        return VALUE.matcher(wanted)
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

    private static String read(String name) throws IOException {
        return new ClassPathResource("login/" + name).getContentAsString(StandardCharsets.UTF_8);
    }
}
