package io.yike.booking.keeping.adapter;

import io.yike.booking.BookingSettings;
import io.yike.booking.keeping.Facilities;
import io.yike.booking.keeping.KeepFacility;
import io.yike.booking.keeping.KeepResource;
import io.yike.booking.keeping.KeepResource.Creation;
import io.yike.booking.keeping.LockOwners;
import io.yike.booking.keeping.Resources;
import io.yike.booking.keeping.domain.Facility;
import io.yike.booking.keeping.domain.Pricing;
import io.yike.booking.keeping.domain.Resource;
import io.yike.booking.keeping.domain.Resource.Profile;
import io.yike.booking.wire.Refusals;
import io.yike.contracts.booking.api.FacilitiesApi;
import io.yike.contracts.booking.model.FacilityJson;
import io.yike.contracts.booking.model.FacilityPageJson;
import io.yike.contracts.booking.model.MemberEditJson;
import io.yike.contracts.booking.model.MemberJson;
import io.yike.contracts.booking.model.NewFacilityJson;
import io.yike.contracts.booking.model.NewResourceJson;
import io.yike.contracts.booking.model.ResourceEditJson;
import io.yike.contracts.booking.model.ResourceJson;
import io.yike.contracts.booking.model.ResourceListJson;
import io.yike.kit.http.EntityTag;
import io.yike.kit.idempotency.Idempotency;
import io.yike.kit.page.Cursor;
import io.yike.kit.page.Page;
import io.yike.kit.security.Caller;
import io.yike.kit.security.CurrentCaller;
import io.yike.kit.security.Role;
import java.net.URI;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.RestController;

@RestController
class FacilitiesController implements FacilitiesApi {

    private final Facilities facilities;
    private final Resources resources;
    private final KeepFacility keepFacility;
    private final KeepResource keepResource;
    private final LockOwners lockOwners;
    private final BookingSettings settings;
    private final Idempotency idempotency;
    private final CurrentCaller currentCaller;

    FacilitiesController(
            Facilities facilities,
            Resources resources,
            KeepFacility keepFacility,
            KeepResource keepResource,
            LockOwners lockOwners,
            BookingSettings settings,
            Idempotency idempotency,
            CurrentCaller currentCaller) {
        this.facilities = facilities;
        this.resources = resources;
        this.keepFacility = keepFacility;
        this.keepResource = keepResource;
        this.lockOwners = lockOwners;
        this.settings = settings;
        this.idempotency = idempotency;
        this.currentCaller = currentCaller;
    }

    @Override
    public ResponseEntity<FacilityJson> createFacility(String idempotencyKey, NewFacilityJson wanted) {
        currentCaller.get().require(Role.OPERATOR);
        KeepFacility.Profile profile = KeepingWire.profile(wanted);
        return idempotency.once("createFacility", idempotencyKey, wanted, FacilityJson.class, () -> {
            var facility = keepFacility.create(profile);
            return ResponseEntity.created(URI.create("/v1/facilities/" + facility.id()))
                    .eTag(EntityTag.of(facility.version()))
                    .body(KeepingWire.facility(facility));
        });
    }

    @Override
    public ResponseEntity<FacilityPageJson> listFacilities(@Nullable String cursor, Integer limit) {
        var page = Page.of(
                limit,
                most -> facilities.list(Page.after(cursor), most),
                facility -> new Cursor(facility.createdAt(), facility.id()));
        return ResponseEntity.ok(new FacilityPageJson(page.map(KeepingWire::facility)).nextCursor(page.nextCursor()));
    }

    @Override
    public ResponseEntity<FacilityJson> getFacility(UUID facilityId) {
        return answer(facility(facilityId));
    }

    @Override
    public ResponseEntity<FacilityJson> editFacility(String ifMatch, UUID facilityId, NewFacilityJson edit) {
        var former = kept(facilityId);
        KeepFacility.Profile profile = KeepingWire.profile(edit);
        if (!EntityTag.matches(ifMatch, former.version())) {
            throw Refusals.stale();
        }
        return answer(keepFacility.edit(former, profile).orElseThrow(Refusals::stale));
    }

