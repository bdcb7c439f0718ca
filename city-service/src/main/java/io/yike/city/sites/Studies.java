package io.yike.city.sites;

import io.yike.contracts.city.model.SiteStudyJson;
import io.yike.kit.jdbc.Row;
import io.yike.kit.json.StoredJson;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;
import tools.jackson.databind.json.JsonMapper;

/// Stores each site study as its JSON response.
@Repository
public class Studies {

    private final JdbcClient jdbc;
    private final JsonMapper json;

    Studies(JdbcClient jdbc, JsonMapper json) {
        this.jdbc = jdbc;
        this.json = json;
    }

    void add(SiteStudyJson study, Instant now) {
        jdbc.sql("INSERT INTO site_study (study_id, answer, made_at) VALUES (:id, CAST(:answer AS jsonb), :now)")
                .param("id", study.getStudyId())
                .param("answer", json.writeValueAsString(study))
                .param("now", Row.utc(now))
                .update();
    }

    public Optional<SiteStudyJson> find(UUID studyId) {
        return jdbc.sql("SELECT answer FROM site_study WHERE study_id = :id")
                .param("id", studyId)
                .query(Row.to(row -> StoredJson.read(json, row.text("answer"), SiteStudyJson.class)))
                .optional();
    }
}
