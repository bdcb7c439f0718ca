package io.yike.store.wire;

import static io.yike.kit.wire.WireValues.word;

import io.yike.contracts.store.model.DayJson;
import io.yike.contracts.store.model.HeldLicenceJson;
import io.yike.contracts.store.model.HoursExceptionJson;
import io.yike.contracts.store.model.HoursJson;
import io.yike.contracts.store.model.LicenceJson;
import io.yike.contracts.store.model.OpeningJson;
import io.yike.contracts.store.model.SellerJson;
import io.yike.contracts.store.model.WeeklyOpeningJson;
import io.yike.kit.time.OpeningHours;
import io.yike.kit.wire.WireValues;
import io.yike.store.registering.domain.Licence;
import io.yike.store.registering.domain.Profile;
import io.yike.store.registering.domain.Store;
import java.time.DayOfWeek;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Converts the public parts of a store's profile to JSON.
public final class ProfileWire {

    private ProfileWire() {}

    /// Returns the part of the profile that is public.
    public static SellerJson seller(Store store) {
        Profile profile = store.profile();
        return new SellerJson()
                .storeId(store.id())
                .name(profile.name())
                .secondName(profile.names().secondName())
                .legalName(profile.names().legalName())
                .registrationNumber(profile.names().registrationNumber())
                .address(profile.address())
                .point(Wire.point(profile.point()))
                .timeZone(profile.zone().getId())
                .hours(hours(profile.hours()))
                .unattended(unattended(profile))
                .licences(licences(profile.licences()));
    }

    /// Returns null for a store with staff, whose responses lack the field.
    public static @Nullable Boolean unattended(Profile profile) {
        return profile.unattended() ? Boolean.TRUE : null;
    }

    public static HoursJson hours(OpeningHours hours) {
        List<WeeklyOpeningJson> weekly = new ArrayList<>();
        for (DayOfWeek day : DayOfWeek.values()) {
            hours.weekly()
                    .getOrDefault(day, List.of())
                    .forEach(opening -> weekly.add(new WeeklyOpeningJson(
                            DayJson.valueOf(day.name()),
                            WireValues.clock(opening.opensMinute()),
                            WireValues.clock(opening.closesMinute()))));
        }
        HoursJson wire = new HoursJson(weekly);
        if (!hours.exceptions().isEmpty()) {
            wire.exceptions(hours.exceptions().entrySet().stream()
                    .sorted(Map.Entry.comparingByKey())
                    .map(entry -> new HoursExceptionJson(
                            entry.getKey(),
                            entry.getValue().stream()
                                    .map(opening -> new OpeningJson(
                                            WireValues.clock(opening.opensMinute()),
                                            WireValues.clock(opening.closesMinute())))
                                    .toList()))
                    .toList());
        }
        return wire;
    }

    public static List<HeldLicenceJson> licences(Map<Licence, Profile.HeldLicence> licences) {
        return licences.entrySet().stream()
                .sorted(Map.Entry.comparingByKey())
                .map(entry -> new HeldLicenceJson(
                                LicenceJson.fromValue(word(entry.getKey())),
                                entry.getValue().number())
                        .validUntil(entry.getValue().validUntil()))
                .toList();
    }
}
