package io.yike.recycling.custody.adapter;

import io.yike.contracts.recycling.api.CustodyApi;
import io.yike.contracts.recycling.model.CertificateJson;
import io.yike.contracts.recycling.model.CustodyEntryJson;
import io.yike.contracts.recycling.model.CustodyEntryPageJson;
import io.yike.contracts.recycling.model.CustodyHolderJson;
import io.yike.contracts.recycling.model.CustodyParentJson;
import io.yike.contracts.recycling.model.NewHandOverJson;
import io.yike.contracts.recycling.model.PlantBalanceJson;
import io.yike.contracts.recycling.model.StreamBalanceJson;
import io.yike.contracts.recycling.model.WasteStreamJson;
import io.yike.kit.idempotency.Idempotency;
import io.yike.kit.name.BilingualName;
import io.yike.kit.page.Cursor;
import io.yike.kit.page.Page;
import io.yike.kit.problem.Stripped;
import io.yike.kit.retention.ErasedText;
import io.yike.kit.security.Caller;
import io.yike.kit.security.CurrentCaller;
import io.yike.kit.security.Role;
import io.yike.kit.wire.WireValues;
import io.yike.recycling.RecyclingSettings;
import io.yike.recycling.custody.Custody;
import io.yike.recycling.custody.KnownHolders;
import io.yike.recycling.custody.RecordCustody;
import io.yike.recycling.custody.domain.CustodyEntry;
import io.yike.recycling.custody.domain.CustodyEntry.Goods;
import io.yike.recycling.custody.domain.Holder;
import io.yike.recycling.custody.domain.WasteStream;
import io.yike.recycling.pickups.Pickups;
import io.yike.recycling.pickups.domain.Pickup;
import io.yike.recycling.pickups.domain.PickupState;
import io.yike.recycling.wire.Access;
import io.yike.recycling.wire.Wire;
import java.net.URI;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.RestController;

@RestController
class CustodyController implements CustodyApi {

    private final Custody custody;
    private final RecordCustody recordCustody;
    private final Pickups pickups;
    private final KnownHolders knownHolders;
    private final RecyclingSettings settings;
    private final Idempotency idempotency;
    private final CurrentCaller currentCaller;

    CustodyController(
            Custody custody,
            RecordCustody recordCustody,
            Pickups pickups,
            KnownHolders knownHolders,
            RecyclingSettings settings,
            Idempotency idempotency,
            CurrentCaller currentCaller) {
        this.custody = custody;
        this.recordCustody = recordCustody;
        this.pickups = pickups;
        this.knownHolders = knownHolders;
        this.settings = settings;
        this.idempotency = idempotency;
        this.currentCaller = currentCaller;
    }

    @Override
    public ResponseEntity<CertificateJson> getCertificate(UUID pickupId) {
        Pickup pickup = requireCollectedPickup(pickupId);
        var chain = custody.chain(pickup.id());
        return ResponseEntity.ok(new CertificateJson(
                        pickup.id(),
                        pickup.residentId(),
                        isAtPlant(chain),
                        chain.stream()
                                .map(entry -> json(entry).secondItem(CertificatePage.secondItem(entry, pickup)))
                                .toList())
                .holders(holderNames(chain).entrySet().stream()
                        .map(holder -> new CustodyHolderJson(
                                        holder.getKey().name(),
                                        holder.getValue().first())
                                .secondName(holder.getValue().second()))
                        .toList()));
    }

    @Override
    public ResponseEntity<String> getCertificatePage(UUID pickupId) {
        Pickup pickup = requireCollectedPickup(pickupId);
        var chain = custody.chain(pickup.id());
        return ResponseEntity.ok(CertificatePage.of(pickup, chain, holderNames(chain), settings.zone()));
    }

    private Map<Holder, BilingualName> holderNames(List<CustodyEntry> chain) {
        Map<Holder, BilingualName> names = new LinkedHashMap<>();
        chain.stream()
                .flatMap(entry -> Stream.of(entry.giver(), entry.taker()))
                .distinct()
                .forEach(holder -> knownHolders.findNames(holder).ifPresent(found -> names.put(holder, found)));
        return names;
    }

    private Pickup requireCollectedPickup(UUID pickupId) {
        Caller caller = currentCaller.get();
        caller.require(Role.RESIDENT, Role.OPERATOR);
        Pickup pickup = pickups.find(pickupId)
                .filter(one -> caller.has(Role.OPERATOR) || caller.is(Role.RESIDENT, one.residentId()))
                .orElseThrow(Access::notFound);
        if (!(pickup.state() instanceof PickupState.Collected)) {
            throw Wire.conflict("pickup_not_collected", "The pickup has not been collected");
        }
        return pickup;
    }

    /// Whether goods were accepted, and all of them have reached a plant or processor. Each entry to a crew or depot
    /// needs a successor. Wrong entries and their reversals do not count.
    private static boolean isAtPlant(List<CustodyEntry> recorded) {
        Set<UUID> reversed =
                recorded.stream().flatMap(entry -> entry.reversedId().stream()).collect(Collectors.toSet());
        List<CustodyEntry> chain = recorded.stream()
                .filter(entry -> entry.reversedId().isEmpty() && !reversed.contains(entry.id()))
                .toList();
        Map<UUID, Long> passedOnGramsByEntry = new HashMap<>();
        chain.forEach(entry -> entry.parents()
                .forEach(parent -> passedOnGramsByEntry.merge(parent.entryId(), entry.acceptedGrams(), Long::sum)));
        return chain.stream().anyMatch(entry -> entry.pickupId() != null && entry.acceptedGrams() > 0)
                && chain.stream().filter(entry -> entry.acceptedGrams() > 0).allMatch(entry -> switch (entry.taker()
                        .kind()) {
                    case PLANT, PROCESSOR -> true;
                    case CREW, DEPOT -> passedOnGramsByEntry.getOrDefault(entry.id(), 0L) > 0;
                    case RESIDENT, POINT -> false;
                });
    }

