package io.yike.pages;

import java.util.List;
import java.util.Map;

/// Fakes the public catalogue: one open store, 300 m away, with a delivery fee of ¥4.00.
final class FakeShop {

    private static final String SELLER = """
            {'storeId': 's1', 'name': '晨篱便利', 'secondName': 'Daybreak', 'legalName': '晨篱便利有限公司',
             'registrationNumber': 'DEMO-0026', 'address': '望篱路 26 号', 'timeZone': 'Asia/Shanghai',
             'hours': {'weekly': []}, 'licences': [{'licence': 'food', 'number': 'DEMO-JY-0026', 'photoId': 'jy'}],
             'capabilities': ['parcels', 'printing'], 'sendsParcels': true, 'distanceMetres': 300, %s}""";

    private final FakePlatform platform;

    FakeShop(FakePlatform platform) {
        this.platform = platform;
        for (String path : List.of("GET /v1/photos/jy", "GET /v1/product-photos/jy")) {
            platform.stubs.put(
                    path, _ -> Map.of("link", platform.uri() + "/icon.svg", "linkExpiresAt", "2099-01-01T00:00:00Z"));
        }
        store("'openNow': true, 'promiseSeconds': 880");
        stub("/v1/delivery-fee", "{'fee': %s, 'freeAbove': %s}".formatted(yuan(400), yuan(9900)));
        stub("/v1/ratings", """
                {'count': 2, 'averageStars': 4.5,
                 'items': [{'stars': 5, 'comment': '<b>很快</b>', 'ratedOn': '2026-11-23', 'reply': '谢谢'}]}""");
        stub("/v1/rounds", "{'items': []}");
        stub("/v1/markets", "{'items': []}");
        stub("/v1/outlets", "{'items': [{'name': '老周修鞋', 'categories': ['repair'], 'distanceMetres': 230}]}");
    }

    /// @param state the seller's fields that say whether it takes orders
    void store(String state) {
        stub("/v1/sellers", "{'items': [%s]}".formatted(SELLER.formatted(state)));
        stub("/v1/sellers/s1", SELLER.formatted(state));
    }

    /// Every product query returns all of these.
    void sells(String... products) {
        stub("/v1/products", """
                {'items': [%s],
                 'categories': [{'id': 'dairy', 'name': 'Dairy', 'names': {'zh': '乳品烘焙', 'en': 'Dairy'}}]}""".formatted(String.join(",", products)));
    }

    private void stub(String path, String body) {
        platform.stubs.put("GET " + path, _ -> FakeRecycling.json(body));
    }

    static String product(String name, String secondName, String... sizes) {
        return "{'id': '%s', 'name': '%1$s', 'secondName': '%s', 'category': '乳品烘焙', 'sizes': %s}"
                .formatted(name, secondName, List.of(sizes));
    }

    static String size(String sku, String fullName, String size, int fen) {
        return """
                {'sku': '%s', 'name': '%s', 'size': '%s', 'price': %s, 'unit': 'piece', 'availability': 'now',
                 'storeId': 's1'}""".formatted(sku, fullName, size, yuan(fen));
    }

    static String yuan(int fen) {
        return "{'amount': %d, 'currency': 'CNY'}".formatted(fen);
    }
}
