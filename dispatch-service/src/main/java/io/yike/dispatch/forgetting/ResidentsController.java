package io.yike.dispatch.forgetting;

import io.yike.contracts.dispatch.api.ResidentsApi;
import io.yike.kit.security.CurrentCaller;
import io.yike.kit.security.Role;
import java.util.Map;
import java.util.UUID;
import org.springframework.http.CacheControl;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.RestController;

/// What order-service asks for the file that residents get of themselves.
@RestController
class ResidentsController implements ResidentsApi {

    private final PersonalData traces;
    private final CurrentCaller currentCaller;

    ResidentsController(PersonalData traces, CurrentCaller currentCaller) {
        this.traces = traces;
        this.currentCaller = currentCaller;
    }

    @Override
    public ResponseEntity<Map<String, Object>> getResidentRecord(UUID residentId) {
        currentCaller.get().require(Role.SERVICE);
        return ResponseEntity.ok().cacheControl(CacheControl.noStore()).body(traces.record(residentId));
    }
}
