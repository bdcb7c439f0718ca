package io.yike.booking.dispensing;

import io.yike.booking.facilities.domain.Facility;
import io.yike.kit.id.Ids;
import io.yike.kit.name.BilingualName;
import java.time.Clock;
import java.time.LocalDate;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/// Lets a keeper create and edit medicines, and add and recall their lots.
@Component
class ManageMedicines {

    private final Medicines medicines;
    private final Ids ids;
    private final Clock clock;

    ManageMedicines(Medicines medicines, Ids ids, Clock clock) {
        this.medicines = medicines;
        this.ids = ids;
        this.clock = clock;
    }

    @Transactional
    public Medicine create(Facility facility, BilingualName names, int perPersonPerDay, @Nullable Integer perDay) {
        Medicine medicine =
                new Medicine(ids.next(), facility.id(), names, perPersonPerDay, perDay, false, 1, clock.instant());
        medicines.add(medicine);
        return medicine;
    }

    /// Saves an edited medicine. Returns empty if a concurrent edit has changed its version.
    @Transactional
    public Optional<Medicine> edit(Medicine edited) {
        return medicines.save(edited) ? Optional.of(edited) : Optional.empty();
    }

    /// The outcome of adding a lot.
    public sealed interface AddLotResult {

        record Added(Lot lot) implements AddLotResult {}

        record CodeTaken() implements AddLotResult {}

        record Expired() implements AddLotResult {}
    }

    /// Adds a lot to the stock, unless it has expired or its code is taken.
    @Transactional
    public AddLotResult addLot(Facility facility, Medicine medicine, String code, LocalDate expiresOn, int quantity) {
        Lot lot = new Lot(ids.next(), medicine.id(), code, expiresOn, quantity, quantity, null);
        if (!lot.isDispensableOn(clock.instant().atZone(facility.zone()).toLocalDate())) {
            return new AddLotResult.Expired();
        }
        return medicines.addLot(lot) ? new AddLotResult.Added(lot) : new AddLotResult.CodeTaken();
    }

    /// Stops all dispensing from the lot. A concurrent dispensing either commits before the recall or does not use the
    /// lot.
    @Transactional
    public Lot recall(UUID lotId, String reason) {
        medicines.recall(lotId, reason, clock.instant());
        return medicines.findLot(lotId).orElseThrow();
    }
}
