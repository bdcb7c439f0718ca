package io.yike.booking.facilities.wire;

import io.yike.booking.facilities.Borrowers;
import io.yike.booking.facilities.domain.Borrower;
import io.yike.booking.wire.Refusals;
import io.yike.contracts.booking.model.BorrowerDetailsJson;
import io.yike.contracts.booking.model.BorrowerJson;
import io.yike.facts.CityFacts;
import io.yike.kit.wire.WireValues;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Supplier;
import org.springframework.stereotype.Component;

/// Maps borrowers to and from their API types.
@Component
public class BorrowerWire {

    private final Borrowers borrowers;
    private final CityFacts city;

    BorrowerWire(Borrowers borrowers, CityFacts city) {
        this.borrowers = borrowers;
        this.city = city;
    }

    public Borrower.Details details(BorrowerDetailsJson wire) {
        String typed = wire.getPhone();
        String number = wire.getNumber();
        return new Borrower.Details(
                wire.getName().strip(),
                typed == null
                        ? null
                        : city.phoneNumbers()
                                .toE164(typed)
                                .orElseThrow(() -> Refusals.unprocessable(
                                        "phone_invalid", "The phone number is not valid", "phone")),
                number == null ? null : number.strip());
    }

    /// Runs a change of a borrower, and refuses it if the member number is taken.
    public static <T> T saved(Supplier<T> change) {
        try {
            return change.get();
        } catch (Borrowers.NumberTaken taken) {
            throw Refusals.conflict("member_number_taken", "Another borrower has this member number", "number");
        }
    }

    public BorrowerJson wire(Borrower borrower) {
        return wire(borrower.facilityId(), List.of(borrower)).getFirst();
    }

    public List<BorrowerJson> wire(UUID facilityId, List<Borrower> all) {
        Map<UUID, Borrowers.OpenBookings> counts = borrowers.openBookings(
                facilityId, all.stream().map(Borrower::residentId).toList());
        return all.stream()
                .map(borrower -> {
                    Borrowers.OpenBookings open =
                            counts.getOrDefault(borrower.residentId(), Borrowers.OpenBookings.NONE);
                    return new BorrowerJson(
                                    borrower.residentId(),
                                    borrower.details().name(),
                                    borrower.groups(),
                                    borrower.isLinked(),
                                    open.inUse(),
                                    open.overdue(),
                                    open.upcoming(),
                                    WireValues.time(borrower.createdAt()))
                            .phone(borrower.details().phone())
                            .number(borrower.details().number());
                })
                .toList();
    }
}
