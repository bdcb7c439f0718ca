package io.yike.booking;

import static org.assertj.core.api.Assertions.assertThat;

import io.yike.kit.testing.ApiResponse;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import tools.jackson.databind.JsonNode;

/// Tests what a client that keeps a copy of a facility's bookings and resources is told.
class FacilityChangesIT extends AtTheToolShed {

    @Autowired
    private DataSource database;

    private String revision = "";

    private JsonNode poll() {
        ApiResponse changes = ok(keeper.get(shed.path + "/changes?since=" + revision));
        revision = changes.text("/revision");
        return changes.json();
    }

    /// Polls, and returns a field of each changed booking or resource.
    private List<String> changed(String list, String pointer) {
        JsonNode changes = poll();
        assertThat(changes.path("complete").asBoolean()).isTrue();
        return changes.path(list)
                .valueStream()
                .map(each -> each.at(pointer).asString("-"))
                .toList();
    }

    @Test
    void returnsOnlyWhatHasChangedAtTheFacility() {
        shed.lend(shed.unit(), Map.of());
        UUID unit = shed.unit();
        ToolShed other = ToolShed.open(api, TestFacility.nineToFive());
        assertThat(poll().path("complete").asBoolean()).isFalse();

        other.lend(other.unit(), Map.of());
        UUID loan = shed.lend(unit, Map.of());

        assertThat(changed("bookings", "/bookingId")).containsExactly(loan.toString());
        assertThat(changed("bookings", "/bookingId")).isEmpty();
        takeBack(loan, unit.toString());
        assertThat(changed("bookings", "/state")).containsExactly("completed");
        facility.unit(facility.items("Saw", 0), "S-1");
        assertThat(changed("resources", "/units/0/code")).containsExactly("S-1");
    }

    @Test
    void reportsATimerAndAChangeThatKeepsTheVersion() {
        UUID lin = shed.borrower(Map.of("name", "Lin"));
        UUID loan = shed.lend(shed.unit(), Map.of("residentId", lin, "dueOn", day(0)));
        poll();

        ok(keeper.put(shed.path + "/borrowers/" + lin, Map.of("name", "Lin Na")));
        assertThat(changed("bookings", "/residentName")).containsExactly("Lin Na");

        goTo(0, 18);
        events.await("booking.overdue.v1", loan);
        assertThat(changed("bookings", "/state")).containsExactly("overdue");
    }

    @Test
    void aLateCommitIsNotMissedAndHoldsBackNoOther() throws SQLException {
        UUID late = shed.lend(shed.unit(), Map.of());
        UUID unit = shed.unit();
        poll();

        try (Connection slow = database.getConnection();
                PreparedStatement edit = slow.prepareStatement("update booking set people = 2 where id = ?")) {
            slow.setAutoCommit(false);
            edit.setObject(1, late);
            edit.executeUpdate();
            UUID early = shed.lend(unit, Map.of());
            assertThat(changed("bookings", "/bookingId")).containsExactly(early.toString());
            slow.commit();
        }

        assertThat(changed("bookings", "/bookingId")).containsExactly(late.toString());
    }

    @Test
    void isIncompleteAfterAnUnknownRevisionOrTooManyChanges() {
        poll();
        String time = revision.substring(0, revision.indexOf('-'));
        for (String unknown : List.of("nonsense", revision.replace(time, "1"), time + "-999999999999")) {
            revision = unknown;
            assertThat(poll().path("complete").asBoolean()).as(unknown).isFalse();
        }

        ok(keeper.post(
                shed.path + "/imports/tools",
                IntStream.rangeClosed(0, 1_000)
                        .mapToObj(at -> "T-%s,Tool %<s\n".formatted(at))
                        .collect(Collectors.joining("", "Label,Name\n", "")),
                "text/csv"));

        assertThat(poll().path("complete").asBoolean()).isFalse();
        assertThat(changed("resources", "/name")).isEmpty();
    }
}