    @Override
    public ResponseEntity<MemberJson> setMember(UUID facilityId, UUID residentId, MemberEditJson edit) {
        kept(facilityId);
        keepFacility.setGroups(facilityId, residentId, Set.copyOf(edit.getGroups()));
        return ResponseEntity.ok(
                new MemberJson(residentId, edit.getGroups().stream().distinct().toList()));
    }

    @Override
    public ResponseEntity<ResourceJson> createResource(String idempotencyKey, UUID facilityId, NewResourceJson wanted) {
        var facility = kept(facilityId);
        var profile = priced(KeepingWire.profile(wanted));
        return idempotency.once(
                "createResource", idempotencyKey, List.of(facilityId, wanted), ResourceJson.class, () -> {
                    var resource = created(withLock(
                            profile.lockId(),
                            () -> keepResource.create(
                                    facility, KeepingWire.kind(wanted.getKind()), wanted.getParentId(), profile)));
                    return ResponseEntity.created(URI.create("/v1/resources/" + resource.id()))
                            .eTag(EntityTag.of(resource.version()))
                            .body(KeepingWire.resource(resource));
                });
    }

    /// All prices of a city are in one currency, so that they add up.
    private Profile priced(Profile profile) {
        Pricing pricing = profile.pricing();
        if (pricing != null && !pricing.deposit().currency().equals(settings.currency())) {
            throw Refusals.rule("pricing_invalid", "Prices must be in " + settings.currency(), "pricing");
        }
        return profile;
    }

    private static Resource created(Creation creation) {
        return switch (creation) {
            case Creation.Created(var resource) -> resource;
            case Creation.Denied(var why) ->
                throw switch (why) {
                    case PARENT_UNKNOWN ->
                        Refusals.rule("parent_unknown", "The parent room does not exist in this facility", "parentId");
                    case PARENT_NOT_A_ROOM ->
                        Refusals.rule("parent_not_a_room", "Only rooms can have parts", "parentId");
                    case PARENT_HAS_BOOKINGS ->
                        Refusals.conflict("parent_has_bookings", "The room has upcoming bookings", "parentId");
                };
        };
    }

    @Override
    public ResponseEntity<ResourceListJson> listResources(UUID facilityId) {
        facility(facilityId);
        return ResponseEntity.ok(new ResourceListJson(
                resources.list(facilityId).stream().map(KeepingWire::resource).toList()));
    }

    @Override
    public ResponseEntity<ResourceJson> getResource(UUID resourceId) {
        return answer(resources.find(resourceId).orElseThrow(Refusals::notFound));
    }

    @Override
    public ResponseEntity<ResourceJson> editResource(String ifMatch, UUID resourceId, ResourceEditJson edit) {
        Caller caller = currentCaller.get();
        caller.require(Role.KEEPER, Role.OPERATOR);
        var former = resources.find(resourceId).orElseThrow(Refusals::notFound);
        Refusals.requireKeeper(caller, former.facilityId());
        var profile = priced(KeepingWire.profile(edit, former.profile().description()));
        if (!EntityTag.matches(ifMatch, former.version())) {
            throw Refusals.stale();
        }
        boolean retired = Boolean.TRUE.equals(edit.getRetired());
        Resource edited = withLock(
                profile.lockId(),
                () -> keepResource.edit(former, profile, retired).orElseThrow(Refusals::stale));
        return answer(edited);
    }

    private <T> T withLock(@Nullable String lockId, Supplier<T> save) {
        Caller caller = currentCaller.get();
        return lockOwners
                .saveIfAllowed(lockId, owner -> Refusals.manages(caller, owner), save)
                .orElseThrow(Refusals::lockTaken);
    }

    private Facility facility(UUID facilityId) {
        return facilities.find(facilityId).orElseThrow(Refusals::notFound);
    }

    private Facility kept(UUID facilityId) {
        Caller caller = currentCaller.get();
        caller.require(Role.KEEPER, Role.OPERATOR);
        Refusals.requireKeeper(caller, facilityId);
        return facility(facilityId);
    }

    private static ResponseEntity<FacilityJson> answer(Facility facility) {
        return ResponseEntity.ok().eTag(EntityTag.of(facility.version())).body(KeepingWire.facility(facility));
    }

    private static ResponseEntity<ResourceJson> answer(Resource resource) {
        return ResponseEntity.ok().eTag(EntityTag.of(resource.version())).body(KeepingWire.resource(resource));
    }
}
