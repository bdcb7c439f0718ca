package io.yike.store.inventory.adapter;

import static io.yike.kit.wire.WireValues.constant;
import static io.yike.kit.wire.WireValues.instantOrNull;
import static io.yike.kit.wire.WireValues.time;
import static io.yike.kit.wire.WireValues.timeOrNull;
import static io.yike.kit.wire.WireValues.wireValue;

import io.yike.contracts.store.api.ItemsApi;
import io.yike.contracts.store.model.ItemAvailabilityChangeJson;
import io.yike.contracts.store.model.ItemCategoryCountJson;
import io.yike.contracts.store.model.ItemJson;
import io.yike.contracts.store.model.ItemPageJson;
import io.yike.contracts.store.model.ItemPhotoJson;
import io.yike.contracts.store.model.ItemSettingJson;
import io.yike.contracts.store.model.ItemStockCountJson;
import io.yike.contracts.store.model.ItemStockStateJson;
import io.yike.contracts.store.model.ItemUnitJson;
import io.yike.contracts.store.model.ScaleLabelJson;
import io.yike.contracts.store.model.ScaleLabelLayoutsJson;
import io.yike.contracts.store.model.SpecialPriceJson;
import io.yike.contracts.store.model.SpecialPriceSettingJson;
import io.yike.contracts.store.model.StockAdjustmentJson;
import io.yike.contracts.store.model.StockCountJson;
import io.yike.contracts.store.model.TaxRatesJson;
import io.yike.contracts.store.model.TaxRatesSettingJson;
import io.yike.kit.idempotency.Idempotency;
import io.yike.kit.problem.FieldProblem;
import io.yike.kit.problem.Problem;
import io.yike.kit.problem.ProblemException;
import io.yike.payments.Money;
import io.yike.store.catalogue.Category;
import io.yike.store.inventory.Barcodes;
import io.yike.store.inventory.CategoryTaxRates;
import io.yike.store.inventory.ItemDecision;
import io.yike.store.inventory.ItemRefusal;
import io.yike.store.inventory.ItemSetting;
import io.yike.store.inventory.Items;
import io.yike.store.inventory.ScaleLabels;
import io.yike.store.inventory.SearchItems;
import io.yike.store.inventory.SetItems;
import io.yike.store.inventory.SetSpecialPrice;
import io.yike.store.inventory.StockLists;
import io.yike.store.inventory.domain.Description;
import io.yike.store.inventory.domain.DescriptionUpdate;
import io.yike.store.inventory.domain.DescriptionUpdate.Stated;
import io.yike.store.inventory.domain.Item;
import io.yike.store.inventory.domain.Presentation;
import io.yike.store.inventory.domain.Pricing;
import io.yike.store.inventory.domain.ScaleLayout;
import io.yike.store.photos.ProductPhotos;
import io.yike.store.registering.StoreAccess;
import io.yike.store.registering.domain.Capability;
import io.yike.store.registering.domain.Licence;
import io.yike.store.registering.domain.Restriction;
import io.yike.store.registering.domain.Store;
import io.yike.store.restrictions.RestrictedCategories;
import io.yike.store.restrictions.StoreCategories;
import io.yike.store.restrictions.StoreRules;
import io.yike.store.wire.TextCursor;
import io.yike.store.wire.Wire;
import java.math.BigDecimal;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.RestController;

/// The HTTP API for a store's items and their stock.
@RestController
class ItemsController implements ItemsApi {

    private final Items items;
    private final SearchItems searchItems;
    private final StockLists stockLists;
    private final Barcodes barcodes;
    private final ScaleLabels scaleLabels;
    private final CategoryTaxRates taxRates;
    private final StoreCategories categories;
    private final SetItems setItems;
    private final SetSpecialPrice specialPrices;
    private final StoreAccess access;
    private final RestrictedCategories restricted;
    private final Idempotency idempotency;
    private final ProductPhotos photos;
    private final Clock clock;

