package io.yike.identity.branding;

import io.yike.facts.CityFacts;
import io.yike.identity.IdentityProperties;
import io.yike.identity.contact.Letterheads;
import io.yike.kit.id.Ids;
import io.yike.kit.jdbc.Row;
import io.yike.messages.Letterhead;
import java.time.Clock;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import tools.jackson.databind.json.JsonMapper;

/// Stores the branding as a log of its versions, and the logo.
@Component
public class Brandings implements Letterheads {

    /// The register of the Ministry of Industry and Information Technology, to which an ICP number must link.
    private static final String ICP_REGISTER = "https://beian.miit.gov.cn/";

    /// The register of the Ministry of Public Security. The digits of a filing number follow.
    private static final String POLICE_REGISTER = "https://beian.mps.gov.cn/#/query/webSearch?code=";

    /// A saved state of the branding.
    ///
    /// @param version 0 before the first change
    public record Saved(int version, Branding branding) {}

    private final JdbcClient jdbc;
    private final CityFacts city;
    private final String publicUrl;
    private final Ids ids;
    private final Clock clock;

    Brandings(JdbcClient jdbc, CityFacts city, IdentityProperties properties, Ids ids, Clock clock) {
        this.jdbc = jdbc;
        this.city = city;
        this.publicUrl = properties.publicUrl().toString().replaceAll("/+$", "");
        this.ids = ids;
        this.clock = clock;
    }

    public Saved current() {
        return jdbc.sql("SELECT * FROM branding ORDER BY version DESC LIMIT 1")
                .query(Row.to(row -> new Saved(
                        Math.toIntExact(row.number("version")),
                        new Branding(
                                row.findText("name").orElse(null),
                                row.findText("colour").orElse(null),
                                List.of(JsonMapper.shared().readValue(row.text("welcome"), Branding.Welcome[].class)),
                                row.findText("legal_name").orElse(null),
                                row.findText("contact").orElse(null),
                                row.findText("filing_number").orElse(null),
                                row.findText("police_filing_number").orElse(null)))))
                .optional()
                .orElse(new Saved(0, Branding.NONE));
    }

    /// Adds a version, unless a concurrent request has added it.
    public void add(int version, Branding branding, String by) {
        jdbc.sql("""
                INSERT INTO branding
                    (version, name, colour, welcome, legal_name, contact, filing_number, police_filing_number,
                     changed_by, changed_at)
                VALUES (:version, :name, :colour, CAST(:welcome AS jsonb), :legalName, :contact, :filing, :policeFiling,
                    :by, :now)
                ON CONFLICT DO NOTHING
                """)
                .param("version", version)
                .param("name", branding.name())
                .param("colour", branding.colour())
                .param("welcome", JsonMapper.shared().writeValueAsString(branding.welcome()))
                .param("legalName", branding.legalName())
                .param("contact", branding.contact())
                .param("filing", branding.filingNumber())
                .param("policeFiling", branding.policeFilingNumber())
                .param("by", by)
                .param("now", Row.utc(clock.instant()))
                .update();
    }

    /// Returns the URL to which the filing number must link.
    public Optional<String> filingUrl(Branding branding) {
        return branding.filingNumber() != null && city.country().equals("CN")
                ? Optional.of(ICP_REGISTER)
                : Optional.empty();
    }

    public Optional<String> policeFilingUrl(Branding branding) {
        return Optional.ofNullable(branding.policeFilingNumber())
                .map(number -> POLICE_REGISTER + number.replaceFirst("(?s)\\D*(\\d+).*", "$1"));
    }

    public Optional<UUID> logoId() {
        return jdbc.sql("SELECT id FROM brand_logo").query(UUID.class).optional();
    }

    public Optional<Logo> logo() {
        return jdbc.sql("SELECT mark, app_icon FROM brand_logo")
                .query(Row.to(row -> Logo.of(row.bytes("mark"), row.bytes("app_icon"))))
                .optional();
    }

    public void setLogo(Logo logo, String by) {
        jdbc.sql("""
                INSERT INTO brand_logo (id, mark, app_icon, changed_by, changed_at)
                VALUES (:id, decode(:mark, 'base64'), decode(:appIcon, 'base64'), :by, :now)
                ON CONFLICT (only_row) DO UPDATE SET id = excluded.id, mark = excluded.mark,
                    app_icon = excluded.app_icon, changed_by = excluded.changed_by, changed_at = excluded.changed_at
                """)
                .param("id", ids.next())
                .param("mark", logo.mark())
                .param("appIcon", logo.appIcon())
                .param("by", by)
                .param("now", Row.utc(clock.instant()))
                .update();
    }

    public void removeLogo() {
        jdbc.sql("DELETE FROM brand_logo").update();
    }

    @Override
    public Letterhead letterhead() {
        Branding branding = current().branding();
        String footer = Stream.of(branding.legalName(), branding.contact(), branding.filingNumber())
                .filter(Objects::nonNull)
                .collect(Collectors.joining(" · "));
        return new Letterhead(
                branding.name(),
                branding.colour(),
                logoId().map(_ -> publicUrl + "/logo.png").orElse(null),
                footer.isEmpty() ? null : footer,
                branding.legalName());
    }
}
