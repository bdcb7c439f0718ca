package io.yike.identity.help.adapter;

import io.yike.contracts.identity.api.HelpContactApi;
import io.yike.contracts.identity.model.HelpContactChangeJson;
import io.yike.contracts.identity.model.HelpContactChangePageJson;
import io.yike.contracts.identity.model.HelpContactEditJson;
import io.yike.contracts.identity.model.HelpContactJson;
import io.yike.facts.CityFacts;
import io.yike.identity.contact.Contact;
import io.yike.identity.help.HelpPhone;
import io.yike.identity.organisation.Authorities;
import io.yike.identity.wire.PhoneProblems;
import io.yike.kit.page.Cursor;
import io.yike.kit.page.Page;
import io.yike.kit.security.CurrentCaller;
import java.time.ZoneOffset;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.RestController;

@RestController
class HelpContactController implements HelpContactApi {

    /// Matches short numbers of public hotlines, such as 12345, which have no E.164 form.
    private static final Pattern SHORT_NUMBER = Pattern.compile("[0-9]{3,6}");

    private final Authorities authorities;
    private final CurrentCaller callers;
    private final HelpPhone helpPhone;
    private final CityFacts city;

    HelpContactController(Authorities authorities, CurrentCaller callers, HelpPhone helpPhone, CityFacts city) {
        this.authorities = authorities;
        this.callers = callers;
        this.helpPhone = helpPhone;
        this.city = city;
    }

    @Override
    public ResponseEntity<HelpContactJson> getHelpContact() {
        return ResponseEntity.ok(new HelpContactJson().phone(helpPhone.find().orElse(null)));
    }

    @Override
    public ResponseEntity<HelpContactJson> setHelpContact(HelpContactEditJson edit) {
        authorities.requireOperator();
        String typedPhone = Objects.requireNonNullElse(edit.getPhone(), "").strip();
        String phone = typedPhone.isEmpty() ? null : parse(typedPhone);
        helpPhone.set(phone, callers.get().subject());
        return ResponseEntity.ok(new HelpContactJson().phone(phone));
    }

    private String parse(String typedPhone) {
        if (SHORT_NUMBER.matcher(typedPhone).matches()) {
            return typedPhone;
        }
        return Contact.parsePhone(typedPhone, city.phoneNumbers()).orElseThrow(PhoneProblems::invalid);
    }

    @Override
    public ResponseEntity<HelpContactChangePageJson> listHelpContactChanges(@Nullable String cursor, Integer limit) {
        authorities.requireOperator();
        var page = Page.of(
                limit,
                pageSize -> helpPhone.listChanges(Page.after(cursor), pageSize),
                change -> new Cursor(change.at(), change.id()));
        return ResponseEntity.ok(new HelpContactChangePageJson()
                .items(page.map(change -> new HelpContactChangeJson(change.at().atOffset(ZoneOffset.UTC), change.by())
                        .changedByName(change.byName())
                        .oldPhone(change.oldPhone())
                        .newPhone(change.newPhone())))
                .nextCursor(page.nextCursor()));
    }
}