    ItemsController(
            Items items,
            SearchItems searchItems,
            StockLists stockLists,
            Barcodes barcodes,
            ScaleLabels scaleLabels,
            CategoryTaxRates taxRates,
            StoreCategories categories,
            SetItems setItems,
            SetSpecialPrice specialPrices,
            StoreAccess access,
            RestrictedCategories restricted,
            Idempotency idempotency,
            ProductPhotos photos,
            Clock clock) {
        this.items = items;
        this.searchItems = searchItems;
        this.stockLists = stockLists;
        this.barcodes = barcodes;
        this.scaleLabels = scaleLabels;
        this.taxRates = taxRates;
        this.categories = categories;
        this.setItems = setItems;
        this.specialPrices = specialPrices;
        this.access = access;
        this.restricted = restricted;
        this.idempotency = idempotency;
        this.photos = photos;
        this.clock = clock;
    }

    @Override
    public ResponseEntity<ItemPageJson> listItems(
            UUID storeId,
            Boolean shortage,
            @Nullable String q,
            @Nullable String barcode,
            @Nullable String cursor,
            Integer limit,
            @Nullable String category,
            @Nullable ItemStockStateJson stock,
            @Nullable String sort,
            @Nullable Boolean special) {
        Store store = access.editable(storeId);
        boolean onlySpecial = Boolean.TRUE.equals(special);
        StockLists.State state = stock == null ? null : constant(StockLists.State.class, stock.getValue());
        if ("attention".equals(sort) && barcode == null && (q == null || q.isBlank())) {
            return ResponseEntity.ok(
                    stockPage(store, category, state, shortage, onlySpecial, TextCursor.parseOffset(cursor), limit));
        }
        List<String> skus = barcode == null ? null : barcodes.owners(storeId, barcode);
        Optional<ScaleLabels.Labelled> labelled = barcode != null && skus != null && skus.isEmpty()
                ? scaleLabels.read(storeId, barcode)
                : Optional.empty();
        if (labelled.isPresent()) {
            skus = List.of(labelled.get().item().sku());
        }
        if (category != null || state != null || onlySpecial) {
            List<String> scanned = skus;
            skus = stockLists.of(store, restricted.rulesOf(store.id())).only(category, state).lines().stream()
                    .filter(line -> !onlySpecial || line.hasSpecialPrice())
                    .map(StockLists.Line::sku)
                    .filter(sku -> scanned == null || scanned.contains(sku))
                    .toList();
        }
        Items.Filter filter = new Items.Filter(shortage, skus);
        if (q != null && !q.isBlank()) {
            return ResponseEntity.ok(search(store, q, filter, TextCursor.parseOffset(cursor), limit));
        }
        List<Item> found = items.list(storeId, filter, TextCursor.parse(cursor), limit + 1);
        StoreRules rules = restricted.rulesOf(store.id());
        ItemPageJson page = new ItemPageJson(found.stream()
                .limit(limit)
                .map(item -> wire(store, item, rules))
                .toList());
        labelled.filter(_ -> !found.isEmpty())
                .map(ScaleLabels.Labelled::weight)
                .ifPresent(weight -> page.scaleLabel(new ScaleLabelJson(weight.grams(), Wire.money(weight.price()))));
        if (found.size() > limit) {
            page.nextCursor(TextCursor.encode(found.get(limit - 1).sku()));
        }
        return ResponseEntity.ok(page);
    }

    /// Returns a page of the items by state and name, with the counts of all categories and of this one's states.
    private ItemPageJson stockPage(
            Store store,
            @Nullable String category,
            StockLists.@Nullable State state,
            boolean onlyShort,
            boolean onlySpecial,
            int offset,
            int limit) {
        StoreRules rules = restricted.rulesOf(store.id());
        StockLists.StockList all = stockLists.of(store, rules);
        StockLists.StockList ofCategory = all.only(category, null);
        StockLists.StockList specials = ofCategory.withSpecialPrice();
        StockLists.StockList listed = (onlySpecial ? specials : ofCategory)
                .only(null, state)
                .only(null, onlyShort ? StockLists.State.SHORT : null);
        List<String> skus = listed.page(offset, limit);
        Map<String, Item> found = items.read(store.id(), skus);
        return new ItemPageJson(skus.stream()
                        .map(sku -> wire(store, Objects.requireNonNull(found.get(sku)), rules))
                        .toList())
                .nextCursor(
                        listed.lines().size() > offset + limit
                                ? TextCursor.encode(Integer.toString(offset + limit))
                                : null)
                .categories(all.countByCategory().entrySet().stream()
                        .map(entry -> wire(entry.getKey(), entry.getValue()))
                        .toList())
                .specialCount(specials.lines().size())
                .stockCounts(ofCategory.countByState().entrySet().stream()
                        .map(entry -> new ItemStockCountJson(
                                ItemStockStateJson.fromValue(wireValue(entry.getKey())), entry.getValue()))
                        .toList());
    }

