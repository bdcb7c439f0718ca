package io.yike.dispatch.erasure;

import io.yike.contracts.dispatch.api.ResidentsApi;
import io.yike.kit.security.CurrentCaller;
import io.yike.kit.security.Role;
import java.util.Map;
import java.util.UUID;
import org.springframework.http.CacheControl;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.RestController;

/// Gives order-service this service's part of a resident's data export.
@RestController
class ResidentsController implements ResidentsApi {

    private final ResidentExport export;
    private final CurrentCaller currentCaller;

    ResidentsController(ResidentExport export, CurrentCaller currentCaller) {
        this.export = export;
        this.currentCaller = currentCaller;
    }

    @Override
    public ResponseEntity<Map<String, Object>> getResidentRecord(UUID residentId) {
        currentCaller.get().require(Role.SERVICE);
        return ResponseEntity.ok().cacheControl(CacheControl.noStore()).body(export.record(residentId));
    }
}
