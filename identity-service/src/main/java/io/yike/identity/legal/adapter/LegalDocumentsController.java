package io.yike.identity.legal.adapter;

import io.yike.contracts.identity.api.LegalDocumentsApi;
import io.yike.contracts.identity.model.LegalAcceptanceJson;
import io.yike.contracts.identity.model.LegalDocumentsEditJson;
import io.yike.contracts.identity.model.LegalDocumentsJson;
import io.yike.contracts.identity.model.LegalTextJson;
import io.yike.identity.legal.LegalDocuments;
import io.yike.identity.legal.LegalDocuments.Published;
import io.yike.identity.legal.LegalDocuments.Text;
import io.yike.identity.organisation.Authorities;
import io.yike.identity.user.Users;
import io.yike.identity.user.domain.User;
import io.yike.identity.wire.Versions;
import io.yike.kit.http.EntityTag;
import io.yike.kit.http.OmittedFields;
import io.yike.kit.problem.Problem;
import io.yike.kit.problem.ProblemException;
import io.yike.kit.security.CurrentCaller;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.RestController;

@RestController
class LegalDocumentsController implements LegalDocumentsApi {

    private final Authorities authorities;
    private final CurrentCaller callers;
    private final LegalDocuments documents;
    private final Users users;

    LegalDocumentsController(Authorities authorities, CurrentCaller callers, LegalDocuments documents, Users users) {
        this.authorities = authorities;
        this.callers = callers;
        this.documents = documents;
        this.users = users;
    }

    @Override
    public ResponseEntity<LegalDocumentsJson> getLegalDocuments(@Nullable Integer version) {
        Optional<Published> found = version == null ? documents.current() : documents.find(version);
        return respond(found.orElseThrow(() -> new ProblemException(Problem.notFound())));
    }

    @Override
    public ResponseEntity<LegalDocumentsJson> publishLegalDocuments(String ifMatch, LegalDocumentsEditJson edit) {
        authorities.requireOperator();
        Optional<Published> current = documents.current();
        current.ifPresent(published -> keepOmitted(edit.getTexts(), published.texts()));
        List<Text> texts = read(edit);
        if (current.isPresent() && current.get().texts().equals(texts)) {
            return respond(withTopics(current.get(), edit));
        }
        int latest = current.map(Published::version).orElse(0);
        Versions.requireMatch(ifMatch, latest);
        documents.publish(latest + 1, texts, callers.get().subject());
        Published added = documents
                .find(latest + 1)
                .filter(published -> published.texts().equals(texts))
                .orElseThrow(Versions::stale);
        return respond(withTopics(added, edit));
    }

    /// Copies the optional documents that a text omits from the current text in its language.
    private static void keepOmitted(List<LegalTextJson> sent, List<Text> current) {
        for (int i = 0; i < sent.size(); i++) {
            LegalTextJson text = sent.get(i);
            String path = "texts/" + i + "/";
            current.stream()
                    .filter(before -> before.language().equals(text.getLanguage()))
                    .forEach(before -> {
                        if (OmittedFields.omits(path + "imprint")) {
                            text.setImprint(before.imprint());
                        }
                        if (OmittedFields.omits(path + "withdrawal")) {
                            text.setWithdrawal(before.withdrawal());
                        }
                        if (OmittedFields.omits(path + "accessibility")) {
                            text.setAccessibility(before.accessibility());
                        }
                    });
        }
    }

    private Published withTopics(Published published, LegalDocumentsEditJson edit) {
        List<String> topics = edit.getPrivacyTopics();
        if (topics == null || topics.isEmpty()) {
            return published;
        }
        documents.setPrivacyTopics(published.version(), topics);
        return new Published(published.version(), published.at(), published.texts(), topics);
    }

    private static @Nullable String optional(@Nullable String text) {
        return text == null || text.isBlank() ? null : text.strip();
    }

    private static List<Text> read(LegalDocumentsEditJson edit) {
        List<Text> texts = edit.getTexts().stream()
                .map(each -> new Text(
                        each.getLanguage(),
                        each.getTerms().strip(),
                        each.getPrivacy().strip(),
                        optional(each.getImprint()),
                        optional(each.getWithdrawal()),
                        optional(each.getAccessibility())))
                .toList();
        if (texts.stream().map(Text::language).distinct().count() < texts.size()) {
            throw new ProblemException(Problem.malformed("texts", "duplicate", "Each language may occur once"));
        }
        if (texts.stream()
                .anyMatch(text -> text.terms().isEmpty() || text.privacy().isEmpty())) {
            throw new ProblemException(Problem.malformed("texts", "required", "A document must not be blank"));
        }
        return texts;
    }

    private static ResponseEntity<LegalDocumentsJson> respond(Published published) {
        return ResponseEntity.ok()
                .eTag(EntityTag.of(published.version()))
                .body(new LegalDocumentsJson(
                                published.version(),
                                published.at().atOffset(ZoneOffset.UTC),
                                published.texts().stream()
                                        .map(text -> new LegalTextJson(text.language(), text.terms(), text.privacy())
                                                .imprint(text.imprint())
                                                .withdrawal(text.withdrawal())
                                                .accessibility(text.accessibility()))
                                        .toList())
                        .privacyTopics(published.privacyTopics()));
    }

    @Override
    public ResponseEntity<Void> acceptLegalDocuments(LegalAcceptanceJson acceptance) {
        User user = users.findBySubject(callers.get().subject())
                .filter(found -> !found.disabled())
                .orElseThrow(() -> new ProblemException(Problem.forbidden()));
        if (!documents.isPublished(acceptance.getVersion())) {
            throw new ProblemException(
                    Problem.unprocessable("legal_version_unknown", "This version of the terms was never published"));
        }
        documents.accept(user.id(), acceptance.getVersion());
        return ResponseEntity.noContent().build();
    }
}
