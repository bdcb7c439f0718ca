package io.yike.identity.resident.adapter;

import io.yike.contracts.identity.api.DeskVerificationsApi;
import io.yike.contracts.identity.model.DeskVerificationRequestJson;
import io.yike.facts.CityFacts;
import io.yike.identity.contact.Contact;
import io.yike.identity.contact.Contacts;
import io.yike.identity.resident.ChangeContact;
import io.yike.identity.resident.DeskVerifications;
import io.yike.kit.problem.Problem;
import io.yike.kit.problem.ProblemException;
import io.yike.kit.security.Caller;
import io.yike.kit.security.CurrentCaller;
import io.yike.kit.security.Role;
import java.util.UUID;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.RestController;

@RestController
class DeskVerificationsController implements DeskVerificationsApi {

    private final CurrentCaller callers;
    private final DeskVerifications verifications;
    private final ChangeContact changeContact;
    private final Contacts contacts;
    private final CityFacts city;

    DeskVerificationsController(
            CurrentCaller callers,
            DeskVerifications verifications,
            ChangeContact changeContact,
            Contacts contacts,
            CityFacts city) {
        this.callers = callers;
        this.verifications = verifications;
        this.changeContact = changeContact;
        this.contacts = contacts;
        this.city = city;
    }

    @Override
    public ResponseEntity<Void> verifyResidentAtDesk(UUID residentId, DeskVerificationRequestJson form) {
        String operator = operator();
        if (!changeContact.isKnown(residentId)) {
            throw new ProblemException(Problem.notFound());
        }
        String typed = form.getPhone();
        try {
            verifications.put(residentId, typed.isEmpty() ? null : ownPhone(typed, residentId), operator);
        } catch (DuplicateKeyException _) {
            throw taken();
        }
        return ResponseEntity.noContent().build();
    }

    @Override
    public ResponseEntity<Void> withdrawDeskVerification(UUID residentId) {
        verifications.withdraw(residentId, operator());
        return ResponseEntity.noContent().build();
    }

    /// Returns the number in E.164, unless another resident has verified it by SMS.
    private String ownPhone(String typed, UUID residentId) {
        String phone = Contact.parsePhone(typed, city.phoneNumbers())
                .orElseThrow(
                        () -> new ProblemException(Problem.malformed("phone", "malformed", "must be a phone number")));
        if (contacts.findVerified(new Contact(phone))
                .filter(contact -> !contact.residentId().equals(residentId))
                .isPresent()) {
            throw taken();
        }
        return phone;
    }

    private String operator() {
        Caller caller = callers.get();
        caller.require(Role.OPERATOR);
        return caller.subject();
    }

    private static ProblemException taken() {
        return new ProblemException(Problem.conflict("contact_taken", "The contact belongs to another resident"));
    }
}