    private static ItemCategoryCountJson wire(Category category, int count) {
        return new ItemCategoryCountJson(category.id(), category.name(), count)
                .names(category.names().isEmpty() ? null : category.names())
                .picture(category.picture());
    }

    private ItemPageJson search(Store store, String typed, Items.Filter filter, int offset, int limit) {
        SearchItems.Page found = searchItems.search(store, typed, filter, offset, limit);
        StoreRules rules = restricted.rulesOf(store.id());
        return new ItemPageJson(found.items().stream()
                        .map(item -> wire(store, item, rules))
                        .toList())
                .approximate(found.approximate())
                .nextCursor(found.more() ? TextCursor.encode(Integer.toString(offset + limit)) : null);
    }

    @Override
    public ResponseEntity<ItemJson> getItem(UUID storeId, String sku) {
        Store store = access.readable(storeId);
        return ResponseEntity.ok(wire(
                store,
                items.find(storeId, barcodes.skuOf(storeId, sku))
                        .orElseThrow(() -> new ProblemException(Problem.notFound()))));
    }

    @Override
    public ResponseEntity<ItemJson> setItem(UUID storeId, String sku, ItemSettingJson itemSetting) {
        Store store = access.editable(storeId);
        ItemSetting setting = new ItemSetting(
                sku,
                new DescriptionUpdate(
                        itemSetting.getName(),
                        new Money(
                                itemSetting.getPrice().getAmount(),
                                itemSetting.getPrice().getCurrency()),
                        new Stated<>(
                                itemSetting.getCapability() == null
                                        ? null
                                        : constant(
                                                Capability.class,
                                                itemSetting.getCapability().getValue())),
                        new Stated<>(
                                itemSetting.getLicence() == null
                                        ? null
                                        : constant(
                                                Licence.class,
                                                itemSetting.getLicence().getValue())),
                        itemSetting.getCategory(),
                        itemSetting.getPicture(),
                        itemSetting.getBarcode(),
                        itemSetting.getWeightGrams(),
                        itemSetting.getVolumeMillilitres(),
                        itemSetting.getCold(),
                        itemSetting.getBarcodes() == null
                                        || itemSetting.getBarcodes().isEmpty()
                                ? null
                                : itemSetting.getBarcodes(),
                        unitGrams(itemSetting.getUnit()),
                        new Presentation(
                                itemSetting.getSecondName(),
                                itemSetting.getSize(),
                                itemSetting.getKeywords(),
                                itemSetting.getDetails(),
                                itemSetting.getSecondDetails()),
                        itemSetting.getTaxRate()),
                itemSetting.getOnSale(),
                itemSetting.getOnHand() == null ? null : BigDecimal.valueOf(itemSetting.getOnHand()),
                itemSetting.getCountedAt() == null
                        ? null
                        : itemSetting.getCountedAt().toInstant(),
                false,
                itemSetting.getKept());
        return ResponseEntity.ok(wire(store, itemOrThrow(setItems.set(storeId, setting))));
    }

    @Override
    public ResponseEntity<ItemJson> changeItemAvailability(
            UUID storeId, String sku, ItemAvailabilityChangeJson change) {
        Store store = access.editable(storeId);
        Instant happenedAt = instantOrNull("happenedAt", change.getHappenedAt());
        return ResponseEntity.ok(wire(
                store,
                itemOrThrow(setItems.changeSale(
                        storeId, barcodes.skuOf(storeId, sku), change.getOnSale(), change.getKept(), happenedAt))));
    }

    @Override
    public ResponseEntity<ItemJson> setSpecialPrice(UUID storeId, String sku, SpecialPriceSettingJson setting) {
        Store store = access.editable(storeId);
        Money price =
                new Money(setting.getPrice().getAmount(), setting.getPrice().getCurrency());
        return ResponseEntity.ok(wire(
                store,
                itemOrThrow(specialPrices.set(
                        storeId,
                        barcodes.skuOf(storeId, sku),
                        price,
                        setting.getUntil().toInstant()))));
    }

