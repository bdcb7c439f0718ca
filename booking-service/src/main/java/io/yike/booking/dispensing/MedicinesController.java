package io.yike.booking.dispensing;

import io.yike.booking.dispensing.DispenseMedicine.DispenseDecision;
import io.yike.booking.dispensing.ManageMedicines.AddLotResult;
import io.yike.booking.facilities.Facilities;
import io.yike.booking.facilities.domain.Description;
import io.yike.booking.facilities.domain.Facility;
import io.yike.booking.wire.Refusals;
import io.yike.contracts.booking.api.MedicinesApi;
import io.yike.contracts.booking.model.DispensingJson;
import io.yike.contracts.booking.model.DispensingPageJson;
import io.yike.contracts.booking.model.DispensingPartJson;
import io.yike.contracts.booking.model.LotJson;
import io.yike.contracts.booking.model.LotListJson;
import io.yike.contracts.booking.model.LotRecallJson;
import io.yike.contracts.booking.model.MedicineCodeJson;
import io.yike.contracts.booking.model.MedicineEditJson;
import io.yike.contracts.booking.model.MedicineJson;
import io.yike.contracts.booking.model.MedicineListJson;
import io.yike.contracts.booking.model.NewDispensingJson;
import io.yike.contracts.booking.model.NewLotJson;
import io.yike.contracts.booking.model.NewMedicineJson;
import io.yike.kit.http.EntityTag;
import io.yike.kit.http.OmittedFields;
import io.yike.kit.idempotency.Idempotency;
import io.yike.kit.name.BilingualName;
import io.yike.kit.page.Cursor;
import io.yike.kit.page.Page;
import io.yike.kit.problem.FieldProblem;
import io.yike.kit.problem.Problem;
import io.yike.kit.problem.ProblemException;
import io.yike.kit.security.Caller;
import io.yike.kit.security.CurrentCaller;
import io.yike.kit.security.Role;
import io.yike.kit.wire.WireValues;
import io.yike.mandates.Mandates;
import java.time.Clock;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;
import org.springframework.http.CacheControl;
import org.springframework.http.HttpStatus;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.RestController;

@RestController
class MedicinesController implements MedicinesApi {

    private final Facilities facilities;
    private final Medicines medicines;
    private final ManageMedicines manageMedicines;
    private final DispenseMedicine dispense;
    private final MedicineCodes codes;
    private final Mandates mandates;
    private final Idempotency idempotency;
    private final CurrentCaller currentCaller;
    private final Clock clock;

    MedicinesController(
            Facilities facilities,
            Medicines medicines,
            ManageMedicines manageMedicines,
            DispenseMedicine dispense,
            MedicineCodes codes,
            Mandates mandates,
            Idempotency idempotency,
            CurrentCaller currentCaller,
            Clock clock) {
        this.facilities = facilities;
        this.medicines = medicines;
        this.manageMedicines = manageMedicines;
        this.dispense = dispense;
        this.codes = codes;
        this.mandates = mandates;
        this.idempotency = idempotency;
        this.currentCaller = currentCaller;
        this.clock = clock;
    }

    @Override
    public ResponseEntity<MedicineJson> createMedicine(
            String idempotencyKey, UUID facilityId, NewMedicineJson request) {
        Facility facility = managedFacility(facilityId);
        if (!request.getOverTheCounter()) {
            throw Refusals.unprocessable(
                    "prescription_required", "Only over-the-counter medicines are accepted", "overTheCounter");
        }
        return idempotency.once(
                "createMedicine", idempotencyKey, List.of(facilityId, request), MedicineJson.class, () -> {
                    var medicine = manageMedicines.create(
                            facility,
                            new BilingualName(request.getName(), Description.edited(null, request.getSecondName())),
                            request.getPerPersonPerDay(),
                            request.getPerDay());
                    return ResponseEntity.status(HttpStatus.CREATED)
                            .eTag(EntityTag.of(medicine.version()))
                            .body(wire(facility, medicine, List.of()));
                });
    }

    @Override
    public ResponseEntity<MedicineListJson> listMedicines(UUID facilityId) {
        Facility facility = facilities.find(facilityId).orElseThrow(Refusals::notFound);
        var all = medicines.list(facilityId);
        var lots = medicines.lots(all.stream().map(Medicine::id).toList());
        return ResponseEntity.ok(new MedicineListJson(all.stream()
                .map(medicine -> wire(facility, medicine, lots.getOrDefault(medicine.id(), List.of())))
                .toList()));
    }

