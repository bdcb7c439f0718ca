package io.yike.order.coupons.adapter;

import io.yike.contracts.common.model.MoneyJson;
import io.yike.contracts.order.api.CampaignsApi;
import io.yike.contracts.order.model.CampaignEditJson;
import io.yike.contracts.order.model.CampaignJson;
import io.yike.contracts.order.model.CampaignPageJson;
import io.yike.contracts.order.model.CampaignReportJson;
import io.yike.contracts.order.model.CampaignStoreReportJson;
import io.yike.contracts.order.model.NewCampaignJson;
import io.yike.kit.http.EntityTag;
import io.yike.kit.http.FixedFields;
import io.yike.kit.id.Ids;
import io.yike.kit.idempotency.Idempotency;
import io.yike.kit.page.Cursor;
import io.yike.kit.page.Page;
import io.yike.kit.security.Caller;
import io.yike.kit.security.Party;
import io.yike.kit.security.Role;
import io.yike.kit.wire.WireValues;
import io.yike.order.OrderSettings;
import io.yike.order.coupons.CampaignReports;
import io.yike.order.coupons.Campaigns;
import io.yike.order.coupons.EditCampaign;
import io.yike.order.coupons.domain.Campaign;
import io.yike.order.parties.KnownParties;
import io.yike.order.wire.Wire;
import java.net.URI;
import java.time.Clock;
import java.time.LocalDate;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.RestController;

@RestController
class CampaignsController implements CampaignsApi {

    private final EditCampaign editCampaign;
    private final Campaigns campaigns;
    private final CampaignReports reports;
    private final CampaignAccess access;
    private final KnownParties parties;
    private final Idempotency idempotency;
    private final OrderSettings settings;
    private final Ids ids;
    private final Clock clock;

    CampaignsController(
            EditCampaign editCampaign,
            Campaigns campaigns,
            CampaignReports reports,
            CampaignAccess access,
            KnownParties parties,
            Idempotency idempotency,
            OrderSettings settings,
            Ids ids,
            Clock clock) {
        this.editCampaign = editCampaign;
        this.campaigns = campaigns;
        this.reports = reports;
        this.access = access;
        this.parties = parties;
        this.idempotency = idempotency;
        this.settings = settings;
        this.ids = ids;
        this.clock = clock;
    }

    @Override
    public ResponseEntity<CampaignJson> createCampaign(String idempotencyKey, NewCampaignJson request) {
        Caller caller = access.organiser();
        parties.requireStores(caller, request.getStoreIds(), List.of());
        if (caller.has(Role.OPERATOR)) {
            Party.find(request.getPayer())
                    .ifPresent(sponsor -> parties.requirePlatform(UUID.fromString(sponsor.id()), "payer"));
        }
        return idempotency.once("createCampaign", idempotencyKey, request, CampaignJson.class, () -> {
            Campaign campaign = CampaignForms.campaign(ids.next(), request, caller, settings, clock.instant());
            campaigns.add(campaign);
            return respond(ResponseEntity.created(URI.create("/v1/campaigns/" + campaign.id())), campaign);
        });
    }

    @Override
    public ResponseEntity<CampaignPageJson> listCampaigns(
            @Nullable List<UUID> storeId,
            @Nullable UUID festivalId,
            @Nullable Boolean festivals,
            @Nullable String payer,
            @Nullable Boolean all,
            @Nullable String cursor,
            Integer limit) {
        var filter = new Campaigns.Filter(
                Objects.requireNonNullElse(storeId, List.of()),
                festivalId,
                Boolean.TRUE.equals(festivals),
                payer,
                Boolean.TRUE.equals(all));
        Page<Campaign> page = Page.of(
                limit,
                most -> campaigns.list(filter, Page.after(cursor), most, clock.instant()),
                campaign -> new Cursor(campaign.createdAt(), campaign.id()));
        return ResponseEntity.ok(new CampaignPageJson(page.map(this::view)).nextCursor(page.nextCursor()));
    }

    @Override
    public ResponseEntity<CampaignJson> getCampaign(UUID campaignId) {
        return respond(ResponseEntity.ok(), access.any(campaignId));
    }

    @Override
    public ResponseEntity<CampaignJson> editCampaign(String ifMatch, UUID campaignId, CampaignEditJson request) {
        Caller caller = access.organiser();
        Campaign read = access.editable(caller, campaignId);
        FixedFields.requireUnchanged(
                view(read), "payer", "amount", "minimum", "from", "until", "validDays", "customersOnly", "festivalId");
        parties.requireStores(caller, request.getStoreIds(), read.settings().storeIds());
        editCampaign.edit(campaignId, ifMatch, before -> CampaignForms.settings(request, before));
        return getCampaign(campaignId);
    }

    @Override
    public ResponseEntity<CampaignReportJson> getCampaignReport(UUID campaignId) {
        Campaign campaign = access.reportable(campaignId);
        CampaignReports.Report report = reports.of(campaign, clock.instant());
        List<CampaignReports.AtStore> stores = report.stores();
        return ResponseEntity.ok(new CampaignReportJson()
                .campaignId(campaign.id())
                .budget(Wire.money(campaign.budget()))
                .taken(report.available() + report.used() + report.expired())
                .available(report.available())
                .used(report.used())
                .expired(report.expired())
                .goods(money(stores.stream()
                        .mapToLong(CampaignReports.AtStore::goods)
                        .sum()))
                .paid(money(
                        stores.stream().mapToLong(CampaignReports.AtStore::paid).sum()))
                .stores(stores.stream().map(this::storeView).toList()));
    }

    private ResponseEntity<CampaignJson> respond(ResponseEntity.BodyBuilder response, Campaign campaign) {
        return response.eTag(EntityTag.of(campaign.version())).body(view(campaign));
    }

    private CampaignJson view(Campaign campaign) {
        Campaign.Terms terms = campaign.terms();
        Campaign.Settings current = campaign.settings();
        LocalDate today = LocalDate.ofInstant(clock.instant(), settings.zone());
        return new CampaignJson()
                .campaignId(campaign.id())
                .title(current.title())
                .secondTitle(current.secondTitle())
                .payer(terms.payer())
                .voucher(campaign.payingStoreId() == null)
                .state(WireValues.wireValue(campaign.stateOn(today)))
                .amount(Wire.money(terms.amount()))
                .minimum(Wire.money(terms.minimum()))
                .quantity(current.quantity())
                .left(campaign.leftOn(today))
                .storeIds(current.storeIds())
                .from(terms.from())
                .until(terms.until())
                .validDays(terms.validDays())
                .usesPerStore(current.usesPerStore())
                .customersOnly(terms.customersOnly())
                .festivalId(terms.festivalId())
                .paused(current.paused())
                .createdAt(WireValues.time(campaign.createdAt()));
    }

    private CampaignStoreReportJson storeView(CampaignReports.AtStore store) {
        return new CampaignStoreReportJson()
                .storeId(store.storeId())
                .storeName(store.name())
                .storeSecondName(store.secondName())
                .uses(store.uses())
                .open(store.open())
                .atCounter(store.atCounter())
                .nearMinimum(store.nearMinimum())
                .goods(money(store.goods()))
                .paid(money(store.paid()));
    }

    private MoneyJson money(long amount) {
        return new MoneyJson(amount, settings.currency());
    }
}
