package io.yike.store.assortment;

import static io.yike.kit.wire.WireValues.constant;

import io.yike.contracts.store.api.CatalogueApi;
import io.yike.contracts.store.model.FulfilmentJson;
import io.yike.contracts.store.model.ProductCategoryJson;
import io.yike.contracts.store.model.ProductPageJson;
import io.yike.contracts.store.model.ProductPhotoJson;
import io.yike.contracts.store.model.SellerJson;
import io.yike.contracts.store.model.SellerListJson;
import io.yike.kit.page.Page;
import io.yike.kit.problem.Problem;
import io.yike.kit.problem.ProblemException;
import io.yike.store.assortment.Products.Size;
import io.yike.store.assortment.Products.Slice;
import io.yike.store.catalogue.Category;
import io.yike.store.indexing.StoreIndex;
import io.yike.store.photos.LicencePhotos;
import io.yike.store.photos.ProductPhotos;
import io.yike.store.ranking.RankingRequest.Fulfilment;
import io.yike.store.registering.FormerSellers;
import io.yike.store.registering.Stores;
import io.yike.store.registering.domain.Seller;
import io.yike.store.registering.domain.Store;
import io.yike.store.restrictions.StoreCategories;
import io.yike.store.wire.TextCursor;
import io.yike.store.wire.Wire;
import io.yike.travel.Coordinate;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.RestController;

/// Products and sellers over HTTP. Every operation is public.
@RestController
class CatalogueController implements CatalogueApi {

