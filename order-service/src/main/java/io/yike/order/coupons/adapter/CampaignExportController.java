package io.yike.order.coupons.adapter;

import io.yike.contracts.order.api.CampaignExportsApi;
import io.yike.csv.Csv;
import io.yike.kit.page.Cursor;
import io.yike.order.OrderSettings;
import io.yike.order.coupons.CampaignReports;
import io.yike.order.coupons.domain.Campaign;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.io.Writer;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;

/// Streams a campaign's uses as CSV. The generated interface would hold the whole file in memory.
@RestController
class CampaignExportController {

    private static final int ROWS_AT_ONCE = 1_000;
    private static final String HEADER = Csv.header(("placed_at,ended_at,order_id,order_number,state,store_id,store,"
                    + "at_counter,coupon_returned_at,currency,goods_ordered,goods,paid")
            .split(",", -1));
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss", Locale.ROOT);

    private final CampaignAccess access;
    private final CampaignReports reports;
    private final OrderSettings settings;

    CampaignExportController(CampaignAccess access, CampaignReports reports, OrderSettings settings) {
        this.access = access;
        this.reports = reports;
        this.settings = settings;
    }

    @GetMapping(
            path = CampaignExportsApi.PATH_EXPORT_CAMPAIGN_USES,
            produces = {"text/csv", "application/problem+json"})
    void exportCampaignUses(@PathVariable("campaignId") UUID campaignId, HttpServletResponse response)
            throws IOException {
        Campaign campaign = access.reportable(campaignId);
        response.setContentType("text/csv;charset=UTF-8");
        response.setHeader(
                HttpHeaders.CONTENT_DISPOSITION,
                "attachment; filename=\"coupons-%s.csv\""
                        .formatted(campaign.terms().from()));
        Writer file = response.getWriter();
        file.write(HEADER);
        Instant from = access.usesVisibleFrom(campaign);
        Cursor after = null;
        List<CampaignReports.Use> uses;
        do {
            uses = reports.uses(campaign.id(), after, ROWS_AT_ONCE);
            for (CampaignReports.Use use : uses) {
                if (!use.usedAt().isBefore(from)) {
                    file.write(row(use));
                }
                after = use.cursor();
            }
        } while (uses.size() == ROWS_AT_ONCE);
    }

    private String row(CampaignReports.Use use) {
        String currency = settings.currency();
        return Csv.row(
                time(use.usedAt()),
                time(use.endedAt()),
                use.orderId(),
                use.number(),
                use.state(),
                use.storeId(),
                use.storeName(),
                use.atCounter(),
                time(use.releasedAt()),
                currency,
                Csv.major(use.goodsOrdered(), currency),
                Csv.major(use.goods(), currency),
                Csv.major(use.paid(), currency));
    }

    private String time(@Nullable Instant at) {
        return at == null ? "" : TIME.format(at.atZone(settings.zone()));
    }
}
