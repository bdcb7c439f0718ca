package io.yike.store.registering.adapter;

import static io.yike.kit.wire.WireValues.constant;
import static io.yike.store.wire.Wire.refused;
import static io.yike.store.wire.Wire.stale;

import io.yike.contracts.store.api.StoresApi;
import io.yike.contracts.store.model.AvailabilityChangeJson;
import io.yike.contracts.store.model.AvailabilityJson;
import io.yike.contracts.store.model.CapabilityJson;
import io.yike.contracts.store.model.HeldLicenceJson;
import io.yike.contracts.store.model.LicenceProposalJson;
import io.yike.contracts.store.model.StoreJson;
import io.yike.contracts.store.model.StorePageJson;
import io.yike.contracts.store.model.StoreProfileJson;
import io.yike.contracts.store.model.StoreReviewJson;
import io.yike.contracts.store.model.StoreStandingChangeJson;
import io.yike.contracts.store.model.StoreSummaryJson;
import io.yike.facts.CityFacts;
import io.yike.kit.http.EntityTag;
import io.yike.kit.http.TakenAsSent;
import io.yike.kit.idempotency.Idempotency;
import io.yike.kit.page.Cursor;
import io.yike.kit.problem.Problem;
import io.yike.kit.problem.ProblemException;
import io.yike.kit.security.Caller;
import io.yike.kit.security.CurrentCaller;
import io.yike.kit.security.Role;
import io.yike.store.StoreSettings;
import io.yike.store.photos.LicencePhotos;
import io.yike.store.registering.ChangeAvailability;
import io.yike.store.registering.Claims;
import io.yike.store.registering.Editor;
import io.yike.store.registering.HeldOrders;
import io.yike.store.registering.RegisterStore;
import io.yike.store.registering.StoreAccess;
import io.yike.store.registering.StoreDirectory;
import io.yike.store.registering.Stores;
import io.yike.store.registering.domain.Availability;
import io.yike.store.registering.domain.Availability.State;
import io.yike.store.registering.domain.Capability;
import io.yike.store.registering.domain.Claim;
import io.yike.store.registering.domain.Licence;
import io.yike.store.registering.domain.Profile;
import io.yike.store.registering.domain.Standing;
import io.yike.store.registering.domain.Store;
import io.yike.store.wire.Wire;
import io.yike.travel.Coordinate;
import java.net.URI;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.RestController;

/// The HTTP API for registering, editing and listing stores.
@RestController
class StoresController implements StoresApi {

    private static final Logger log = LoggerFactory.getLogger(StoresController.class);
    private static final Duration LONGEST_ABSENCE = Duration.ofDays(30);

    /// A store that cannot work must be able to stop at once, so a pause this short is never refused.
    private static final Duration LONGEST_URGENT_PAUSE = Duration.ofHours(2);

    private final Stores stores;
    private final Claims claims;
    private final OwnerChanges ownerChanges;
    private final HeldOrders heldOrders;
    private final RegisterStore registerStore;
    private final ChangeAvailability changeAvailability;
    private final StoreAccess access;
    private final StoreDirectory directory;
    private final StoreSettings settings;
    private final CityFacts city;
    private final Idempotency idempotency;
    private final CurrentCaller currentCaller;
    private final Clock clock;
    private final LicencePhotos photos;

    StoresController(
            Stores stores,
            Claims claims,
            RegisterStore registerStore,
            ChangeAvailability changeAvailability,
            StoreAccess access,
            StoreDirectory directory,
            StoreSettings settings,
            CityFacts city,
            Idempotency idempotency,
            CurrentCaller currentCaller,
            Clock clock,
            LicencePhotos photos,
            OwnerChanges ownerChanges,
            HeldOrders heldOrders) {
        this.heldOrders = heldOrders;
        this.ownerChanges = ownerChanges;
        this.stores = stores;
        this.claims = claims;
        this.registerStore = registerStore;
        this.changeAvailability = changeAvailability;
        this.access = access;
        this.directory = directory;
        this.settings = settings;
        this.city = city;
        this.idempotency = idempotency;
        this.currentCaller = currentCaller;
        this.clock = clock;
        this.photos = photos;
    }

