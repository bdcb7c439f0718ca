package io.yike.gateway.pages;

/// The pages that people share, each with a short link and a link preview.
enum SharedPage {
    STORE("/s/", "/resident/shop/", "store", "store-service", "/v1/sellers/"),
    MENU("/m/", "/resident/round/", "store", "store-service", "/v1/sellers/"),
    FESTIVAL("/f/", "/resident/festival/", "id", "booking-service", "/v1/facilities/");

    /// Posters carry it, so it never changes.
    final String shortPrefix;

    final String path;
    final String idParameter;
    final String service;

    /// Followed by the id, the public operation that returns the name and address.
    final String apiPrefix;

    SharedPage(String shortPrefix, String path, String idParameter, String service, String apiPrefix) {
        this.shortPrefix = shortPrefix;
        this.path = path;
        this.idParameter = idParameter;
        this.service = service;
        this.apiPrefix = apiPrefix;
    }
}
