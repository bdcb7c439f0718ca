package io.yike.booking.calendars;

import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;
import net.fortuna.ical4j.data.FoldingWriter;
import net.fortuna.ical4j.model.ComponentList;
import net.fortuna.ical4j.model.Property;
import net.fortuna.ical4j.model.PropertyList;
import net.fortuna.ical4j.model.component.CalendarComponent;
import net.fortuna.ical4j.model.component.Observance;
import net.fortuna.ical4j.model.component.Standard;
import net.fortuna.ical4j.model.component.VEvent;
import net.fortuna.ical4j.model.component.VTimeZone;
import net.fortuna.ical4j.model.property.DtEnd;
import net.fortuna.ical4j.model.property.DtStamp;
import net.fortuna.ical4j.model.property.DtStart;
import net.fortuna.ical4j.model.property.Location;
import net.fortuna.ical4j.model.property.ProdId;
import net.fortuna.ical4j.model.property.Sequence;
import net.fortuna.ical4j.model.property.Summary;
import net.fortuna.ical4j.model.property.TzId;
import net.fortuna.ical4j.model.property.TzOffsetFrom;
import net.fortuna.ical4j.model.property.TzOffsetTo;
import net.fortuna.ical4j.model.property.Uid;
import net.fortuna.ical4j.model.property.XProperty;
import net.fortuna.ical4j.model.property.immutable.ImmutableCalScale;
import net.fortuna.ical4j.model.property.immutable.ImmutableStatus;
import net.fortuna.ical4j.model.property.immutable.ImmutableVersion;
import org.jspecify.annotations.Nullable;

/// An iCalendar file (RFC 5545). The standard requires at least one component, so the file always has a time zone,
/// even without bookings.
record Calendar(String name, List<Entry> entries) {

    public Calendar {
        entries = List.copyOf(entries);
    }

    /// The calendar event of one booking.
    ///
    /// @param isConfirmed false while the booking is only held or requested
    /// @param changedAt when the booking last changed
    /// @param version increases with each change, so that a calendar app replaces its older copy
    public record Entry(
            UUID bookingId,
            Instant start,
            Instant end,
            String summary,
            @Nullable String location,
            boolean isConfirmed,
            Instant changedAt,
            long version) {}

    /// Renders the calendar with CRLF line endings. The same entries always give the same text.
    public String text() {
        List<CalendarComponent> components = new ArrayList<>(List.of(utcZone()));
        entries.forEach(entry -> components.add(event(entry)));
        PropertyList properties = new PropertyList(List.of(
                ImmutableVersion.VERSION_2_0,
                new ProdId("-//Yike//booking-service//EN"),
                ImmutableCalScale.GREGORIAN,
                new XProperty("X-WR-CALNAME", withLineFeeds(name))));
        return new net.fortuna.ical4j.model.Calendar(properties, new ComponentList<>(components))
                .toString()
                .lines()
                .map(Calendar::folded)
                .collect(Collectors.joining("\r\n", "", "\r\n"));
    }

    /// The standard limits a line to 75 bytes. ical4j counts characters, and a Chinese one has three bytes.
    private static String folded(String line) {
        boolean isAscii = line.chars().allMatch(letter -> letter < 0x80);
        StringWriter text = new StringWriter();
        try (Writer folding = new FoldingWriter(text, FoldingWriter.MAX_FOLD_LENGTH / (isAscii ? 1 : 3))) {
            folding.write(line);
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
        return text.toString();
    }

    private static VTimeZone utcZone() {
        Observance standard = new Standard(new PropertyList(List.of(
                new DtStart<>(LocalDate.EPOCH.atStartOfDay()),
                new TzOffsetFrom(ZoneOffset.UTC),
                new TzOffsetTo(ZoneOffset.UTC))));
        return new VTimeZone(new PropertyList(List.of(new TzId("Etc/UTC"))), new ComponentList<>(List.of(standard)));
    }

    private static VEvent event(Entry entry) {
        List<Property> properties = new ArrayList<>(List.of(
                new Uid(entry.bookingId() + "@yike"),
                new DtStamp(entry.changedAt()),
                new DtStart<>(entry.start()),
                new DtEnd<>(entry.end()),
                new Sequence(Math.toIntExact(entry.version())),
                new Summary(withLineFeeds(entry.summary()))));
        String location = entry.location();
        if (location != null) {
            properties.add(new Location(withLineFeeds(location)));
        }
        properties.add(entry.isConfirmed() ? ImmutableStatus.VEVENT_CONFIRMED : ImmutableStatus.VEVENT_TENTATIVE);
        return new VEvent(new PropertyList(properties));
    }

    /// ical4j does not escape a carriage return without a line feed.
    private static String withLineFeeds(String text) {
        return text.replaceAll("\r\n?", "\n");
    }
}