    @Override
    public ResponseEntity<ItemJson> endSpecialPrice(UUID storeId, String sku) {
        Store store = access.editable(storeId);
        return ResponseEntity.ok(wire(store, itemOrThrow(specialPrices.end(storeId, barcodes.skuOf(storeId, sku)))));
    }

    @Override
    public ResponseEntity<ItemJson> setItemPhoto(UUID storeId, String sku, ItemPhotoJson itemPhoto) {
        return changePhoto(storeId, sku, itemPhoto.getPhotoId());
    }

    @Override
    public ResponseEntity<ItemJson> removeItemPhoto(UUID storeId, String sku) {
        return changePhoto(storeId, sku, null);
    }

    private ResponseEntity<ItemJson> changePhoto(UUID storeId, String sku, @Nullable UUID photoId) {
        Store store = access.editable(storeId);
        if (photoId != null && !photos.mayPublish(photoId)) {
            throw new ProblemException(Problem.forbidden().withDetail("The photo was uploaded by another user."));
        }
        return ResponseEntity.ok(
                wire(store, itemOrThrow(setItems.changePhoto(storeId, barcodes.skuOf(storeId, sku), photoId))));
    }

    @Override
    public ResponseEntity<ItemJson> adjustStock(
            String idempotencyKey, UUID storeId, String sku, StockAdjustmentJson stockAdjustment) {
        Store store = access.editable(storeId);
        return idempotency.once(
                "adjustStock",
                idempotencyKey,
                new ItemRequest(storeId, sku, stockAdjustment),
                ItemJson.class,
                () -> ResponseEntity.status(HttpStatus.CREATED)
                        .body(wire(
                                store,
                                itemOrThrow(setItems.adjust(
                                        storeId,
                                        barcodes.skuOf(storeId, sku),
                                        stockAdjustment.getDelta(),
                                        stockAdjustment.getReason().getValue())))));
    }

    @Override
    public ResponseEntity<ItemJson> countStock(
            String idempotencyKey, UUID storeId, String sku, StockCountJson stockCount) {
        Store store = access.editable(storeId);
        return idempotency.once(
                "countStock",
                idempotencyKey,
                new ItemRequest(storeId, sku, stockCount),
                ItemJson.class,
                () -> ResponseEntity.status(HttpStatus.CREATED)
                        .body(wire(
                                store,
                                itemOrThrow(setItems.count(
                                        storeId,
                                        barcodes.skuOf(storeId, sku),
                                        stockCount.getQuantity(),
                                        stockCount.getCountedAt().toInstant())))));
    }

    @Override
    public ResponseEntity<ScaleLabelLayoutsJson> getScaleLabelLayouts(UUID storeId) {
        access.editable(storeId);
        return ResponseEntity.ok(new ScaleLabelLayoutsJson(
                scaleLabels.layouts(storeId).stream().map(ScaleLayout::pattern).toList()));
    }

    @Override
    public ResponseEntity<ScaleLabelLayoutsJson> setScaleLabelLayouts(UUID storeId, ScaleLabelLayoutsJson body) {
        access.editable(storeId);
        List<ScaleLayout> layouts =
                body.getLayouts().stream().map(ScaleLayout::new).toList();
        if (!layouts.stream().allMatch(ScaleLayout::isComplete)) {
            throw new ProblemException(Problem.malformed("layouts", "malformed", "must have I, and either W or P"));
        }
        scaleLabels.save(storeId, layouts);
        return ResponseEntity.ok(body);
    }

    @Override
    public ResponseEntity<TaxRatesJson> getTaxRates(UUID storeId) {
        access.editable(storeId);
        return ResponseEntity.ok(TaxRateWire.wire(taxRates.of(storeId), categories.inUse(storeId)));
    }

    @Override
    public ResponseEntity<TaxRatesJson> setTaxRates(UUID storeId, TaxRatesSettingJson setting) {
        access.editable(storeId);
        taxRates.replace(storeId, TaxRateWire.read(setting));
        return getTaxRates(storeId);
    }

    private static @Nullable Integer unitGrams(@Nullable ItemUnitJson unit) {
        if (unit == null) {
            return null;
        }
        return unit == ItemUnitJson.WEIGHT ? DescriptionUpdate.ANY_WEIGHT : Units.PIECE;
    }

