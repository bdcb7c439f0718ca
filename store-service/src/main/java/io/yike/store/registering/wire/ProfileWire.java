package io.yike.store.registering.wire;

import static io.yike.kit.wire.WireValues.wireValue;

import io.yike.contracts.store.model.DayJson;
import io.yike.contracts.store.model.HeldLicenceJson;
import io.yike.contracts.store.model.HoursExceptionJson;
import io.yike.contracts.store.model.HoursJson;
import io.yike.contracts.store.model.LicenceJson;
import io.yike.contracts.store.model.OpeningJson;
import io.yike.contracts.store.model.SellerJson;
import io.yike.contracts.store.model.WeeklyOpeningJson;
import io.yike.kit.problem.Problem;
import io.yike.kit.problem.ProblemException;
import io.yike.kit.time.Holidays;
import io.yike.kit.time.Opening;
import io.yike.kit.time.OpeningHours;
import io.yike.kit.wire.WireValues;
import io.yike.store.registering.domain.Licence;
import io.yike.store.registering.domain.Profile;
import io.yike.store.registering.domain.Seller;
import io.yike.store.registering.domain.Store;
import io.yike.store.wire.Wire;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Converts the public parts of a store's profile to JSON, and hours from JSON.
public final class ProfileWire {

    private ProfileWire() {}

    /// Returns the part of the profile that is public. That excludes the pictures of a retired store's licences.
    ///
    /// @param seller the store's current or former details
    public static SellerJson seller(Store store, Seller seller) {
        Profile profile = store.profile();
        List<HeldLicenceJson> licences = licences(profile.licences());
        if (store.isRetired()) {
            licences.forEach(licence -> licence.setPhotoId(null));
        }
        return new SellerJson()
                .storeId(store.id())
                .name(seller.name())
                .secondName(seller.names().secondName())
                .legalName(seller.names().legalName())
                .registrationNumber(seller.names().registrationNumber())
                .registrationPhotoId(store.isRetired() ? null : seller.names().registrationPhotoId())
                .address(seller.address())
                .secondAddress(seller.names().secondAddress())
                .point(Wire.point(profile.point()))
                .timeZone(profile.zone().getId())
                .hours(hours(profile.hours().withHolidaysAsExceptions()))
                .unattended(unattended(profile))
                .capabilities(profile.capabilities().keySet().stream()
                        .sorted()
                        .map(Wire::capability)
                        .toList())
                .sendsParcels(profile.sendsParcels() ? Boolean.TRUE : null)
                .retired(store.isRetired() ? Boolean.TRUE : null)
                .licences(licences);
    }

    /// Returns true for an unattended store, and otherwise null, so that the JSON field is omitted.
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
        Holidays holidays = hours.holidays();
        HoursJson wire = new HoursJson(weekly)
                .followsHolidays(holidays.followed() ? null : Boolean.FALSE)
                .holidays(
                        holidays.dates().isEmpty()
                                ? null
                                : holidays.dates().stream().sorted().toList());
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

    /// Converts and validates hours that can follow the holidays.
    ///
    /// @param before the saved hours, whose holidays stay; null if there are none
    /// @param closeOnHolidays applies if neither the request nor the saved hours have a choice
    public static OpeningHours parseHoursAfter(HoursJson wire, @Nullable OpeningHours before, boolean closeOnHolidays) {
        Holidays saved = before == null ? new Holidays(closeOnHolidays, Set.of()) : before.holidays();
        return parseHours(wire, "hours")
                .with(new Holidays(
                        Objects.requireNonNullElse(wire.getFollowsHolidays(), saved.followed()), saved.dates()));
    }

    /// Converts and validates the hours in a request.
    ///
    /// @param field the field that a problem names
    public static OpeningHours parseHours(HoursJson wire, String field) {
        Map<DayOfWeek, List<Opening>> weekly = new EnumMap<>(DayOfWeek.class);
        for (WeeklyOpeningJson opening : wire.getWeekly()) {
            weekly.computeIfAbsent(DayOfWeek.valueOf(opening.getDay().name()), _ -> new ArrayList<>())
                    .add(opening(opening.getOpens(), opening.getCloses(), field));
        }
        Map<LocalDate, List<Opening>> exceptions = new HashMap<>();
        List<HoursExceptionJson> exceptionsJson = wire.getExceptions();
        for (int i = 0; exceptionsJson != null && i < exceptionsJson.size(); i++) {
            List<Opening> openings = exceptionsJson.get(i).getOpenings().stream()
                    .map(opening -> opening(opening.getOpens(), opening.getCloses(), field))
                    .toList();
            if (exceptions.put(exceptionsJson.get(i).getDate(), openings) != null) {
                throw Wire.refused(field + ".exceptions[" + i + "]", "duplicate_entry", "An entry is listed twice");
            }
        }
        OpeningHours hours = new OpeningHours(weekly, exceptions);
        if (hours.overlap()) {
            throw Wire.refused(field, "hours_overlap", "Opening hours overlap");
        }
        return hours;
    }

    public static Opening opening(String opens, String closes, String field) {
        int opensMinute = WireValues.minute(opens);
        if (opensMinute == Opening.MINUTES_PER_DAY) {
            throw new ProblemException(
                    Problem.malformed(field, "malformed", "An opening period cannot start at 24:00"));
        }
        return new Opening(opensMinute, WireValues.minute(closes));
    }

    public static List<HeldLicenceJson> licences(Map<Licence, Profile.HeldLicence> licences) {
        return licences.entrySet().stream()
                .sorted(Map.Entry.comparingByKey())
                .map(entry -> new HeldLicenceJson(
                                LicenceJson.fromValue(wireValue(entry.getKey())),
                                entry.getValue().number())
                        .validUntil(entry.getValue().validUntil())
                        .photoId(entry.getValue().photoId()))
                .toList();
    }
}
