package io.yike.booking.imports.adapter;

import io.yike.booking.facilities.Borrowers;
import io.yike.booking.facilities.Facilities;
import io.yike.booking.facilities.domain.Facility;
import io.yike.booking.imports.ImportList;
import io.yike.booking.wire.Refusals;
import io.yike.contracts.booking.api.FacilityImportsApi;
import io.yike.contracts.booking.model.FacilityImportJson;
import io.yike.contracts.booking.model.FacilityListJson;
import io.yike.facts.CityFacts;
import io.yike.kit.compute.LongComputation;
import io.yike.kit.problem.Problem;
import io.yike.kit.problem.ProblemException;
import io.yike.kit.security.Caller;
import io.yike.kit.security.CurrentCaller;
import io.yike.kit.security.Role;
import io.yike.kit.wire.WireValues;
import io.yike.tables.ReadOptions;
import io.yike.tables.UnreadableTable;
import io.yike.tables.lists.ListReader;
import io.yike.tables.lists.ListTooLarge;
import io.yike.tables.lists.UnclearList;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.core.io.Resource;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.RestController;

@RestController
class ImportsController implements FacilityImportsApi {

    private static final LongComputation IMPORTS = new LongComputation("facility-import");

    private final Facilities facilities;
    private final ImportList importList;
    private final CityFacts city;
    private final CurrentCaller currentCaller;

    ImportsController(Facilities facilities, ImportList importList, CityFacts city, CurrentCaller currentCaller) {
        this.facilities = facilities;
        this.importList = importList;
        this.city = city;
        this.currentCaller = currentCaller;
    }

    @Override
    public ResponseEntity<FacilityImportJson> importFacilityList(
            UUID facilityId,
            FacilityListJson list,
            Resource body,
            Boolean trial,
            @Nullable String columns,
            @Nullable String decimalMark,
            @Nullable String encoding,
            @Nullable String sheet,
            @Nullable String branch,
            @Nullable String otherStatus,
            @Nullable String pricePer,
            @Nullable String descriptions,
            @Nullable String dateOrder) {
        Caller caller = currentCaller.get();
        caller.require(Role.KEEPER, Role.OPERATOR);
        Refusals.requireKeeper(caller, facilityId);
        Facility facility = facilities.find(facilityId).orElseThrow(Refusals::notFound);
        Map<String, String> answers = new HashMap<>();
        answers.compute("sheet", (_, _) -> sheet);
        answers.compute("branch", (_, _) -> branch);
        answers.compute("otherStatus", (_, _) -> otherStatus);
        answers.compute("pricePer", (_, _) -> pricePer);
        answers.compute("descriptions", (_, _) -> descriptions);
        answers.compute("dateOrder", (_, _) -> dateOrder);
        ReadOptions options = ReadOptions.in(city.country()).choosing(columns, decimalMark, encoding);
        ImportList.Report report = IMPORTS.run(() -> run(
                facility,
                list.getValue(),
                body,
                path -> new ListReader.Upload(path, options, answers, trial, caller.subject())));
        if (!trial && report.counts().hasNoEntries()) {
            throw Refusals.unprocessable("nothing_imported", "No row of the file was imported", "body");
        }
        return ResponseEntity.ok(ImportWire.report(report));
    }

    private ImportList.Report run(
            Facility facility, String list, Resource body, Function<Path, ListReader.Upload> upload) {
        try {
            return importList.run(facility, list, upload.apply(body.getFilePath()));
        } catch (UnreadableTable unreadable) {
            throw malformed("body", WireValues.wireValue(unreadable.kind()), unreadable.explanation());
        } catch (UnclearList unclear) {
            throw malformed(unclear.field(), unclear.code(), unclear.getMessage());
        } catch (Borrowers.NumberTaken taken) {
            throw Refusals.changedMeanwhile();
        } catch (ListTooLarge tooLarge) {
            throw malformed("body", "too_large", tooLarge.getMessage());
        } catch (IOException disk) {
            throw new UncheckedIOException(disk);
        }
    }

    private static ProblemException malformed(String field, String code, @Nullable String detail) {
        return new ProblemException(Problem.malformed(field, code, Objects.requireNonNullElse(detail, code)));
    }
}
