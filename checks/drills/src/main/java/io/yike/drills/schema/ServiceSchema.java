package io.yike.drills.schema;

import io.yike.engines.TemporaryPostgres;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/// Applies a service's migrations from a checkout to a temporary database, and describes the result.
record ServiceSchema(Path checkout, String service) {

    private static final String RESOURCES = "src/main/resources/";

    private static final String TABLES = """
            select relname, concat_ws(chr(10) || '  ', relname, string_agg(line, chr(10) || '  ' order by part, place, line))
              from pg_class rel, lateral (
                   select 1 as part, attnum as place,
                          concat_ws(' ', attname, format_type(atttypid, atttypmod),
                              case when attnotnull then 'NOT NULL' end,
                              case when attidentity <> '' then 'GENERATED AS IDENTITY' end,
                              case attgenerated when '' then 'DEFAULT ' else 'GENERATED AS ' end
                                  || pg_get_expr(adbin, adrelid, true)) as line
                     from pg_attribute left join pg_attrdef on adrelid = attrelid and adnum = attnum
                    where attrelid = rel.oid and attnum > 0 and not attisdropped
                   union all
                   select 2, 0, 'CONSTRAINT ' || conname || ' ' || pg_get_constraintdef(oid, true)
                     from pg_constraint where conrelid = rel.oid and contype not in ('n', 't')
                   union all
                   select 3, 0, pg_get_indexdef(indexrelid, 0, true)
                     from pg_index where indrelid = rel.oid
                      and not exists (select from pg_constraint where conrelid = rel.oid and conindid = indexrelid)
                   union all
                   select 4, 0, pg_get_triggerdef(oid, true) from pg_trigger where tgrelid = rel.oid and not tgisinternal
                   ) lines
             where relkind in ('r', 'p') and relnamespace = 'public'::regnamespace
             group by relname""";

    boolean exists() {
        return Files.isDirectory(resource("db/migration"));
    }

    /// Returns each table's columns, constraints, indexes and triggers, by its name.
    SortedMap<String, String> describeTables() throws IOException, SQLException {
        try (var postgres = TemporaryPostgres.start();
                var connection = postgres.dataSource().getConnection();
                var sql = connection.createStatement()) {
            for (Path migration : migrations()) {
                try {
                    // A file runs as one transaction, in which no index can be built concurrently.
                    sql.execute(Files.readString(migration).replaceAll("(?i)index concurrently", "index"));
                } catch (SQLException failure) {
                    throw new SQLException(migration.getFileName() + " failed: " + failure.getMessage(), failure);
                }
            }
            SortedMap<String, String> tables = new TreeMap<>();
            try (var rows = sql.executeQuery(TABLES)) {
                while (rows.next()) {
                    tables.put(Objects.requireNonNull(rows.getString(1)), Objects.requireNonNull(rows.getString(2)));
                }
            }
            return tables;
        }
    }

    /// Lists the service's own migrations and those of its libraries, by version.
    private List<Path> migrations() throws IOException {
        // Every service has the kit's tables. Its `spring.flyway.locations` names those of other libraries.
        String locations = "classpath:db/kit " + Files.readString(resource("application.yaml"));
        List<Path> migrations = new ArrayList<>(list(resource("db/migration")));
        for (Path library : list(checkout.resolve("libs"))) {
            for (Path folder : list(library.resolve(RESOURCES + "db"))) {
                if (locations.contains("classpath:db/" + folder.getFileName())) {
                    migrations.addAll(list(folder));
                }
            }
        }
        return migrations.stream()
                .filter(file -> file.toString().endsWith(".sql"))
                .sorted(Comparator.comparing(ServiceSchema::version, Arrays::compare))
                .toList();
    }

    private static long[] version(Path migration) {
        String version = String.valueOf(migration.getFileName()).replaceAll("^V|__.*", "");
        return Stream.of(version.split("[._]", -1)).mapToLong(Long::parseLong).toArray();
    }

    private Path resource(String name) {
        return checkout.resolve(service).resolve(RESOURCES + name);
    }

    private static List<Path> list(Path folder) throws IOException {
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(folder)) {
            return files.toList();
        }
    }
}
