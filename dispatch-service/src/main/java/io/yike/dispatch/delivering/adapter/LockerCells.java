package io.yike.dispatch.delivering.adapter;

import io.yike.contracts.booking.client.CellsApi;
import io.yike.contracts.booking.model.CellCodeJson;
import io.yike.contracts.booking.model.CellOpeningWishJson;
import io.yike.contracts.booking.model.CellUseJson;
import io.yike.kit.http.ServiceClients;
import io.yike.kit.problem.ServiceUnavailable;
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

/// Calls booking-service for locker cells; their codes are never stored here. Do not call it in a transaction. If the
/// call fails, the courier gets only the locker's location, and retries.
@Component
class LockerCells {

    private static final Logger log = LoggerFactory.getLogger(LockerCells.class);

    private static final JsonMapper MAPPER = JsonMapper.shared();

    private static final Set<String> LOCK_FAILURE_CODES = Set.of("no_lock", "lock_refuses");

    private final CellsApi cells;

    LockerCells(ServiceClients clients) {
        this.cells = clients.create(CellsApi.class, "booking-service");
    }

    /// Returns the cell's codes; empty if booking-service is unavailable or has no code for depositing the bag.
    Optional<Codes> codes(UUID holdId) {
        try {
            CellCodeJson response = cells.getCellCode(holdId).getBody();
            return response == null || response.getUse() != CellUseJson.DROP
                    ? Optional.empty()
                    : Optional.of(new Codes(response.getCode(), response.getOfflineCode()));
        } catch (HttpClientErrorException | ServiceUnavailable unavailable) {
            log.warn(
                    "Fetching the cell codes of hold {} from booking-service failed: {}",
                    holdId,
                    unavailable.toString());
            return Optional.empty();
        }
    }

    /// Opens the cell for depositing the bag. This alone does not complete the delivery.
    ///
    /// @param byOfflineCode whether the courier has opened it with the lock's offline code
    Opening open(UUID holdId, boolean byOfflineCode) {
        try {
            cells.openCell(holdId, new CellOpeningWishJson().byOfflineCode(byOfflineCode));
            return Opening.OPEN;
        } catch (HttpClientErrorException refused) {
            log.info("booking-service refused to open the cell of hold {}: {}", holdId, refused.toString());
            return LOCK_FAILURE_CODES.contains(code(refused)) ? Opening.DOES_NOT_OPEN : Opening.NOT_ALLOWED;
        } catch (ServiceUnavailable unavailable) {
            log.warn("Opening the cell of hold {} through booking-service failed: {}", holdId, unavailable.toString());
            return Opening.UNAVAILABLE;
        }
    }

    /// Returns the problem code; empty if the response has no problem details.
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

    /// The codes that open a cell.
    ///
    /// @param offlineCode the code that the lock accepts without a connection to its provider
    record Codes(String code, @Nullable String offlineCode) {

        /// Omits both codes, which must never be logged.
        @Override
        public String toString() {
            return "Codes[]";
        }
    }

    enum Opening {
        OPEN,
        /// The hold has ended, or is not for depositing a bag.
        NOT_ALLOWED,
        /// The cell has no remote lock, or the lock refuses.
        DOES_NOT_OPEN,
        /// booking-service is unavailable, so the outcome is unknown.
        UNAVAILABLE
    }
}