    @Override
    public ResponseEntity<MedicineJson> editMedicine(
            String ifMatch, UUID facilityId, UUID medicineId, MedicineEditJson sent) {
        Facility facility = managedFacility(facilityId);
        var previous = medicine(facilityId, medicineId);
        if (!EntityTag.matches(ifMatch, previous.version())) {
            throw Refusals.stale();
        }
        MedicineEditJson edit = OmittedFields.keep(sent, wire(facility, previous, List.of()));
        var edited = manageMedicines
                .edit(previous.edited(
                        new BilingualName(
                                edit.getName(), Description.edited(previous.secondName(), edit.getSecondName())),
                        edit.getPerPersonPerDay(),
                        edit.getPerDay(),
                        Boolean.TRUE.equals(edit.getRetired())))
                .orElseThrow(Refusals::stale);
        return ResponseEntity.ok()
                .eTag(EntityTag.of(edited.version()))
                .body(wire(facility, edited, medicines.lots(medicineId)));
    }

    @Override
    public ResponseEntity<LotJson> addLot(String idempotencyKey, UUID facilityId, UUID medicineId, NewLotJson request) {
        Facility facility = managedFacility(facilityId);
        var medicine = medicine(facilityId, medicineId);
        return idempotency.once(
                "addLot",
                idempotencyKey,
                List.of(medicineId, request),
                LotJson.class,
                () -> switch (manageMedicines.addLot(
                        facility, medicine, request.getCode(), request.getExpiresOn(), request.getQuantity())) {
                    case AddLotResult.Added(var lot) ->
                        ResponseEntity.status(HttpStatus.CREATED).body(wire(lot));
                    case AddLotResult.CodeTaken() ->
                        throw Refusals.conflict("lot_code_taken", "Another lot has this number", "code");
                    case AddLotResult.Expired() ->
                        throw Refusals.unprocessable("lot_expired", "The lot has expired", "expiresOn");
                });
    }

    @Override
    public ResponseEntity<LotListJson> listLots(UUID facilityId, UUID medicineId) {
        managedFacility(facilityId);
        medicine(facilityId, medicineId);
        return ResponseEntity.ok(new LotListJson(medicines.lots(medicineId).stream()
                .map(MedicinesController::wire)
                .toList()));
    }

    @Override
    public ResponseEntity<LotJson> recallLot(UUID facilityId, UUID medicineId, UUID lotId, LotRecallJson recall) {
        managedFacility(facilityId);
        medicine(facilityId, medicineId);
        if (medicines
                .findLot(lotId)
                .filter(lot -> lot.medicineId().equals(medicineId))
                .isEmpty()) {
            throw Refusals.notFound();
        }
        return ResponseEntity.ok(wire(manageMedicines.recall(lotId, recall.getReason())));
    }

    @Override
    public ResponseEntity<DispensingJson> dispense(
            String idempotencyKey, UUID facilityId, UUID medicineId, NewDispensingJson request) {
        return dispenseAs("dispense", Role.KEEPER, idempotencyKey, facilityId, medicineId, request);
    }

    @Override
    public ResponseEntity<DispensingJson> dispenseFromBox(
            String idempotencyKey, UUID facilityId, UUID medicineId, NewDispensingJson request) {
        return dispenseAs("dispenseFromBox", Role.DEVICE, idempotencyKey, facilityId, medicineId, request);
    }

    private ResponseEntity<DispensingJson> dispenseAs(
            String operation,
            Role role,
            String idempotencyKey,
            UUID facilityId,
            UUID medicineId,
            NewDispensingJson request) {
        Caller caller = currentCaller.get();
        caller.require(role);
        if (!caller.is("facility", facilityId)) {
            throw Refusals.notFound();
        }
        Facility facility = facilities.find(facilityId).orElseThrow(Refusals::notFound);
        medicine(facilityId, medicineId);
        return idempotency.once(
                operation,
                idempotencyKey,
                List.of(medicineId, request),
                DispensingJson.class,
                () -> switch (dispense.dispense(
                                facility,
                                medicineId,
                                recipient(facilityId, request),
                                request.getQuantity(),
                                caller.subject())
                        .orElseThrow(Refusals::notFound)) {
                    case DispenseDecision.Dispensed(var dispensing) ->
                        ResponseEntity.status(HttpStatus.CREATED).body(wire(dispensing));
                    case DispenseDecision.Retired() ->
                        throw Refusals.conflict("medicine_retired", "The medicine is retired");
                    case DispenseDecision.OutOfStock() ->
                        throw Refusals.conflict("out_of_stock", "The quantity exceeds what is available", "quantity");
                    case DispenseDecision.PersonLimitReached(Instant restrictedUntil) ->
                        throw limitReached(
                                "person_limit_reached", "The resident's daily limit is reached", restrictedUntil);
                    case DispenseDecision.DayLimitReached(Instant restrictedUntil) ->
                        throw limitReached(
                                "day_limit_reached", "The medicine's total daily limit is reached", restrictedUntil);
                });
    }

    private UUID recipient(UUID facilityId, NewDispensingJson request) {
        String code = request.getCode();
        return code == null
                ? Optional.ofNullable(request.getResidentId())
                        .orElseThrow(() -> Refusals.unprocessable(
                                "resident_required", "The resident must be specified", "residentId"))
                : codes.redeem(facilityId, code)
                        .orElseThrow(
                                () -> Refusals.unprocessable("code_wrong", "The code is wrong or expired", "code"));
    }

