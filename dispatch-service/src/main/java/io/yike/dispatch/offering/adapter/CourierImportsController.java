package io.yike.dispatch.offering.adapter;

import io.yike.contracts.dispatch.api.CourierImportsApi;
import io.yike.contracts.dispatch.model.CourierImportJson;
import io.yike.contracts.dispatch.model.CourierImportQuestionJson;
import io.yike.contracts.dispatch.model.ImportedCourierJson;
import io.yike.dispatch.couriers.CourierList;
import io.yike.dispatch.couriers.ImportCouriers;
import io.yike.dispatch.couriers.ImportCouriers.Imported;
import io.yike.dispatch.couriers.ImportCouriers.RowEffect;
import io.yike.facts.CityFacts;
import io.yike.kit.security.Caller;
import io.yike.kit.security.CurrentCaller;
import io.yike.kit.security.Role;
import io.yike.tables.lists.ListImports;
import io.yike.tables.wire.TableReadings;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.core.io.Resource;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.RestController;
import tools.jackson.databind.json.JsonMapper;

@RestController
class CourierImportsController implements CourierImportsApi {

    private final ListImports lists;
    private final ImportCouriers importCouriers;
    private final KnownFleets knownFleets;
    private final CityFacts city;
    private final CurrentCaller currentCaller;
    private final JsonMapper json;

    CourierImportsController(
            ListImports lists,
            ImportCouriers importCouriers,
            KnownFleets knownFleets,
            CityFacts city,
            CurrentCaller currentCaller,
            JsonMapper json) {
        this.lists = lists;
        this.importCouriers = importCouriers;
        this.knownFleets = knownFleets;
        this.city = city;
        this.currentCaller = currentCaller;
        this.json = json;
    }

    @Override
    public ResponseEntity<CourierImportJson> importCouriers(
            Resource body,
            @Nullable UUID fleetId,
            Boolean trial,
            @Nullable String columns,
            @Nullable String decimalMark,
            @Nullable String encoding,
            @Nullable String sheet,
            @Nullable String existing,
            @Nullable String newPhone,
            @Nullable String otherVehicle,
            @Nullable String rows) {
        Caller caller = currentCaller.get();
        caller.require(Role.FLEET, Role.OPERATOR);
        UUID fleet = CouriersController.fleetFor(caller, fleetId);
        if (fleet != null && caller.has(Role.OPERATOR)) {
            knownFleets.require(fleet);
        }
        CourierList reader = new CourierList(city.phoneNumbers());
        return lists.receive(
                body,
                upload -> ResponseEntity.ok(lists.run(
                        reader, ImportCouriers.importedList(fleet), upload, (file, earlier) -> {
                            List<Imported> imported = importCouriers.run(fleet, reader, file, earlier);
                            return new CourierImportJson(
                                    count(imported, RowEffect.ADDED),
                                    count(imported, RowEffect.CHANGED),
                                    count(imported, RowEffect.UNCHANGED),
                                    imported.stream()
                                            .map(CourierImportsController::wire)
                                            .toList(),
                                    List.of(json.convertValue(
                                            file.questions().list(), CourierImportQuestionJson[].class)),
                                    TableReadings.json(file.table().reading()));
                        })));
    }

    private static int count(List<Imported> rows, RowEffect effect) {
        return (int) rows.stream().filter(row -> row.effect() == effect).count();
    }

    private static ImportedCourierJson wire(Imported row) {
        return new ImportedCourierJson(
                        row.line(),
                        row.listed().name(),
                        ImportedCourierJson.OutcomeEnum.valueOf(row.effect().name()))
                .phone(row.listed().phone())
                .courierId(row.courierId());
    }
}
