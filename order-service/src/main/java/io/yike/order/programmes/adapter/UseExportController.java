package io.yike.order.programmes.adapter;

import io.yike.contracts.order.api.ProgrammeExportsApi;
import io.yike.contracts.store.client.StoresApi;
import io.yike.contracts.store.model.StoreJson;
import io.yike.csv.Csv;
import io.yike.kit.http.ServiceClients;
import io.yike.kit.page.Cursor;
import io.yike.kit.problem.ServiceUnavailable;
import io.yike.order.OrderSettings;
import io.yike.order.programmes.ProgrammeUses;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.validation.constraints.Pattern;
import java.io.IOException;
import java.io.Writer;
import java.time.Instant;
import java.time.LocalDate;
import java.time.YearMonth;
import java.time.format.DateTimeFormatter;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.client.HttpClientErrorException;

/// Streams a month's uses as CSV. The generated interface would hold the whole file in memory.
@RestController
class UseExportController {

    private static final int ROWS_AT_ONCE = 1_000;
    private static final String HEADER = Csv.header(("day,placed_at,ended_at,order_id,state,store_id,store,"
                    + "resident_id,reference,name,household,named_by,pieces,currency,member_pays,subsidy,"
                    + "member_refunded,member_paid")
            .split(",", -1));
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss", Locale.ROOT);

    private final ProgrammeAccess access;
    private final ProgrammeUses uses;
    private final StoresApi stores;
    private final OrderSettings settings;

    UseExportController(ProgrammeAccess access, ProgrammeUses uses, ServiceClients clients, OrderSettings settings) {
        this.access = access;
        this.uses = uses;
        this.stores = clients.create(StoresApi.class, "store-service");
        this.settings = settings;
    }

    @GetMapping(
            path = ProgrammeExportsApi.PATH_EXPORT_PROGRAMME_USES,
            produces = {"text/csv", "application/problem+json"})
    void exportProgrammeUses(
            @PathVariable("programmeId") UUID programmeId,
            @RequestParam("month") @Pattern(regexp = "20[0-9]{2}-(0[1-9]|1[0-2])") String month,
            HttpServletResponse response)
            throws IOException {
        UUID id = access.get(programmeId).id();
        Map<UUID, String> storeNames = new HashMap<>();
        response.setContentType("text/csv;charset=UTF-8");
        response.setHeader(HttpHeaders.CONTENT_DISPOSITION, "attachment; filename=\"uses-%s.csv\"".formatted(month));
        Writer file = response.getWriter();
        file.write(HEADER);
        Cursor after = null;
        List<ProgrammeUses.Use> rows;
        do {
            rows = uses.list(id, YearMonth.parse(month), after, ROWS_AT_ONCE);
            for (ProgrammeUses.Use use : rows) {
                UUID storeId = use.storeId();
                file.write(row(use, storeId == null ? "" : storeNames.computeIfAbsent(storeId, this::storeName)));
                after = use.cursor();
            }
        } while (rows.size() == ROWS_AT_ONCE);
    }

    /// Returns the store's name, or an empty string if store-service does not respond. The file has the store's id
    /// in any case.
    private String storeName(UUID storeId) {
        try {
            StoreJson store = stores.getStore(storeId).getBody();
            return store == null ? "" : store.getName();
        } catch (ServiceUnavailable | HttpClientErrorException _) {
            return "";
        }
    }

    private String row(ProgrammeUses.Use use, String storeName) {
        String pieces = use.pieces().entrySet().stream()
                .map(entry -> entry.getValue() + " × " + entry.getKey())
                .collect(Collectors.joining("; "));
        return Csv.row(
                LocalDate.ofInstant(use.dueAt(), settings.zone()),
                time(use.placedAt()),
                time(use.endedAt()),
                use.orderId(),
                use.state(),
                use.storeId(),
                storeName,
                use.residentId(),
                use.reference(),
                use.name(),
                use.household(),
                use.namedBy(),
                pieces,
                settings.currency(),
                Csv.major(use.memberPays(), settings.currency()),
                Csv.major(use.subsidy(), settings.currency()),
                Csv.major(use.memberRefunded(), settings.currency()),
                Csv.major(use.memberPaid(), settings.currency()));
    }

    private String time(@Nullable Instant at) {
        return at == null ? "" : TIME.format(at.atZone(settings.zone()));
    }
}
