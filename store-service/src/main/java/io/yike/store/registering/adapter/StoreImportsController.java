package io.yike.store.registering.adapter;

import io.yike.contracts.store.api.StoreImportsApi;
import io.yike.contracts.store.model.StoreImportJson;
import io.yike.kit.problem.Problem;
import io.yike.kit.problem.ProblemException;
import io.yike.kit.time.OpeningHours;
import io.yike.store.registering.StoreAccess;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.core.io.Resource;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.RestController;

/// The HTTP API for a chain's list of stores.
@RestController
class StoreImportsController implements StoreImportsApi {

    private final ReadStoreList readStoreList;
    private final StoreAccess access;

    StoreImportsController(ReadStoreList readStoreList, StoreAccess access) {
        this.readStoreList = readStoreList;
        this.access = access;
    }

    @Override
    public ResponseEntity<StoreImportJson> importStores(
            UUID chainId,
            Resource body,
            Boolean trial,
            @Nullable String columns,
            @Nullable String decimalMark,
            @Nullable String encoding,
            @Nullable String sheet,
            @Nullable String datum,
            @Nullable String hours,
            Integer radiusMetres,
            Boolean chainOnly,
            @Nullable String existing,
            @Nullable String rows,
            @Nullable String coordinates,
            @Nullable String partial) {
        access.requireChain(chainId);
        OpeningHours usualHours = hours == null
                ? null
                : ListedHours.read(hours).orElseThrow(() -> malformed("hours", "hours_unclear", "Write 07:00-23:00"));
        return readStoreList.read(
                chainId,
                access.editor(chainId),
                body,
                trial,
                new ReadStoreList.Defaults(usualHours, radiusMetres, chainOnly));
    }

    private static ProblemException malformed(String field, String code, String message) {
        return new ProblemException(Problem.malformed(field, code, message));
    }
}