    @Override
    public ResponseEntity<StoreJson> registerStore(String idempotencyKey, StoreProfileJson storeProfile) {
        Caller caller = currentCaller.get();
        caller.require(Role.CHAIN, Role.OPERATOR, Role.SERVICE);
        removeHolidays(storeProfile);
        requireOwnPhotos(null, storeProfile.getLicences(), storeProfile.getRegistrationPhotoId());
        return idempotency.once("registerStore", idempotencyKey, storeProfile, StoreJson.class, () -> {
            StoreAccess.Chain chain =
                    access.chainFor(storeProfile.getChainId(), null, true).orElseThrow(StoresController::chainRequired);
            // Another service registers a store only after an operator has confirmed its application, so
            // it counts as an operator.
            Editor editor =
                    caller.has(Role.SERVICE) ? new Editor.Operator(caller.subject()) : access.editor(chain.id());
            Profile profile = StoreWire.profile(
                    storeProfile,
                    chain.id(),
                    null,
                    settings.closesOnHolidaysIn(city),
                    editor instanceof Editor.Operator);
            if (stores.isReferenceTaken(profile, null)) {
                throw referenceTaken();
            }
            Store store = registerStore.register(profile, editor);
            return ResponseEntity.created(URI.create("/v1/stores/" + store.id()))
                    .eTag(EntityTag.of(store.version()))
                    .body(wire(store));
        });
    }

    /// Releases 1 to 4 hashed the request without these lists, which are ignored.
    private static void removeHolidays(StoreProfileJson profile) {
        profile.getHours().setHolidays(null);
        Stream.ofNullable(profile.getCapabilities())
                .flatMap(List::stream)
                .flatMap(capability -> Stream.ofNullable(capability.getHours()))
                .forEach(hours -> hours.setHolidays(null));
    }

    @Override
    public ResponseEntity<StoreJson> getStore(UUID storeId) {
        Store store = access.readable(storeId);
        return ResponseEntity.ok().eTag(EntityTag.of(store.version())).body(wire(store));
    }

    @Override
    @TakenAsSent({"reach/*", "secondAddress", "registrationPhotoId"})
    public ResponseEntity<StoreJson> editStore(
            String ifMatch, UUID storeId, StoreProfileJson storeProfile, @Nullable Integer cancelsAtMost) {
        Store before = access.editable(storeId);
        StoreAccess.Chain chain = access.chainFor(
                        storeProfile.getChainId(), before.profile().chainId(), false)
                .orElseThrow(StoresController::chainRequired);
        Editor editor = access.editor(before.profile().chainId());
        Profile profile = StoreWire.profile(
                storeProfile,
                chain.id(),
                before.profile(),
                settings.closesOnHolidaysIn(city),
                editor instanceof Editor.Operator);
        requireOwnPhotos(storeId, storeProfile.getLicences(), storeProfile.getRegistrationPhotoId());
        if (editor instanceof Editor.StoreItself
                && !Objects.equals(profile.reference(), before.profile().reference())) {
            throw new ProblemException(Problem.malformed("reference", "not_allowed", "Only the chain can change it"));
        }
        if (!(editor instanceof Editor.Operator) && profile.licences().isEmpty()) {
            profile =
                    profile.with(Claim.of(profile).withLicences(before.profile().licences()));
        }
        if (!EntityTag.matches(ifMatch, before.version())) {
            throw stale();
        }
        Wire.requireConsent(heldOrders.countExcluded(before, before.with(profile)), cancelsAtMost);
        if (editor instanceof Editor.Operator && ownerChanges.changesOwner(before, profile)) {
            OwnerChanges.requireOwnDetails(before.profile(), profile);
            return response(registerStore.handOver(storeId, before.version(), profile, editor));
        }
        return response(registerStore.edit(storeId, before.version(), profile, editor));
    }

    @Override
    public ResponseEntity<StoreJson> reviewStore(String ifMatch, UUID storeId, StoreReviewJson storeReview) {
        Caller caller = currentCaller.get();
        caller.require(Role.OPERATOR);
        Store before = access.editable(storeId);
        boolean refuses = storeReview.getDecision() == StoreReviewJson.DecisionEnum.REFUSE;
        if (refuses && storeReview.getReason() == null) {
            throw refused("reason", "reason_required", "A rejection requires a reason");
        }
        if (!EntityTag.matches(ifMatch, before.version())) {
            throw stale();
        }
        return response(registerStore.review(
                storeId, before.version(), refuses ? storeReview.getReason() : null, caller.subject()));
    }

    @Override
    public ResponseEntity<StoreJson> proposeLicences(String ifMatch, UUID storeId, LicenceProposalJson proposal) {
        currentCaller.get().require(Role.STORE, Role.CHAIN);
        Store before = access.editable(storeId);
        Map<Licence, Profile.HeldLicence> licences = StoreWire.licences(proposal.getLicences(), before.profile());
        requireOwnPhotos(storeId, proposal.getLicences(), null);
        if (!EntityTag.matches(ifMatch, before.version())) {
            throw stale();
        }
        return response(registerStore.proposeLicences(storeId, before.version(), licences));
    }