    @Override
    public ResponseEntity<MedicineCodeJson> issueMedicineCode(UUID facilityId) {
        return issueCode(facilityId, resident());
    }

    @Override
    public ResponseEntity<MedicineCodeJson> issueMedicineCodeFor(UUID facilityId, UUID residentId) {
        Caller caller = currentCaller.get();
        caller.require(Role.AGENT);
        if (!mandates.actingFor(residentId, caller).is(Role.RESIDENT, residentId)) {
            throw Refusals.notFound();
        }
        return issueCode(facilityId, residentId);
    }

    private ResponseEntity<MedicineCodeJson> issueCode(UUID facilityId, UUID resident) {
        requireFacility(facilityId);
        var issued = codes.issue(facilityId, resident);
        return ResponseEntity.ok()
                .cacheControl(CacheControl.noStore())
                .body(new MedicineCodeJson(issued.code(), WireValues.time(issued.validUntil())));
    }

    private void requireFacility(UUID facilityId) {
        if (facilities.find(facilityId).isEmpty()) {
            throw Refusals.notFound();
        }
    }

    private UUID resident() {
        Caller caller = currentCaller.get();
        caller.require(Role.RESIDENT);
        return Refusals.onlyResident(caller);
    }

    @Override
    public ResponseEntity<DispensingPageJson> listOwnDispensings(
            UUID facilityId, @Nullable String cursor, Integer limit) {
        UUID resident = resident();
        requireFacility(facilityId);
        return page(limit, fetchLimit -> medicines.dispensingsTo(resident, facilityId, Page.after(cursor), fetchLimit));
    }

    @Override
    public ResponseEntity<DispensingPageJson> listDispensings(
            UUID facilityId, UUID medicineId, @Nullable String cursor, Integer limit) {
        managedFacility(facilityId);
        medicine(facilityId, medicineId);
        return page(limit, fetchLimit -> medicines.dispensings(medicineId, Page.after(cursor), fetchLimit));
    }

    private static ResponseEntity<DispensingPageJson> page(
            Integer limit, IntFunction<List<Medicines.Dispensing>> list) {
        var page = Page.of(limit, list, dispensing -> new Cursor(dispensing.at(), dispensing.id()));
        return ResponseEntity.ok(
                new DispensingPageJson(page.map(MedicinesController::wire)).nextCursor(page.nextCursor()));
    }

    private Facility managedFacility(UUID facilityId) {
        Caller caller = currentCaller.get();
        caller.require(Role.KEEPER, Role.OPERATOR);
        Refusals.requireKeeper(caller, facilityId);
        return facilities.find(facilityId).orElseThrow(Refusals::notFound);
    }

    private Medicine medicine(UUID facilityId, UUID medicineId) {
        return medicines
                .find(medicineId)
                .filter(medicine -> medicine.facilityId().equals(facilityId))
                .orElseThrow(Refusals::notFound);
    }

    private static ProblemException limitReached(String code, String title, Instant restrictedUntil) {
        return new ProblemException(Problem.unprocessable(
                code,
                title,
                new FieldProblem("quantity", code, null),
                new FieldProblem("quantity", "lifts_at", restrictedUntil.toString())));
    }

    private MedicineJson wire(Facility facility, Medicine medicine, List<Lot> lots) {
        LocalDate today = clock.instant().atZone(facility.zone()).toLocalDate();
        var dispensable = lots.stream()
                .filter(lot -> lot.isDispensableOn(today) && lot.remaining() > 0)
                .toList();
        return new MedicineJson(
                        medicine.id(),
                        medicine.facilityId(),
                        medicine.name(),
                        medicine.perPersonPerDay(),
                        medicine.retired(),
                        dispensable.stream().mapToInt(Lot::remaining).sum(),
                        WireValues.time(medicine.createdAt()))
                .secondName(medicine.secondName())
                .version(medicine.version())
                .perDay(medicine.perDay())
                .nextExpiry(
                        dispensable.isEmpty() ? null : dispensable.getFirst().expiresOn());
    }

    private static LotJson wire(Lot lot) {
        return new LotJson(lot.id(), lot.medicineId(), lot.code(), lot.expiresOn(), lot.received(), lot.remaining())
                .recalled(lot.recallReason());
    }

    private static DispensingJson wire(Medicines.Dispensing dispensing) {
        return new DispensingJson(
                        dispensing.id(),
                        dispensing.medicineId(),
                        dispensing.residentId(),
                        dispensing.quantity(),
                        dispensing.parts().stream()
                                .map(part -> new DispensingPartJson(part.lotId(), part.code(), part.quantity()))
                                .toList(),
                        WireValues.time(dispensing.at()))
                .medicineName(dispensing.medicineName())
                .medicineSecondName(dispensing.medicineSecondName());
    }
}