    private static Item itemOrThrow(ItemDecision decision) {
        return switch (decision) {
            case ItemDecision.Applied(Item item) -> item;
            case ItemDecision.Rejected(ItemRefusal refusal) -> throw new ProblemException(problem(refusal));
        };
    }

    private static Problem problem(ItemRefusal refusal) {
        String code = refusal.code();
        return switch (refusal) {
            case NO_SUCH_ITEM -> Problem.notFound();
            case COUNT_OUTDATED, BARCODE_TAKEN, UNIT_IN_USE -> Problem.conflict(code, refusal.title());
            case ITEM_INCOMPLETE,
                    UNIT_NEEDS_PRICE,
                    COUNT_NOT_WHOLE,
                    COUNT_TOO_LARGE,
                    PRICE_TOO_HIGH,
                    CURRENCY_NOT_SUPPORTED,
                    COUNTED_IN_THE_FUTURE,
                    COUNT_TOO_OLD,
                    STOCK_NEGATIVE,
                    STOCK_TOO_LARGE,
                    SPECIAL_PRICE_NOT_LOWER,
                    SPECIAL_PRICE_END_INVALID,
                    HAPPENED_AT_INVALID ->
                Problem.unprocessable(code, refusal.title(), new FieldProblem(refusal.field(), code, refusal.title()));
        };
    }

    private ItemJson wire(Store store, Item item) {
        return wire(store, item, restricted.rulesOf(store.id()));
    }

    private ItemJson wire(Store store, Item item, StoreRules rules) {
        Description description = item.description();
        Restriction restriction = rules.of(description.licence(), description.category());
        return new ItemJson()
                .sku(item.sku())
                .name(description.name())
                .fullName(item.name())
                .secondName(description.presentation().secondName())
                .size(description.presentation().size())
                .keywords(description.presentation().keywords())
                .details(description.presentation().details())
                .secondDetails(description.presentation().secondDetails())
                .taxRate(description.taxRate())
                .price(Wire.money(item.regularPrice()))
                .special(specialPrice(item))
                .capability(description.capability() == null ? null : Wire.capability(description.capability()))
                .licence(description.licence() == null ? null : Wire.licence(description.licence()))
                .categoryLicence(restriction.ofCategory() == null ? null : Wire.licence(restriction.ofCategory()))
                .missingLicences(restriction.missingAt(store, clock.instant()).stream()
                        .map(Wire::licence)
                        .toList())
                .counterOnly(restriction.counterOnly())
                .ageRestricted(restriction.isAgeRestricted() ? Boolean.TRUE : null)
                .categoryPicture(rules.settingOf(description.category()).picture())
                .category(description.category())
                .picture(description.picture())
                .photoId(item.photoId())
                .barcode(description.barcode())
                .barcodes(description.barcodes())
                .unit(Wire.unit(item.isWeighed()))
                .missingSince(timeOrNull(item.sale().missingSince()))
                .weightGrams(nullIfZero(description.grams()))
                .volumeMillilitres(nullIfZero(description.millilitres()))
                .cold(description.cold())
                .onSale(item.sale().on())
                .kept(item.sale().kept() ? Boolean.TRUE : null)
                .onHand(item.stock().onHand())
                .reserved(item.stock().reserved())
                .available(item.isMissing() ? 0 : item.stock().available())
                .shortage(item.stock().shortage())
                .countedAt(timeOrNull(item.countedAt()))
                .updatedAt(time(item.updatedAt()));
    }

    private static @Nullable SpecialPriceJson specialPrice(Item item) {
        Pricing.Special special = item.pricing().special();
        if (special == null) {
            return null;
        }
        Long former = special.former(item.regularPrice().amount());
        return new SpecialPriceJson()
                .price(Wire.money(item.price()))
                .until(time(special.until()))
                .formerPrice(
                        former == null
                                ? null
                                : Wire.money(new Money(former, item.price().currency())));
    }

    private static @Nullable Integer nullIfZero(int size) {
        return size == 0 ? null : size;
    }

    /// The parts of a request on an item that must match when its idempotency key is reused.
    private record ItemRequest(UUID storeId, String sku, Object body) {}
}
