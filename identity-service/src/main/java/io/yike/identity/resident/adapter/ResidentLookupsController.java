package io.yike.identity.resident.adapter;

import io.yike.contracts.identity.api.ResidentLookupsApi;
import io.yike.contracts.identity.model.ResidentLookupJson;
import io.yike.contracts.identity.model.ResidentLookupPageJson;
import io.yike.contracts.identity.model.ResidentProfileJson;
import io.yike.identity.contact.Contacts;
import io.yike.identity.resident.ChangeContact;
import io.yike.identity.resident.DeskVerifications;
import io.yike.identity.resident.ResidentLookups;
import io.yike.kit.page.Cursor;
import io.yike.kit.page.Page;
import io.yike.kit.security.Caller;
import io.yike.kit.security.CurrentCaller;
import io.yike.kit.security.Role;
import io.yike.kit.wire.WireValues;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.RestController;

@RestController
class ResidentLookupsController implements ResidentLookupsApi {

    private final CurrentCaller callers;
    private final ResidentLookups lookups;
    private final Contacts contacts;
    private final ChangeContact changeContact;
    private final DeskVerifications deskVerifications;

    ResidentLookupsController(
            CurrentCaller callers,
            ResidentLookups lookups,
            Contacts contacts,
            ChangeContact changeContact,
            DeskVerifications deskVerifications) {
        this.callers = callers;
        this.lookups = lookups;
        this.contacts = contacts;
        this.changeContact = changeContact;
        this.deskVerifications = deskVerifications;
    }

    @Override
    public ResponseEntity<ResidentProfileJson> getResidentProfile(UUID residentId) {
        Caller caller = callers.get();
        caller.require(Role.OPERATOR);
        lookups.add(residentId, caller.subject(), ResidentLookups.Kind.RECORD);
        ResidentProfileJson profile = new ResidentProfileJson(
                residentId,
                contacts.listOf(residentId).stream()
                        .map(stored -> stored.contact().masked())
                        .toList());
        changeContact
                .findLogin(residentId)
                .ifPresent(user -> profile.userId(user.id()).displayName(user.displayName()));
        deskVerifications
                .find(residentId)
                .ifPresent(found -> profile.deskVerifiedAt(WireValues.time(found.verifiedAt())));
        return ResponseEntity.ok(profile);
    }

    @Override
    public ResponseEntity<ResidentLookupPageJson> listResidentLookups(
            @Nullable UUID residentId, @Nullable String cursor, Integer limit) {
        callers.get().require(Role.OPERATOR);
        var page = Page.of(
                limit,
                pageSize -> lookups.list(residentId, Page.after(cursor), pageSize),
                lookup -> new Cursor(lookup.readAt(), lookup.id()));
        return ResponseEntity.ok(new ResidentLookupPageJson(page.map(lookup -> new ResidentLookupJson(
                        lookup.residentId(), lookup.reader(), lookup.kind(), WireValues.time(lookup.readAt()))))
                .nextCursor(page.nextCursor()));
    }
}
