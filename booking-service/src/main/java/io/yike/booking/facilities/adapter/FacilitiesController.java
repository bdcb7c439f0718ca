package io.yike.booking.facilities.adapter;

import io.yike.booking.BookingSettings;
import io.yike.booking.facilities.Closures;
import io.yike.booking.facilities.Facilities;
import io.yike.booking.facilities.FacilityPayees;
import io.yike.booking.facilities.LockOwners;
import io.yike.booking.facilities.ManageFacilities;
import io.yike.booking.facilities.ManageResources;
import io.yike.booking.facilities.ManageResources.Creation;
import io.yike.booking.facilities.ManageResources.ResourceEdit;
import io.yike.booking.facilities.Resources;
import io.yike.booking.facilities.domain.Facility;
import io.yike.booking.facilities.domain.Pricing;
import io.yike.booking.facilities.domain.Resource;
import io.yike.booking.facilities.domain.Resource.Profile;
import io.yike.booking.facilities.wire.Guests;
import io.yike.booking.facilities.wire.ResourceWire;
import io.yike.booking.wire.Refusals;
import io.yike.contracts.booking.api.FacilitiesApi;
import io.yike.contracts.booking.model.FacilityJson;
import io.yike.contracts.booking.model.FacilityPageJson;
import io.yike.contracts.booking.model.LoanDefaultsJson;
import io.yike.contracts.booking.model.MemberEditJson;
import io.yike.contracts.booking.model.MemberJson;
import io.yike.contracts.booking.model.NewFacilityJson;
import io.yike.contracts.booking.model.NewResourceJson;
import io.yike.contracts.booking.model.ResourceEditJson;
import io.yike.contracts.booking.model.ResourceJson;
import io.yike.contracts.booking.model.ResourceListJson;
import io.yike.contracts.booking.model.ResourcePhotoJson;
import io.yike.kit.http.EntityTag;
import io.yike.kit.http.FixedFields;
import io.yike.kit.http.TakenAsSent;
import io.yike.kit.idempotency.Idempotency;
import io.yike.kit.page.Cursor;
import io.yike.kit.page.Page;
import io.yike.kit.problem.ProblemException;
import io.yike.kit.security.Caller;
import io.yike.kit.security.CurrentCaller;
import io.yike.kit.security.Role;
import io.yike.kit.wire.WireValues;
import java.net.URI;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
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
    private final FacilityPayees payees;
    private final ManageFacilities manageFacilities;
    private final ManageResources manageResources;
    private final LockOwners lockOwners;
    private final ResourcePhotos photos;
    private final BookingSettings settings;
    private final Idempotency idempotency;
    private final CurrentCaller currentCaller;
    private final ResourceWire resourceWire;

    FacilitiesController(
            FacilityPayees payees,
            Facilities facilities,
            Resources resources,
            ManageFacilities manageFacilities,
            ManageResources manageResources,
            LockOwners lockOwners,
            ResourcePhotos photos,
            BookingSettings settings,
            Idempotency idempotency,
            CurrentCaller currentCaller,
            ResourceWire resourceWire) {
        this.facilities = facilities;
        this.resources = resources;
        this.payees = payees;
        this.manageFacilities = manageFacilities;
        this.manageResources = manageResources;
        this.lockOwners = lockOwners;
        this.photos = photos;
        this.settings = settings;
        this.idempotency = idempotency;
        this.currentCaller = currentCaller;
        this.resourceWire = resourceWire;
    }

    @Override
    public ResponseEntity<FacilityJson> createFacility(String idempotencyKey, NewFacilityJson request) {
        currentCaller.get().require(Role.OPERATOR);
        ManageFacilities.Profile profile = FacilityWire.profile(request, null);
        // Releases 1 to 4 hashed the request without this list, which is ignored.
        request.getHours().setHolidays(null);
        return idempotency.once("createFacility", idempotencyKey, request, FacilityJson.class, () -> {
            var facility = manageFacilities.create(profile);
            return ResponseEntity.created(URI.create("/v1/facilities/" + facility.id()))
                    .eTag(EntityTag.of(facility.version()))
                    .body(FacilityWire.facility(facility));
        });
    }

    @Override
    public ResponseEntity<FacilityPageJson> listFacilities(
            @Nullable String cursor, Integer limit, @Nullable String has) {
        var page = Page.of(
                limit,
                fetchLimit -> facilities.list(has, Page.after(cursor), fetchLimit),
                facility -> new Cursor(facility.createdAt(), facility.id()));
        return ResponseEntity.ok(new FacilityPageJson(page.map(FacilityWire::facility)).nextCursor(page.nextCursor()));
    }

    @Override
    public ResponseEntity<FacilityJson> getFacility(UUID facilityId) {
        ResponseEntity<FacilityJson> response = withETag(facility(facilityId));
        payees.findOwnWays(facilityId)
                .ifPresent(ways -> Objects.requireNonNull(response.getBody())
                        .paidDirectly(true)
                        .checkoutWays(ways.stream().map(WireValues::wireValue).toList()));
        return response;
    }

    @Override
    @TakenAsSent("secondAddress")
    public ResponseEntity<FacilityJson> editFacility(String ifMatch, UUID facilityId, NewFacilityJson edit) {
        var previous = managedFacility(facilityId);
        ManageFacilities.Profile profile = FacilityWire.profile(edit, previous);
        if (!EntityTag.matches(ifMatch, previous.version())) {
            throw Refusals.stale();
        }
        LoanDefaultsJson loans = edit.getLoanDefaults();
        return withETag(withinAgreed(() -> loans != null && Boolean.TRUE.equals(loans.getForAllTools())
                        ? manageFacilities.editWithTools(previous, profile, agreed(edit.getCancelsAtMost()))
                        : manageFacilities.edit(previous, profile, agreed(edit.getCancelsAtMost())))
                .orElseThrow(Refusals::stale));
    }

    @Override
    public ResponseEntity<MemberJson> setMember(UUID facilityId, UUID residentId, MemberEditJson edit) {
        managedFacility(facilityId);
        return ResponseEntity.ok(withinAgreed(() -> {
                    manageFacilities.setGroups(
                            facilityId, residentId, Set.copyOf(edit.getGroups()), agreed(edit.getCancelsAtMost()));
                    return Optional.of(new MemberJson(
                            residentId, edit.getGroups().stream().distinct().toList()));
                })
                .orElseThrow(Refusals::stale));
    }

    @Override
    public ResponseEntity<ResourceJson> createResource(
            String idempotencyKey, UUID facilityId, NewResourceJson request) {
        var facility = managedFacility(facilityId);
        var profile = requireCityCurrency(FacilityWire.profile(request, facility));
        HomeServiceChecks.checkNew(FacilityWire.kind(request.getKind()), profile);
        // Earlier releases hashed the request without these lists.
        if (List.of().equals(request.getCategories())) {
            request.setCategories(null);
        }
        var pricing = request.getPricing();
        if (pricing != null && List.of().equals(pricing.getRates())) {
            pricing.setRates(null);
        }
        return idempotency.once(
                "createResource", idempotencyKey, List.of(facilityId, request), ResourceJson.class, () -> {
                    var resource = created(withLock(
                            profile.lockId(),
                            () -> manageResources.create(
                                    facility, FacilityWire.kind(request.getKind()), request.getParentId(), profile)));
                    return ResponseEntity.created(URI.create("/v1/resources/" + resource.id()))
                            .eTag(EntityTag.of(resource.version()))
                            .body(resourceWire.wire(resource));
                });
    }

    /// Rejects prices that are not in the city's currency, so that all amounts can be added up.
    private Profile requireCityCurrency(Profile profile) {
        Pricing pricing = profile.pricing();
        if (pricing != null && !pricing.deposit().currency().equals(settings.currency())) {
            throw Refusals.unprocessable("pricing_invalid", "Prices must be in " + settings.currency(), "pricing");
        }
        return profile;
    }

    private static Resource created(Creation creation) {
        return switch (creation) {
            case Creation.Created(var resource) -> resource;
            case Creation.Denied(var why) -> throw problem(why);
        };
    }

    private static ProblemException problem(ManageResources.ParentRefusal why) {
        return switch (why) {
            case PARENT_UNKNOWN ->
                Refusals.unprocessable("parent_unknown", "The parent room does not exist in this facility", "parentId");
            case PARENT_NOT_A_ROOM ->
                Refusals.unprocessable("parent_not_a_room", "Only rooms can have parts", "parentId");
            case PARENT_HAS_BOOKINGS ->
                Refusals.conflict("parent_has_bookings", "The room has upcoming bookings", "parentId");
        };
    }

    @Override
    public ResponseEntity<ResourceListJson> listResources(UUID facilityId) {
        facility(facilityId);
        return ResponseEntity.ok(new ResourceListJson(resourceWire.wire(
                resources.list(facilityId).stream().filter(Guests::isVisible).toList())));
    }

    @Override
    public ResponseEntity<ResourceJson> getResource(UUID resourceId) {
        Resource resource = resources.find(resourceId).filter(Guests::isVisible).orElseThrow(Refusals::notFound);
        ResponseEntity<ResourceJson> response = withETag(resource);
        List<String> groups = callersGroupsWithARate(resource);
        Objects.requireNonNull(response.getBody()).callerGroups(groups.isEmpty() ? null : groups);
        return response;
    }

    /// Lets a resident's app show the price that the resident will pay.
    private List<String> callersGroupsWithARate(Resource resource) {
        Pricing pricing = resource.profile().pricing();
        if (pricing == null || pricing.rates().isEmpty() || Guests.isGuest()) {
            return List.of();
        }
        return Refusals.findOnlyResident(currentCaller.get()).stream()
                .flatMap(residentId -> facilities.groupsOf(resource.facilityId(), residentId).stream())
                .filter(group -> pricing.rates().stream().anyMatch(rate -> group.equals(rate.group())))
                .sorted()
                .toList();
    }

    @Override
    public ResponseEntity<ResourcePhotoJson> getResourcePhoto(UUID photoId) {
        return ResponseEntity.ok(photos.publicLink(photoId).orElseThrow(Refusals::notFound));
    }

    @Override
    public ResponseEntity<ResourceJson> editResource(String ifMatch, UUID resourceId, ResourceEditJson edit) {
        Caller caller = currentCaller.get();
        caller.require(Role.KEEPER, Role.OPERATOR);
        var previous = resources.find(resourceId).orElseThrow(Refusals::notFound);
        Refusals.requireKeeper(caller, previous.facilityId());
        var profile = requireCityCurrency(FacilityWire.profile(edit, previous.kind(), previous.profile()));
        HomeServiceChecks.checkEdit(previous, profile);
        if (!EntityTag.matches(ifMatch, previous.version())) {
            throw Refusals.stale();
        }
        FixedFields.requireUnchanged(withETag(previous).getBody(), "kind");
        boolean retired = Boolean.TRUE.equals(edit.getRetired());
        UUID parentId = FacilityWire.parentId(edit, previous);
        int cancelsAtMost = agreed(edit.getCancelsAtMost());
        ResourceEdit result = withLock(
                profile.lockId(),
                () -> withinAgreed(
                        () -> manageResources.moveAndEdit(previous, parentId, profile, retired, cancelsAtMost)));
        return switch (result) {
            case ResourceEdit.Saved(Resource edited) -> withETag(edited);
            case ResourceEdit.Stale() -> throw Refusals.stale();
            case ResourceEdit.ParentRefused(var refusal) -> throw problem(refusal);
        };
    }

    private static int agreed(@Nullable Integer cancelsAtMost) {
        return Objects.requireNonNullElse(cancelsAtMost, 0);
    }

    /// Runs an edit. If it would end more than the caller agreed to, the problem's fields list what it affects.
    private static <T> T withinAgreed(Supplier<T> edit) {
        try {
            return edit.get();
        } catch (Closures.BookingsAffected affected) {
            throw Refusals.bookingsAffected(affected.bookingIds(), affected.waiting());
        }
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

    private Facility managedFacility(UUID facilityId) {
        Caller caller = currentCaller.get();
        caller.require(Role.KEEPER, Role.OPERATOR);
        Refusals.requireKeeper(caller, facilityId);
        return facility(facilityId);
    }

    private static ResponseEntity<FacilityJson> withETag(Facility facility) {
        return ResponseEntity.ok().eTag(EntityTag.of(facility.version())).body(FacilityWire.facility(facility));
    }

    private ResponseEntity<ResourceJson> withETag(Resource resource) {
        return ResponseEntity.ok().eTag(EntityTag.of(resource.version())).body(resourceWire.wire(resource));
    }
}