    /// Responds with 403 if the request would publish another user's photo.
    private void requireOwnPhotos(
            @Nullable UUID storeId, @Nullable List<HeldLicenceJson> licences, @Nullable UUID registrationPhotoId) {
        Stream<UUID> ofLicences = Stream.ofNullable(licences)
                .flatMap(List::stream)
                .flatMap(licence -> Stream.ofNullable(licence.getPhotoId()));
        if (!Stream.concat(ofLicences, Stream.ofNullable(registrationPhotoId))
                .allMatch(photoId -> photos.mayPublish(photoId, storeId))) {
            throw new ProblemException(Problem.forbidden());
        }
    }

    private ResponseEntity<StoreJson> response(RegisterStore.StoreEdit edit) {
        return switch (edit) {
            case RegisterStore.StoreEdit.Edited(Store store) ->
                ResponseEntity.ok().eTag(EntityTag.of(store.version())).body(wire(store));
            case RegisterStore.StoreEdit.Stale _ -> throw stale();
            case RegisterStore.StoreEdit.OperatorRequired(String field) ->
                throw refused(field, "operator_required", "This change requires an operator's confirmation");
            case RegisterStore.StoreEdit.ReferenceTaken _ -> throw referenceTaken();
            case RegisterStore.StoreEdit.NothingProposed _ ->
                throw new ProblemException(Problem.conflict("nothing_proposed", "No proposal awaits review"));
        };
    }

    private StoreJson wire(Store store) {
        return StoreWire.store(
                store, stores.isConfirmed(store.id()), claims.find(store.id()).orElse(null), clock.instant());
    }

    @Override
    public ResponseEntity<AvailabilityJson> getAvailability(UUID storeId) {
        return ResponseEntity.ok(StoreWire.availability(access.readable(storeId), clock.instant()));
    }

    @Override
    @TakenAsSent("*")
    public ResponseEntity<AvailabilityJson> changeAvailability(
            UUID storeId, AvailabilityChangeJson availabilityChange, @Nullable Integer cancelsAtMost) {
        Store store = access.editable(storeId);
        State state = constant(State.class, availabilityChange.getState().getValue());
        OffsetDateTime until = availabilityChange.getUntil();
        Instant now = clock.instant();
        if (until != null && state == State.OPEN) {
            throw refused("until", "until_without_reason", "The state open does not accept an end time");
        }
        if (until != null
                && (!until.toInstant().isAfter(now) || until.toInstant().isAfter(now.plus(LONGEST_ABSENCE)))) {
            throw refused("until", "until_not_ahead", "The end time must be within the next 30 days");
        }
        OffsetDateTime pausedAfter = availabilityChange.getPausedAfter();
        if (pausedAfter != null
                && state != State.OPEN
                && pausedAfter.toInstant().equals(store.availability().pausedAfter())) {
            // The client has sent back the time that it read, which is no heartbeat.
            if (state == store.stateAt(now) && state != store.availability().stateAt(now)) {
                return getAvailability(storeId);
            }
            pausedAfter = null;
        }
        if (pausedAfter != null && (state != State.OPEN || !store.profile().unattended())) {
            throw refused(
                    "pausedAfter",
                    "heartbeat_not_possible",
                    "A heartbeat needs an unattended store and the state open");
        }
        if (until != null && until.toInstant().isAfter(now.plus(LONGEST_URGENT_PAUSE))) {
            var absence = new Availability(state, until.toInstant(), now);
            Wire.requireConsent(heldOrders.countExcluded(store, store.with(absence)), cancelsAtMost);
        }
        Store changed = pausedAfter == null
                ? changeAvailability.change(storeId, state, until == null ? null : until.toInstant())
                : changeAvailability.heartbeat(storeId, pausedAfter.toInstant());
        boolean asksForClosed = state == State.CLOSED && until == null;
        if (!changed.isActive() && pausedAfter == null && !asksForClosed) {
            throw new ProblemException(
                    changed.isRetired()
                            ? Problem.conflict("store_retired", "An operator has retired the store")
                            : Problem.conflict("store_suspended", "An operator has suspended the store"));
        }
        return ResponseEntity.ok(StoreWire.availability(changed, clock.instant()));
    }

    @Override
    public ResponseEntity<AvailabilityJson> changeStoreStanding(
            UUID storeId, StoreStandingChangeJson change, @Nullable Integer cancelsAtMost) {
        Caller caller = currentCaller.get();
        caller.require(Role.OPERATOR);
        Store store = access.editable(storeId);
        Standing standing = constant(Standing.class, change.getStanding().getValue());
        Availability decided = store.availability().with(standing, change.getReason(), clock.instant());
        Wire.requireConsent(heldOrders.countExcluded(store, store.with(decided)), cancelsAtMost);
        Store changed = changeAvailability.changeStanding(storeId, standing, change.getReason());
        log.info("Operator {} set the standing of store {} to {}", caller.subject(), storeId, standing);
        return ResponseEntity.ok(StoreWire.availability(changed, clock.instant()));
    }

