package io.yike.booking.borrowers.adapter;

import io.yike.booking.borrowers.EditBorrower;
import io.yike.booking.borrowers.EraseBorrower;
import io.yike.booking.facilities.Borrowers;
import io.yike.booking.facilities.Closures.BookingsAffected;
import io.yike.booking.facilities.Facilities;
import io.yike.booking.facilities.domain.Borrower;
import io.yike.booking.facilities.wire.BorrowerWire;
import io.yike.booking.wire.Refusals;
import io.yike.contracts.booking.api.BorrowersApi;
import io.yike.contracts.booking.model.BorrowerDetailsJson;
import io.yike.contracts.booking.model.BorrowerJson;
import io.yike.contracts.booking.model.BorrowerPageJson;
import io.yike.kit.http.OmittedFields;
import io.yike.kit.idempotency.Idempotency;
import io.yike.kit.page.Cursor;
import io.yike.kit.page.Page;
import io.yike.kit.problem.ProblemException;
import io.yike.kit.security.Caller;
import io.yike.kit.security.CurrentCaller;
import io.yike.kit.security.Role;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.RestController;

@RestController
class BorrowersController implements BorrowersApi {

    private final EditBorrower editBorrower;
    private final Borrowers borrowers;
    private final Facilities facilities;
    private final EraseBorrower eraseBorrower;
    private final BorrowerWire wire;
    private final Idempotency idempotency;
    private final CurrentCaller currentCaller;

    BorrowersController(
            EditBorrower editBorrower,
            Borrowers borrowers,
            Facilities facilities,
            EraseBorrower eraseBorrower,
            BorrowerWire wire,
            Idempotency idempotency,
            CurrentCaller currentCaller) {
        this.editBorrower = editBorrower;
        this.borrowers = borrowers;
        this.facilities = facilities;
        this.eraseBorrower = eraseBorrower;
        this.wire = wire;
        this.idempotency = idempotency;
        this.currentCaller = currentCaller;
    }

    @Override
    public ResponseEntity<BorrowerPageJson> listBorrowers(
            UUID facilityId, @Nullable String q, @Nullable String cursor, Integer limit) {
        requireStaff(facilityId);
        var page = Page.of(
                limit,
                fetchLimit ->
                        borrowers.list(facilityId, Objects.requireNonNullElse(q, ""), Page.after(cursor), fetchLimit),
                borrower -> new Cursor(borrower.createdAt(), borrower.residentId()));
        return ResponseEntity.ok(new BorrowerPageJson(wire.wire(facilityId, page.items()))
                .nextCursor(page.nextCursor())
                .groups(q == null && cursor == null ? borrowers.groups(facilityId) : null));
    }

    @Override
    public ResponseEntity<BorrowerJson> createBorrower(
            String idempotencyKey, UUID facilityId, BorrowerDetailsJson request) {
        requireStaff(facilityId);
        Borrower.Details details = wire.details(request);
        return idempotency.once(
                "createBorrower",
                idempotencyKey,
                List.of(facilityId, request),
                BorrowerJson.class,
                () -> ResponseEntity.status(HttpStatus.CREATED)
                        .body(wire.wire(BorrowerWire.saved(() -> borrowers.add(facilityId, details)))));
    }

    @Override
    public ResponseEntity<BorrowerJson> editBorrower(UUID facilityId, UUID residentId, BorrowerDetailsJson request) {
        requireStaff(facilityId);
        return switch (BorrowerWire.saved(() -> editBorrower.edit(
                facilityId, residentId, borrower -> wire.details(OmittedFields.keep(request, wire.wire(borrower)))))) {
            case EditBorrower.EditResult.Edited(Borrower borrower) -> ResponseEntity.ok(wire.wire(borrower));
            case EditBorrower.EditResult.Unknown _ -> throw Refusals.notFound();
            case EditBorrower.EditResult.PhoneIsLinked _ -> throw linked();
        };
    }

    @Override
    public ResponseEntity<Void> eraseBorrower(UUID facilityId, UUID residentId, Integer cancelsAtMost) {
        requireStaff(facilityId);
        try {
            return switch (eraseBorrower.erase(facilityId, residentId, cancelsAtMost)) {
                case ERASED -> ResponseEntity.noContent().build();
                case UNKNOWN -> throw Refusals.notFound();
                case LINKED -> throw linked();
                case IS_OWED_CASH ->
                    throw Refusals.conflict("borrower_is_owed_cash", "The facility owes the borrower cash");
                case HAS_LOANS ->
                    throw Refusals.conflict("borrower_has_loans", "The borrower has not returned everything");
            };
        } catch (BookingsAffected affected) {
            throw Refusals.bookingsAffected(affected.bookingIds(), affected.waiting());
        }
    }

    private static ProblemException linked() {
        return Refusals.conflict("borrower_linked", "The record is linked to an account");
    }

    private void requireStaff(UUID facilityId) {
        Caller caller = currentCaller.get();
        caller.require(Role.KEEPER, Role.OPERATOR);
        Refusals.requireKeeper(caller, facilityId);
        if (facilities.find(facilityId).isEmpty()) {
            throw Refusals.notFound();
        }
    }
}
