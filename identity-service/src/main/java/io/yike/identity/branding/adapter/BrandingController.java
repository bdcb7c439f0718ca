package io.yike.identity.branding.adapter;

import io.yike.contracts.identity.api.BrandingApi;
import io.yike.contracts.identity.model.BrandLogoJson;
import io.yike.contracts.identity.model.BrandingEditJson;
import io.yike.contracts.identity.model.BrandingJson;
import io.yike.contracts.identity.model.OperatorUserJson;
import io.yike.contracts.identity.model.OperatorUsersJson;
import io.yike.contracts.identity.model.WelcomeTextJson;
import io.yike.identity.branding.Branding;
import io.yike.identity.branding.Brandings;
import io.yike.identity.branding.Logo;
import io.yike.identity.language.UploadedLanguages;
import io.yike.identity.legal.LegalDocuments;
import io.yike.identity.organisation.Authorities;
import io.yike.identity.user.Users;
import io.yike.identity.wire.Versions;
import io.yike.kit.http.EntityTag;
import io.yike.kit.problem.Problem;
import io.yike.kit.problem.ProblemException;
import io.yike.kit.security.CurrentCaller;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.RestController;

@RestController
class BrandingController implements BrandingApi {

    private final Authorities authorities;
    private final CurrentCaller callers;
    private final Brandings brandings;
    private final LegalDocuments legalDocuments;
    private final UploadedLanguages languages;
    private final Users users;

    BrandingController(
            Authorities authorities,
            CurrentCaller callers,
            Brandings brandings,
            LegalDocuments legalDocuments,
            UploadedLanguages languages,
            Users users) {
        this.authorities = authorities;
        this.callers = callers;
        this.brandings = brandings;
        this.legalDocuments = legalDocuments;
        this.languages = languages;
        this.users = users;
    }

    @Override
    public ResponseEntity<BrandingJson> getBranding() {
        return respond(brandings.current());
    }

    @Override
    public ResponseEntity<BrandingJson> setBranding(String ifMatch, BrandingEditJson edit) {
        authorities.requireOperator();
        Brandings.Saved saved = brandings.current();
        Branding wanted = read(edit, saved.branding());
        if (!saved.branding().equals(wanted)) {
            Versions.requireMatch(ifMatch, saved.version());
            brandings.add(saved.version() + 1, wanted, callers.get().subject());
            saved = brandings.current();
        }
        if (!saved.branding().equals(wanted)) {
            throw Versions.stale();
        }
        return respond(saved);
    }

    private static Branding read(BrandingEditJson edit, Branding before) {
        List<Branding.Welcome> welcome =
                Objects.requireNonNullElse(edit.getWelcome(), List.<WelcomeTextJson>of()).stream()
                        .map(each -> new Branding.Welcome(
                                each.getLanguage(), each.getText().strip()))
                        .filter(each -> !each.text().isEmpty())
                        .toList();
        if (welcome.stream().map(Branding.Welcome::language).distinct().count() < welcome.size()) {
            throw new ProblemException(Problem.malformed("welcome", "duplicate", "Each language may occur once"));
        }
        String colour = edit.getColour();
        return new Branding(
                text(edit.getName()),
                colour == null ? null : colour.toLowerCase(Locale.ROOT),
                welcome,
                text(edit.getLegalName()),
                text(edit.getContact()),
                text(edit.getFilingNumber()),
                edit.getPoliceFilingNumber() == null
                        ? before.policeFilingNumber()
                        : text(edit.getPoliceFilingNumber()));
    }

    private static @Nullable String text(@Nullable String typed) {
        return typed == null || typed.isBlank() ? null : typed.strip();
    }

    private ResponseEntity<BrandingJson> respond(Brandings.Saved saved) {
        Branding branding = saved.branding();
        List<WelcomeTextJson> welcome = branding.welcome().stream()
                .map(each -> new WelcomeTextJson(each.language(), each.text()))
                .toList();
        return ResponseEntity.ok()
                .eTag(EntityTag.of(saved.version()))
                .body(new BrandingJson(saved.version(), welcome)
                        .name(branding.name())
                        .colour(branding.colour())
                        .legalName(branding.legalName())
                        .contact(branding.contact())
                        .filingNumber(branding.filingNumber())
                        .filingUrl(brandings.filingUrl(branding).orElse(null))
                        .policeFilingNumber(branding.policeFilingNumber())
                        .policeFilingUrl(brandings.policeFilingUrl(branding).orElse(null))
                        .logoId(brandings.logoId().map(UUID::toString).orElse(null))
                        .languagesVersion(languages.current().findVersion().orElse(null))
                        .furtherLegalDocuments(Optional.of(legalDocuments.furtherDocuments())
                                .filter(names -> !names.isEmpty())
                                .orElse(null))
                        .legalVersion(legalDocuments.currentVersion().orElse(null)));
    }

    @Override
    public ResponseEntity<BrandLogoJson> getBrandLogo() {
        Logo logo = brandings.logo().orElseThrow(() -> new ProblemException(Problem.notFound()));
        return ResponseEntity.ok(new BrandLogoJson(logo.mark(), logo.appIcon()));
    }

    @Override
    public ResponseEntity<Void> setBrandLogo(BrandLogoJson images) {
        authorities.requireOperator();
        Logo logo = Logo.parse(images.getMark(), images.getAppIcon())
                .orElseThrow(() -> new ProblemException(Problem.unprocessable(
                        "logo_invalid", "The logo is not a square PNG image of the allowed size")));
        brandings.setLogo(logo, callers.get().subject());
        return ResponseEntity.noContent().build();
    }

    @Override
    public ResponseEntity<Void> removeBrandLogo() {
        authorities.requireOperator();
        brandings.removeLogo();
        return ResponseEntity.noContent().build();
    }

    @Override
    public ResponseEntity<OperatorUsersJson> listOperators() {
        authorities.requireOperator();
        return ResponseEntity.ok(new OperatorUsersJson(users.listOperators().stream()
                .map(operator -> new OperatorUserJson(operator.userId(), operator.name()))
                .toList()));
    }
}
