package io.yike.recycling.points;

import io.yike.kit.jdbc.Row;
import io.yike.kit.wire.WireValues;
import io.yike.recycling.points.domain.CityMaterial;
import io.yike.recycling.points.domain.Material;
import java.sql.SQLException;
import java.sql.Types;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;
import org.springframework.transaction.annotation.Transactional;

/// Stores the city's materials. Each family always has its standard one.
@Repository
public class Materials {

    public static final int MAX = 200;

    /// The columns that [#material] reads, of the table `material` with the alias `m`.
    public static final String COLUMNS = """
            m.code, m.family, m.name AS material_name, m.second_name AS material_second_name, m.grams_per_litre,
            m.schedule AS material_schedule
            """;

    private final JdbcClient jdbc;

    Materials(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /// Lists all materials by family, each standard one first.
    public List<CityMaterial> list() {
        return jdbc
                .sql("SELECT " + COLUMNS + " FROM material m ORDER BY code COLLATE pg_c_utf8")
                .query(Row.to(Materials::material))
                .list()
                .stream()
                .sorted(Comparator.comparing(CityMaterial::family)
                        .thenComparing(material -> !CityMaterial.isStandard(material.code())))
                .toList();
    }

    public Optional<CityMaterial> find(String code) {
        return jdbc.sql("SELECT " + COLUMNS + " FROM material m WHERE code = :code")
                .param("code", code)
                .query(Row.to(Materials::material))
                .optional();
    }

    public CityMaterial standard(Material family) {
        return find(family.standardCode()).orElseThrow();
    }

    /// Returns the number of bins at active points, for each code that has any.
    public Map<String, Integer> countBins() {
        return jdbc
                .sql("""
                        SELECT material_code, count(*)::integer AS bins FROM recycling_bin JOIN recycling_point USING (point_id)
                        WHERE removed_at IS NULL AND retired_at IS NULL GROUP BY material_code
                        """)
                .query(Row.to(row -> Map.entry(row.text("material_code"), row.integer("bins"))))
                .list()
                .stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    /// Creates or replaces a material. Its bins follow a change of its family.
    ///
    /// @return false if it is new and the city already has [#MAX]
    public boolean put(CityMaterial material) {
        return jdbc.sql("""
                        INSERT INTO material (code, family, name, second_name, grams_per_litre, schedule)
                        SELECT :code, :family, :name, :secondName, :density, :schedule
                        WHERE (SELECT count(*) FROM material WHERE code <> :code) < :max
                        ON CONFLICT (code) DO UPDATE SET
                            family = excluded.family, name = excluded.name, second_name = excluded.second_name,
                            grams_per_litre = excluded.grams_per_litre, schedule = excluded.schedule
                        """)
                        .param("code", material.code())
                        .param("family", WireValues.wireValue(material.family()))
                        .param("name", material.name(), Types.VARCHAR)
                        .param("secondName", material.secondName(), Types.VARCHAR)
                        .param("density", material.gramsPerLitre())
                        .param("schedule", StoredSchedules.text(material.schedule()), Types.VARCHAR)
                        .param("max", MAX)
                        .update()
                == 1;
    }

    /// Deletes a material. Removed bins, and those of retired points, get the family's standard material.
    ///
    /// @return false if an active bin or crew has it
    @Transactional
    public boolean delete(String code) {
        jdbc.sql("SELECT FROM material WHERE code = :code FOR UPDATE")
                .param("code", code)
                .query((_, _) -> true)
                .list();
        boolean hasCrew = jdbc.sql(
                        "SELECT EXISTS (SELECT FROM crew WHERE retired_at IS NULL AND :code = ANY (material_codes))")
                .param("code", code)
                .query(Boolean.class)
                .single();
        if (hasCrew || countBins().containsKey(code)) {
            return false;
        }
        for (String statement : List.of(
                "UPDATE recycling_bin SET material_code = material WHERE material_code = :code",
                "DELETE FROM material WHERE code = :code")) {
            jdbc.sql(statement).param("code", code).update();
        }
        return true;
    }

    public static CityMaterial material(Row row) throws SQLException {
        return new CityMaterial(
                row.text("code"),
                WireValues.constant(Material.class, row.text("family")),
                row.findText("material_name").orElse(null),
                row.findText("material_second_name").orElse(null),
                row.integer("grams_per_litre"),
                row.findText("material_schedule").map(StoredSchedules::schedule).orElse(null));
    }
}