    private static final Pattern STORES_ITEM = Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}:.+");

    private final StoresInReach inReach;
    private final Stores stores;
    private final StoreIndex index;
    private final FormerSellers formerSellers;
    private final BestSellers bestSellers;
    private final StoreCategories storeCategories;
    private final ItemDetails details;
    private final ProductPhotos photos;
    private final SellerWire sellers;
    private final LicencePhotos licencePhotos;

    CatalogueController(
            StoresInReach inReach,
            Stores stores,
            StoreIndex index,
            FormerSellers formerSellers,
            BestSellers bestSellers,
            StoreCategories storeCategories,
            ItemDetails details,
            ProductPhotos photos,
            SellerWire sellers,
            LicencePhotos licencePhotos) {
        this.inReach = inReach;
        this.stores = stores;
        this.index = index;
        this.formerSellers = formerSellers;
        this.bestSellers = bestSellers;
        this.storeCategories = storeCategories;
        this.details = details;
        this.photos = photos;
        this.sellers = sellers;
        this.licencePhotos = licencePhotos;
    }

    @Override
    public ResponseEntity<ProductPageJson> listProducts(
            Double lat,
            Double lng,
            String datum,
            @Nullable FulfilmentJson fulfilment,
            @Nullable String q,
            @Nullable String category,
            @Nullable String skus,
            @Nullable UUID onlyStoreId,
            String sort,
            @Nullable String cursor,
            Integer limit,
            @Nullable Boolean includeKept,
            @Nullable Boolean special,
            @Nullable Boolean everySpecial,
            @Nullable String sameAs) {
        Slice slice = new Slice(category, TextCursor.parseOffset(cursor), limit);
        List<StoreShelf> shelves =
                inReach.find(Wire.datum(datum).toWgs84(lat, lng), fulfilment(fulfilment), onlyStoreId);
        boolean isSearch = q != null && !q.isBlank();
        boolean showsKept = !isSearch && (skus != null || sameAs != null) && Boolean.TRUE.equals(includeKept);
        Products visible = new Products(
                showsKept ? shelves.stream().map(StoreShelf::withKept).toList() : shelves);
        Products all = Boolean.TRUE.equals(everySpecial) ? visible.withEverySpecial() : visible;
        Products products = Boolean.TRUE.equals(special) ? all.specials() : all;
        ProductPageJson wire = new ProductPageJson();
        Products.Page page;
        Map<ItemKey, List<String>> entriesByItem = new HashMap<>();
        if (q != null && isSearch) {
            page = products.search(q, slice);
        } else if (skus != null) {
            page = products.withSkus(List.of(skus.split(",", -1)), slice);
        } else if (sameAs != null) {
            Map<String, Size> found = findSameGoods(sameAs, shelves);
            found.forEach((entry, size) -> entriesByItem
                    .computeIfAbsent(size.key(), _ -> new ArrayList<>())
                    .add(entry));
            page = products.withItems(found.values(), slice);
        } else {
            page = sort.equals("popular") ? products.popular(bestSellers.of(shelves), slice) : products.browse(slice);
            wire.categories(cursor == null ? categories(all.categories(onlyStoreId != null), shelves) : null)
                    .hasSpecials(cursor == null ? Boolean.valueOf(all.hasSpecials()) : null);
        }
        var detailsByItem = details.of(page.products().stream()
                .flatMap(product -> product.sizes().stream())
                .map(Size::key)
                .toList());
        return ResponseEntity.ok(wire.items(page.products().stream()
                        .map(product -> ProductWire.product(product, detailsByItem, entriesByItem))
                        .toList())
                .approximate(page.approximate())
                .nextCursor(page.more() ? TextCursor.encode(Integer.toString(slice.offset() + limit)) : null));
    }

    /// Finds the goods of each entry `storeId:sku` among the stores in reach, and omits those that none lists.
    private Map<String, Size> findSameGoods(String entries, List<StoreShelf> shelves) {
        ShownItems shown = new ShownItems(shelves);
        Map<String, Size> found = new LinkedHashMap<>();
        for (String entry : entries.split(",", -1)) {
            if (!STORES_ITEM.matcher(entry).matches()) {
                throw new ProblemException(Problem.malformed("sameAs", "invalid", "must list items as storeId:sku"));
            }
            String[] parts = entry.split(":", 2);
            index.map()
                    .find(UUID.fromString(parts[0]))
                    .map(store -> store.goodsOf(parts[1]))
                    .map(shown::find)
                    .ifPresent(size -> found.put(entry, size));
        }
        return found;
    }

    /// Converts the categories. One that is no standard category gets the picture that a store has set.
    private List<ProductCategoryJson> categories(List<Products.CountedCategory> categories, List<StoreShelf> shelves) {
        Map<String, String> pictures = new HashMap<>();
        if (categories.stream().anyMatch(counted -> counted.category().picture() == null)) {
            storeCategories
                    .pictures(shelves.stream().map(shelf -> shelf.store().id()).toList())
                    .forEach(set ->
                            pictures.putIfAbsent(Category.of(set.getKey()).id(), set.getValue()));
        }
        return categories.stream()
                .map(counted -> {
                    Category category = counted.category();
                    ProductCategoryJson wire = ProductWire.category(category).itemCount(counted.itemCount());
                    return category.picture() == null ? wire.picture(pictures.get(category.id())) : wire;
                })
                .toList();
    }

    @Override
    public ResponseEntity<ProductPhotoJson> getProductPhoto(UUID photoId) {
        if (!details.isPublic(photoId) && !licencePhotos.isPublic(photoId)) {
            throw new ProblemException(Problem.notFound());
        }
        return ResponseEntity.ok(photos.link(photoId).orElseThrow(() -> new ProblemException(Problem.notFound())));
    }

    @Override
    public ResponseEntity<SellerListJson> listSellers(
            Double lat,
            Double lng,
            String datum,
            @Nullable FulfilmentJson fulfilment,
            @Nullable UUID onlyStoreId,
            @Nullable String cursor,
            Integer limit) {
        Coordinate place = Wire.datum(datum).toWgs84(lat, lng);
        Map<UUID, Integer> promises = inReach.promises(place, fulfilment(fulfilment));
        List<StoreShelf> shelves = inReach.find(place, fulfilment(fulfilment), onlyStoreId);
        List<Store> closed = onlyStoreId == null
                        && shelves.stream()
                                .allMatch(shelf -> shelf.store().profile().unattended())
                ? inReach.findClosed(place)
                : List.of();
        var page = Page.ofRanking(
                cursor,
                limit,
                size -> shelves.stream()
                        .sorted(Comparator.comparing((StoreShelf shelf) -> !shelf.open())
                                .thenComparing(shelf ->
                                        promises.getOrDefault(shelf.store().id(), Integer.MAX_VALUE)))
                        .limit(size)
                        .toList());
        return ResponseEntity.ok(
                new SellerListJson(page.map(shelf -> sellers.serving(shelf, place, fulfilment(fulfilment), promises)))
                        .nextCursor(page.nextCursor())
                        .closed(
                                closed.isEmpty()
                                        ? null
                                        : closed.stream().map(sellers::seller).toList()));
    }

    @Override
    public ResponseEntity<SellerJson> getSeller(UUID storeId, @Nullable OffsetDateTime at) {
        Store store = stores.find(storeId)
                .filter(_ -> stores.isConfirmed(storeId))
                .orElseThrow(() -> new ProblemException(Problem.notFound()));
        Optional<Seller> former = at == null ? Optional.empty() : formerSellers.find(storeId, at.toInstant());
        return ResponseEntity.ok(sellers.seller(store, former.orElseGet(() -> Seller.of(store.profile()))));
    }

    private static Fulfilment fulfilment(@Nullable FulfilmentJson wire) {
        return wire == null ? Fulfilment.DELIVERY : constant(Fulfilment.class, wire.getValue());
    }
}
