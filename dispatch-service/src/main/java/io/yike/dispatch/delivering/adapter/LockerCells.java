package io.yike.dispatch.delivering.adapter;

import io.yike.contracts.booking.client.CellsApi;
import io.yike.contracts.booking.model.CellCodeJson;
import io.yike.contracts.booking.model.CellOpeningWishJson;
import io.yike.contracts.booking.model.CellUseJson;
import io.yike.kit.http.ServiceClients;
import io.yike.kit.http.ServiceUnavailable;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;
import org.springframework.web.client.HttpClientErrorException;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/// Cells of lockers, asked of booking-service each time: codes are never kept here. Not in a transaction.
/// Without an answer the courier has the place only, and asks again.
@Component
class LockerCells {

    private static final Logger log = LoggerFactory.getLogger(LockerCells.class);

    private static final JsonMapper MAPPER = JsonMapper.shared();

    private static final Set<String> DO_NOT_OPEN = Set.of("no_lock", "lock_refuses");

    private final CellsApi cells;

    LockerCells(ServiceClients clients) {
        this.cells = clients.create(CellsApi.class, "booking-service");
    }

    /// Empty while booking-service cannot be asked, or has no code to put the bag in.
    Optional<Codes> codes(UUID holdId) {
        try {
            CellCodeJson answer = cells.getCellCode(holdId).getBody();
            return answer == null || answer.getUse() != CellUseJson.DROP
                    ? Optional.empty()
                    : Optional.of(new Codes(answer.getCode(), answer.getOfflineCode()));
        } catch (HttpClientErrorException | ServiceUnavailable away) {
            log.warn("Fetching the cell codes of hold {} from booking-service failed: {}", holdId, away.toString());
            return Optional.empty();
        }
    }

    /// Opens the cell to put the bag in; it is delivered when booking-service says so.
    ///
    /// @param byOfflineCode it was opened with what the lock knows by itself
    Opening open(UUID holdId, boolean byOfflineCode) {
        try {
            cells.openCell(holdId, new CellOpeningWishJson().byOfflineCode(byOfflineCode));
            return Opening.OPEN;
        } catch (HttpClientErrorException refused) {
            log.info("booking-service refused to open the cell of hold {}: {}", holdId, refused.toString());
            return DO_NOT_OPEN.contains(code(refused)) ? Opening.DOES_NOT_OPEN : Opening.NOT_TO_BE_OPENED;
        } catch (ServiceUnavailable away) {
            log.warn("Opening the cell of hold {} through booking-service failed: {}", holdId, away.toString());
            return Opening.NO_ANSWER;
        }
    }

    /// The problem's code; empty where the answer is no problem of ours.
    private static String code(HttpClientErrorException refused) {
        try {
            return MAPPER.readTree(refused.getResponseBodyAsString())
                    .path("code")
                    .asString("");
        } catch (JacksonException noProblem) {
            log.warn(
                    "booking-service rejected the request without problem details: {}", noProblem.getOriginalMessage());
            return "";
        }
    }

    /// What opens the cell.
    ///
    /// @param offlineCode what the lock knows by itself, when its provider could not be reached
    record Codes(String code, @Nullable String offlineCode) {

        /// Neither may reach a log.
        @Override
        public String toString() {
            return "Codes[]";
        }
    }

    enum Opening {
        OPEN,
        /// The hold is over, or for something else.
        NOT_TO_BE_OPENED,
        /// There is no lock that is reached from afar, or it refuses.
        DOES_NOT_OPEN,
        /// Nobody knows.
        NO_ANSWER
    }
}
