package io.yike.city.places;

import io.yike.city.addresses.ListedAddress;
import io.yike.city.addresses.Place;
import io.yike.city.imports.PlaceImports;
import io.yike.city.register.AddressTable;
import io.yike.city.wire.Places;
import io.yike.contracts.city.api.PlacesApi;
import io.yike.contracts.city.model.AddressImportJson;
import io.yike.contracts.city.model.AddressListJson;
import io.yike.contracts.city.model.FoundPlaceJson;
import io.yike.contracts.city.model.FoundPlaceListJson;
import io.yike.contracts.city.model.PlaceLookupJson;
import io.yike.contracts.city.model.PlaceSearchJson;
import io.yike.kit.id.Ids;
import io.yike.kit.security.CurrentCaller;
import io.yike.kit.security.Role;
import io.yike.kit.wire.WireValues;
import io.yike.tables.lists.ListFile;
import io.yike.tables.lists.ListImports;
import io.yike.tables.wire.TableReadings;
import io.yike.travel.Coordinate;
import java.io.IOException;
import java.time.Clock;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.core.io.Resource;
import org.springframework.http.HttpStatus;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.RestController;

/// Address search and the city's address list over HTTP.
@RestController
class PlacesController implements PlacesApi {

    private static final int DEFAULT_LIMIT = 8;

    private final FindPlaces findPlaces;
    private final AddressList list;
    private final PlaceImports placeImports;
    private final ListImports lists;

    private final CurrentCaller currentCaller;

    private final Ids ids;
    private final Clock clock;

    PlacesController(
            FindPlaces findPlaces,
            AddressList list,
            PlaceImports placeImports,
            ListImports lists,
            CurrentCaller currentCaller,
            Ids ids,
            Clock clock) {
        this.findPlaces = findPlaces;
        this.list = list;
        this.placeImports = placeImports;
        this.lists = lists;

        this.currentCaller = currentCaller;

        this.ids = ids;
        this.clock = clock;
    }

    @Override
    public ResponseEntity<FoundPlaceListJson> searchPlaces(PlaceSearchJson search) {
        Coordinate near = Places.coordinateOrNull(search.getNear());
        String language = Objects.requireNonNullElse(search.getLanguage(), "");
        int limit = Objects.requireNonNullElse(search.getLimit(), DEFAULT_LIMIT);
        return respond(findPlaces.search(search.getText(), near, language, limit), near);
    }

    @Override
    public ResponseEntity<FoundPlaceListJson> lookUpPlaces(PlaceLookupJson lookup) {
        Coordinate point = Places.coordinate(lookup.getPoint());
        return respond(findPlaces.lookUp(point, Objects.requireNonNullElse(lookup.getLanguage(), "")), point);
    }

    private static ResponseEntity<FoundPlaceListJson> respond(List<Place> places, @Nullable Coordinate from) {
        return ResponseEntity.ok(new FoundPlaceListJson(
                places.stream().map(place -> json(place, from)).toList()));
    }

    private static FoundPlaceJson json(Place place, @Nullable Coordinate from) {
        return new FoundPlaceJson(
                        place.name(),
                        FoundPlaceJson.KindEnum.fromValue(WireValues.wireValue(place.kind())),
                        Places.point(place.point()),
                        FoundPlaceJson.SourceEnum.fromValue(WireValues.wireValue(place.source())))
                .address(place.address().isEmpty() ? null : place.address())
                .detail(place.detail().isEmpty() ? null : place.detail())
                .nearbyStreet(place.nearby().isEmpty() ? null : place.nearby())
                .distanceMetres(from == null ? null : (int) Math.round(from.metresTo(place.point())));
    }

    @Override
    public ResponseEntity<AddressListJson> getAddressList() {
        currentCaller.get().require(Role.OPERATOR);
        return ResponseEntity.ok(list.findImport()
                .map(last -> new AddressListJson(last.entries()).importedAt(WireValues.time(last.at())))
                .orElseGet(() -> new AddressListJson(0)));
    }

    @Override
    public ResponseEntity<Void> clearAddressList() {
        currentCaller.get().require(Role.OPERATOR);
        list.clear();
        return ResponseEntity.noContent().build();
    }

    @Override
    public ResponseEntity<AddressImportJson> importAddresses(
            String idempotencyKey,
            Resource body,
            @Nullable String datum,
            Boolean trial,
            @Nullable String columns,
            @Nullable String decimalMark,
            @Nullable String encoding,
            @Nullable String sheet,
            @Nullable String rows,
            @Nullable String coordinates,
            @Nullable String partial) {
        return placeImports.once(
                "importAddresses",
                idempotencyKey,
                body,
                AddressImportJson.class,
                upload -> lists.run(AddressTable.LAYOUT, "addresses", upload, (file, _) -> replace(file)));
    }

    private ResponseEntity<AddressImportJson> replace(ListFile file) throws IOException {
        List<ListedAddress> addresses = AddressTable.read(file, placeImports.surroundings());
        int replaced = list.findImport().map(AddressList.Import::entries).orElse(0);
        file.requireUsedRows();
        if (!file.isDryRun()) {
            list.replace(ids.next(), addresses, clock.instant());
        }
        return ResponseEntity.status(HttpStatus.CREATED)
                .body(new AddressImportJson(addresses.size(), replaced)
                        .reading(TableReadings.json(file.table().reading()))
                        .questions(TableReadings.json(file.questions().list())));
    }
}