    @Override
    public ResponseEntity<StorePageJson> listStores(
            @Nullable Double lat,
            @Nullable Double lng,
            String datum,
            Integer radiusMetres,
            @Nullable CapabilityJson capability,
            @Nullable OffsetDateTime openAt,
            @Nullable UUID chainId,
            Boolean waiting,
            @Nullable String reference,
            @Nullable String cursor,
            Integer limit) {
        if ((lat == null) != (lng == null)) {
            throw new ProblemException(
                    Problem.malformed(lat == null ? "lat" : "lng", "required", "lat and lng must be given together"));
        }
        Filter filter = new Filter(
                capability == null ? null : StoreWire.capability(capability),
                openAt == null ? null : openAt.toInstant(),
                chainId);
        if (lat != null && lng != null) {
            if (cursor != null) {
                throw new ProblemException(
                        Problem.malformed("cursor", "not_allowed", "A search by point has only one page"));
            }
            if (waiting || reference != null) {
                throw new ProblemException(Problem.malformed(
                        waiting ? "waiting" : "reference", "not_allowed", "Not allowed in a search by point"));
            }
            return ResponseEntity.ok(nearby(Wire.datum(datum).toWgs84(lat, lng), radiusMetres, filter, limit));
        }
        return ResponseEntity.ok(withReadiness(
                listOwnStores(filter, waiting, reference, cursor == null ? null : Cursor.parse(cursor), limit)));
    }

    /// Adds to each store whether it is confirmed, waits for an operator, and has anything to sell.
    private StorePageJson withReadiness(StorePageJson page) {
        List<UUID> ids = page.getItems().stream().map(StoreSummaryJson::getId).toList();
        Set<UUID> confirmed = stores.confirmedAmong(ids);
        Set<UUID> waiting = claims.waitingAmong(ids);
        Instant now = clock.instant();
        for (StoreSummaryJson summary : page.getItems()) {
            UUID id = summary.getId();
            summary.setConfirmed(confirmed.contains(id));
            summary.setWaiting(waiting.contains(id));
            summary.setHasItemsOnSale(directory.hasItemsOnSale(id, now));
        }
        return page;
    }

    private StorePageJson nearby(Coordinate place, int radiusMetres, Filter filter, int limit) {
        Instant now = clock.instant();
        return new StorePageJson(directory.near(place, radiusMetres).stream()
                .filter(nearby -> !nearby.store().isRetired() && filter.accepts(nearby.store()))
                .filter(nearby -> !nearby.store().profile().chainOnly() || access.isOwn(nearby.store()))
                .limit(limit)
                .map(nearby -> StoreWire.summary(nearby.store(), nearby.metres(), now))
                .toList());
    }

    private StorePageJson listOwnStores(
            Filter filter, boolean waiting, @Nullable String reference, @Nullable Cursor after, int limit) {
        Stores.Scope scope = access.ownStores();
        Instant now = clock.instant();
        StorePageJson page = new StorePageJson(new ArrayList<>());
        Cursor from = after;
        while (true) {
            List<Store> found = stores.list(scope, filter.chainId(), waiting, reference, from, limit + 1);
            for (Store store : found) {
                if (filter.accepts(store)) {
                    if (page.getItems().size() == limit) {
                        return page.nextCursor(Objects.requireNonNull(from).encode());
                    }
                    page.addItemsItem(StoreWire.summary(store, null, now));
                }
                from = new Cursor(store.registeredAt(), store.id());
            }
            if (found.size() <= limit) {
                return page;
            }
        }
    }

    private record Filter(
            @Nullable Capability capability,
            @Nullable Instant openAt,
            @Nullable UUID chainId) {

        boolean accepts(Store store) {
            if (chainId != null && !chainId.equals(store.profile().chainId())) {
                return false;
            }
            if (openAt != null && !store.isOpenAt(openAt)) {
                return false;
            }
            if (capability == null) {
                return true;
            }
            return openAt == null
                    ? store.profile().capabilities().containsKey(capability)
                    : store.offersAt(capability, openAt);
        }
    }

    private static ProblemException referenceTaken() {
        return refused("reference", "store_reference_taken", "Another store of the chain has this reference");
    }

    private static ProblemException chainRequired() {
        return refused("chainId", "chain_required", "The caller cannot assign the store to this chain");
    }
}
