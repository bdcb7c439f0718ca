package io.yike.kit.migration;

import io.yike.kit.jdbc.StartupDataSource;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.flyway.autoconfigure.FlywayConfigurationCustomizer;
import org.springframework.boot.flyway.autoconfigure.FlywayMigrationStrategy;
import org.springframework.context.annotation.Bean;

/// Makes Spring Boot migrate through [Migrations].
@AutoConfiguration
@EnableConfigurationProperties(MigrationProperties.class)
class MigrationAutoConfiguration {

    @Bean
    FlywayConfigurationCustomizer awaitDatabaseForMigrations() {
        return flyway -> flyway.dataSource(new StartupDataSource(flyway.getDataSource()));
    }

    @Bean
    FlywayMigrationStrategy migrationStrategy(MigrationProperties properties) {
        return flyway -> new Migrations(flyway.getConfiguration(), properties).run();
    }
}
