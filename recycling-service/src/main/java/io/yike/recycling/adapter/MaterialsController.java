package io.yike.recycling.adapter;

import io.yike.contracts.recycling.api.MaterialsApi;
import io.yike.contracts.recycling.model.CityMaterialEditJson;
import io.yike.contracts.recycling.model.CityMaterialJson;
import io.yike.contracts.recycling.model.CityMaterialListJson;
import io.yike.kit.http.OmittedFields;
import io.yike.kit.http.TakenAsSent;
import io.yike.kit.security.CurrentCaller;
import io.yike.kit.security.Role;
import io.yike.recycling.collecting.CreateCollectionJobs;
import io.yike.recycling.points.Materials;
import io.yike.recycling.points.domain.CityMaterial;
import io.yike.recycling.points.domain.Material;
import io.yike.recycling.wire.Wire;
import java.util.Map;
import java.util.Objects;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.RestController;

@RestController
class MaterialsController implements MaterialsApi {

    private static final String STANDARD = "A standard material keeps its family and cannot be deleted";

    private final Materials materials;
    private final CreateCollectionJobs jobs;
    private final CurrentCaller currentCaller;

    MaterialsController(Materials materials, CreateCollectionJobs jobs, CurrentCaller currentCaller) {
        this.materials = materials;
        this.jobs = jobs;
        this.currentCaller = currentCaller;
    }

    @Override
    public ResponseEntity<CityMaterialListJson> listMaterials() {
        Map<String, Integer> bins = materials.countBins();
        return ResponseEntity.ok(new CityMaterialListJson(
                materials.list().stream().map(material -> json(material, bins)).toList()));
    }

    @Override
    @TakenAsSent("schedule/*")
    public ResponseEntity<CityMaterialJson> putMaterial(String materialCode, CityMaterialEditJson sent) {
        currentCaller.get().require(Role.OPERATOR);
        var current = materials.find(materialCode).map(material -> json(material, Map.of()));
        CityMaterialEditJson request = OmittedFields.keep(sent, current.orElse(null));
        Material family = Wire.material(request.getMaterial());
        if (CityMaterial.isStandard(materialCode) && !family.standardCode().equals(materialCode)) {
            throw Wire.unprocessable("material_standard", STANDARD, "material");
        }
        var material = new CityMaterial(
                materialCode,
                family,
                Wire.updatedText(request.getName(), null),
                Wire.updatedText(request.getSecondName(), null),
                Objects.requireNonNullElse(
                        request.getGramsPerLitre(), materials.standard(family).gramsPerLitre()),
                Wire.schedule(request.getSchedule(), "schedule"));
        if (!materials.put(material)) {
            throw Wire.unprocessable(
                    "too_many_materials", "A city has at most " + Materials.MAX + " materials", "materialCode");
        }
        // The caller's next read then has the bins' days and jobs, without waiting for the background job.
        jobs.run();
        return ResponseEntity.ok(json(material, materials.countBins()));
    }

    @Override
    public ResponseEntity<Void> deleteMaterial(String materialCode) {
        currentCaller.get().require(Role.OPERATOR);
        if (CityMaterial.isStandard(materialCode)) {
            throw Wire.conflict("material_standard", STANDARD);
        }
        if (!materials.delete(materialCode)) {
            throw Wire.conflict("material_in_use", "A bin or a crew has this material");
        }
        return ResponseEntity.noContent().build();
    }

    private static CityMaterialJson json(CityMaterial material, Map<String, Integer> bins) {
        return new CityMaterialJson(
                        material.code(),
                        Wire.material(material.family()),
                        material.gramsPerLitre(),
                        bins.getOrDefault(material.code(), 0))
                .name(material.name())
                .secondName(material.secondName())
                .schedule(Wire.schedule(material.schedule()));
    }
}