    @Override
    public ResponseEntity<CustodyEntryPageJson> listPlantEntries(
            UUID plantId, @Nullable String cursor, @Nullable Integer limit) {
        Holder plant = requirePlant(plantId);
        var page = Page.of(
                limit,
                size -> custody.list(plant, Page.after(cursor), size),
                entry -> new Cursor(entry.at(), entry.id()));
        return ResponseEntity.ok(new CustodyEntryPageJson(
                        page.items().stream().map(CustodyController::json).toList())
                .nextCursor(page.nextCursor()));
    }

    @Override
    public ResponseEntity<PlantBalanceJson> getPlantBalance(UUID plantId) {
        return ResponseEntity.ok(new PlantBalanceJson(
                plantId,
                custody.balance(requirePlant(plantId)).stream()
                        .map(one -> new StreamBalanceJson(
                                WasteStreamJson.fromValue(WireValues.wireValue(one.stream())),
                                one.in(),
                                one.out(),
                                one.stock(),
                                one.refused(),
                                one.isBalanced()))
                        .toList()));
    }

    /// Returns the plant as a holder if the caller is that plant or an operator.
    private Holder requirePlant(UUID plantId) {
        Caller caller = currentCaller.get();
        caller.require(Role.PLANT, Role.OPERATOR);
        if (!knownHolders.plantExists(plantId) || !(caller.has(Role.OPERATOR) || caller.is(Role.PLANT, plantId))) {
            throw Access.notFound();
        }
        return new Holder(Holder.Kind.PLANT, plantId);
    }

    @Override
    public ResponseEntity<CustodyEntryJson> recordHandOver(String idempotencyKey, NewHandOverJson request) {
        Caller caller = currentCaller.get();
        caller.require(Role.PLANT, Role.OPERATOR);
        return idempotency.once("recordHandOver", idempotencyKey, request, CustodyEntryJson.class, () -> {
            Holder giver = new Holder(
                    WireValues.constant(
                            Holder.Kind.class, request.getGiverKind().getValue()),
                    request.getGiverId());
            Holder taker = new Holder(
                    WireValues.constant(
                            Holder.Kind.class, request.getTakerKind().getValue()),
                    request.getTakerId());
            if (!caller.has(Role.OPERATOR)
                    && (giver.kind() != Holder.Kind.PLANT || !caller.is(Role.PLANT, giver.id()))) {
                throw Access.notFound();
            }
            boolean giverExists = giver.kind() == Holder.Kind.PLANT
                    ? knownHolders.plantExists(giver.id())
                    : knownHolders.crewExists(giver.id());
            if (!giverExists) {
                throw Wire.unprocessable("giver_unknown", "No such giver", "giverId");
            }
            if (giver.equals(taker) || (taker.kind() == Holder.Kind.PLANT && !knownHolders.plantExists(taker.id()))) {
                throw Wire.unprocessable("taker_unknown", "No such taker", "takerId");
            }
            String reason = request.getReason();
            if (request.getRefusedGrams() > 0 && reason == null) {
                throw Wire.unprocessable("reason_required", "A reason for the refusal is required", "reason");
            }
            if (request.getAcceptedGrams() + request.getRefusedGrams() == 0) {
                throw Wire.unprocessable("nothing_handed_over", "The handover has no weight", "acceptedGrams");
            }
            var entry = recordCustody
                    .passOn(
                            giver,
                            taker,
                            new Goods(
                                    WireValues.constant(
                                            WasteStream.class,
                                            request.getStream().getValue()),
                                    null,
                                    null,
                                    request.getAcceptedGrams(),
                                    request.getRefusedGrams(),
                                    reason == null ? null : Stripped.text(reason, "reason"),
                                    request.getProof()),
                            Wire.coordinate(request.getPlace()))
                    .orElseThrow(() -> Wire.conflict("stock_insufficient", "The giver has too little stock"));
            return ResponseEntity.created(URI.create("/v1/plants/" + request.getTakerId() + "/custody-entries"))
                    .body(json(entry));
        });
    }

    private static CustodyEntryJson json(CustodyEntry entry) {
        return new CustodyEntryJson(
                        entry.id(),
                        entry.giver().name(),
                        entry.taker().name(),
                        WasteStreamJson.fromValue(WireValues.wireValue(entry.stream())),
                        entry.acceptedGrams(),
                        entry.refusedGrams(),
                        Wire.point(entry.place()),
                        WireValues.time(entry.at()),
                        entry.parents().stream()
                                .map(parent -> new CustodyParentJson(parent.entryId(), parent.hash()))
                                .toList(),
                        entry.hash())
                .item(entry.item())
                .pickupId(entry.pickupId())
                .reason(entry.reason())
                .note(entry.note())
                .redacted(ErasedText.PLACEHOLDER.equals(entry.reason()) ? Boolean.TRUE : null)
                .reversesEntryId(entry.reversedId().orElse(null))
                .proof(entry.proof());
    }
}
