package io.yike.city.holidays;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.yike.facts.CityFacts;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class HolidayCalendarTest {

    private static final CityFacts BERLIN = CityFacts.read(
            key -> Map.of("country", "DE", "zone", "Europe/Berlin").getOrDefault(key, ""));

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            DTSTART;VALUE=DATE:20270101                                        | 2027-01-01
            DTSTART;VALUE=DATE:20270101 DTEND;VALUE=DATE:20270102              | 2027-01-01
            DTSTART:20270101 DTEND:20270101                                    | 2027-01-01
            DTSTART:20261228 DTEND:20261231                                    | 2026-12-29 2026-12-30
            DTSTART:20270101 DURATION:P2D                                      | 2027-01-01 2027-01-02
            DTSTART:20261231T230000Z DTEND:20270101T230000Z                    | 2027-01-01
            DTSTART;TZID="W.Europe":20270101T000000 DTEND:20270101T235959      | 2027-01-01
            DTSTART:19700501 RRULE:FREQ=YEARLY                                 | 2027-05-01 2028-05-01
            DTSTART:19700501 RRULE:FREQ=YEARLY;UNTIL=20271231T000000Z          | 2027-05-01
            DTSTART:19700501 RRULE:FREQ=YEARLY EXDATE:20270501 RDATE:20270503  | 2027-05-03 2028-05-01
            DTSTART:20201126 RRULE:FREQ=YEARLY;BYMONTH=11;BYDAY=4TH            | 2027-11-25 2028-11-23
            DTSTART:20270101 BEGIN:VALARM DURATION:P5D END:VALARM X-ODD        | 2027-01-01
            DTSTART:20270101 STATUS:CANCELLED                                  | ''
            DTSTART:20260101T090000                                            | ''
            """)
    void readsTheDaysOfAnEvent(String lines, String dates) throws Exception {
        HolidayCalendar calendar = read(file(lines).getBytes(UTF_8));

        assertThat(calendar.holidays().stream()
                        .map(day -> day.date().toString())
                        .collect(Collectors.joining(" ")))
                .isEqualTo(dates);
        assertThat(calendar.skipped()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "DTSTART:20270101T090000 DTEND:20270101T180000",
                "DTSTART:20270101 DTEND:20270601",
                "DTSTART:20270101 RRULE:FREQ=SECONDLY",
                "DTSTART:20271345",
                "DTSTART:20270101 SUMMARY:元旦（班）"
            })
    void namesAnEventThatGivesNoHoliday(String lines) throws Exception {
        HolidayCalendar calendar = read(file(lines).getBytes(UTF_8));

        assertThat(calendar.holidays()).isEmpty();
        assertThat(calendar.skipped()).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            X-APPLE-SPECIAL-DAY:WORK-HOLIDAY                      | 1
            SUMMARY:元旦（休）                                    | 1
            SUMMARY:元旦 假期 第1天/共3天                         | 1
            DESCRIPTION:Public holiday                            | 1
            DESCRIPTION;ALTREP="data:a;b":Gesetzlicher Feiertag   | 1
            DESCRIPTION:National holiday -  The "first day        | 1
            SUMMARY:小寒                                          | 0
            SUMMARY:『儿童节 部分公民假期』                       | 0
            SUMMARY:妇女节 放假半天                               | 0
            DESCRIPTION:Observance\\nIt is not a public holiday   | 0
            DESCRIPTION:Public holiday in Bavaria                 | 0
            DESCRIPTION;ALTREP="broken                            | 0
            CATEGORIES:Holidays                                   | 0
            """)
    void onlyAMarkedDayIsADayOff(String line, int daysOff) throws Exception {
        HolidayCalendar calendar =
                read(file("DTSTART:20270101 LINE").replace("LINE", line).getBytes(UTF_8));

        assertThat(calendar.holidays()).hasSize(1);
        assertThat(calendar.daysOff()).hasSize(daysOff);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "DTSTART:20270204 X-APPLE-SPECIAL-DAY:ALTERNATE-WORKDAY",
                "DTSTART:20270204 SUMMARY:【班】春节",
                "DTSTART:20270204 DESCRIPTION:调休上班",
                "DTSTART:20270204T090000 DTEND:20270204T180000 SUMMARY:春节假期补班"
            })
    void aWorkingDayOverridesTheOtherEventsOfItsDate(String lines) throws Exception {
        HolidayCalendar calendar = read(file("DTSTART:20270204 SUMMARY:春节（休） END:VEVENT BEGIN:VEVENT " + lines)
                .getBytes(UTF_8));

        assertThat(calendar.holidays()).isEmpty();
        assertThat(calendar.workingDays()).extracting(Holiday::date).containsExactly(LocalDate.of(2027, 2, 4));
    }

    @Test
    void saysWhenAPastCalendarEnded() throws Exception {
        assertThat(read(file("DTSTART:20251001 DTEND:20251009").getBytes(UTF_8)).endedOn())
                .isEqualTo("2025-10-08");
        assertThat(read(file("DTSTART:20251001 RRULE:FREQ=YEARLY").getBytes(UTF_8))
                        .endedOn())
                .isNull();
    }

    @Test
    void aMovedRepetitionReplacesTheOriginal() throws Exception {
        String file = file("UID:a DTSTART:20260501 RRULE:FREQ=YEARLY;COUNT=2 END:VEVENT"
                + " BEGIN:VEVENT UID:a RECURRENCE-ID:20270501 DTSTART:20270503");

        assertThat(read(file.getBytes(UTF_8)).holidays()).containsExactly(new Holiday(LocalDate.of(2027, 5, 3), ""));
    }

    @Test
    void readsANameInAnyCommonEncodingAndFolding() throws Exception {
        String file = file("DTSTART:20270106 SUMMARY;LANGUAGE=de:Könige\\,drei");
        byte[] foldedInALetter = new String(file.getBytes(UTF_8), ISO_8859_1)
                .replace("Ã", "Ã\r\n ")
                .getBytes(ISO_8859_1);

        for (byte[] content : List.of(
                foldedInALetter,
                file.getBytes(ISO_8859_1),
                file.getBytes(UTF_16),
                ("\uFEFF" + file.replace("\r\n", "\n\n")).getBytes(UTF_8))) {
            assertThat(read(content).holidays()).extracting(Holiday::name).containsExactly("Könige,drei");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "date;name", "BEGIN:VCALENDAR\nBEGIN:VEVENT\nDTSTART:20270101\n"})
    void refusesAnotherFormatAndAFileThatWasCutOff(String file) {
        assertThatThrownBy(() -> read(file.getBytes(UTF_8))).isInstanceOf(CalendarEvents.Unreadable.class);
    }

    private static String file(String lines) {
        return ("BEGIN:VCALENDAR VERSION:2.0 BEGIN:VEVENT " + lines + " END:VEVENT END:VCALENDAR ")
                .replace(" ", "\r\n");
    }

    private static HolidayCalendar read(byte[] content) throws CalendarEvents.Unreadable {
        return HolidayCalendar.read(content, BERLIN, LocalDate.of(2026, 12, 29));
    }
}
