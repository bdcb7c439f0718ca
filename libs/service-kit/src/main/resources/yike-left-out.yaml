# Auto-configurations that are on the class path but that no service uses. Each one slows startup by evaluating its
# conditions and creating unused beans. Together they account for about 5 to 10% of startup time.
spring:
  autoconfigure:
    exclude:
      # Reactive web servers and clients: the services use virtual threads.
      - org.springframework.boot.http.client.autoconfigure.reactive.ReactiveHttpClientAutoConfiguration
      - org.springframework.boot.http.codec.autoconfigure.CodecsAutoConfiguration
      - org.springframework.boot.reactor.netty.autoconfigure.NettyReactiveWebServerAutoConfiguration
      - org.springframework.boot.reactor.netty.autoconfigure.actuate.web.server.NettyReactiveManagementContextAutoConfiguration
      - org.springframework.boot.security.autoconfigure.actuate.web.reactive.ReactiveManagementWebSecurityAutoConfiguration
      - org.springframework.boot.security.autoconfigure.web.reactive.ReactiveWebSecurityAutoConfiguration
      - org.springframework.boot.security.oauth2.client.autoconfigure.reactive.ReactiveOAuth2ClientAutoConfiguration
      - org.springframework.boot.security.oauth2.client.autoconfigure.reactive.ReactiveOAuth2ClientWebSecurityAutoConfiguration
      - org.springframework.boot.security.oauth2.server.resource.autoconfigure.reactive.ReactiveOAuth2ResourceServerAutoConfiguration
      - org.springframework.boot.security.oauth2.server.resource.autoconfigure.web.reactive.ReactiveOAuth2ResourceServerWebSecurityAutoConfiguration
      - org.springframework.boot.tomcat.autoconfigure.reactive.TomcatReactiveWebServerAutoConfiguration
      - org.springframework.boot.webflux.autoconfigure.HttpHandlerAutoConfiguration
      - org.springframework.boot.webflux.autoconfigure.ReactiveMultipartAutoConfiguration
      - org.springframework.boot.webflux.autoconfigure.WebFluxAutoConfiguration
      - org.springframework.boot.webflux.autoconfigure.WebFluxObservationAutoConfiguration
      - org.springframework.boot.webflux.autoconfigure.WebSessionIdResolverAutoConfiguration
      - org.springframework.boot.webflux.autoconfigure.actuate.endpoint.web.WebFluxHealthEndpointExtensionAutoConfiguration
      - org.springframework.boot.webflux.autoconfigure.actuate.web.exchanges.WebFluxHttpExchangesAutoConfiguration
      - org.springframework.boot.webflux.autoconfigure.actuate.web.mappings.WebFluxMappingsAutoConfiguration
      - org.springframework.boot.webflux.autoconfigure.error.ErrorWebFluxAutoConfiguration
      - org.springframework.cloud.client.discovery.composite.reactive.ReactiveCompositeDiscoveryClientAutoConfiguration
      - org.springframework.cloud.client.discovery.simple.reactive.SimpleReactiveDiscoveryClientAutoConfiguration
      # Endpoints that are not exposed, and JMX.
      - org.springframework.boot.actuate.autoconfigure.audit.AuditAutoConfiguration
      - org.springframework.boot.actuate.autoconfigure.audit.AuditEventsEndpointAutoConfiguration
      - org.springframework.boot.actuate.autoconfigure.beans.BeansEndpointAutoConfiguration
      - org.springframework.boot.actuate.autoconfigure.condition.ConditionsReportEndpointAutoConfiguration
      - org.springframework.boot.actuate.autoconfigure.context.ShutdownEndpointAutoConfiguration
      - org.springframework.boot.actuate.autoconfigure.context.properties.ConfigurationPropertiesReportEndpointAutoConfiguration
      - org.springframework.boot.actuate.autoconfigure.endpoint.jackson.Jackson2EndpointAutoConfiguration
      - org.springframework.boot.actuate.autoconfigure.endpoint.jmx.JmxEndpointAutoConfiguration
      - org.springframework.boot.actuate.autoconfigure.env.EnvironmentEndpointAutoConfiguration
      - org.springframework.boot.actuate.autoconfigure.logging.LogFileWebEndpointAutoConfiguration
      - org.springframework.boot.actuate.autoconfigure.logging.LoggersEndpointAutoConfiguration
      - org.springframework.boot.actuate.autoconfigure.management.HeapDumpWebEndpointAutoConfiguration
      - org.springframework.boot.actuate.autoconfigure.management.ThreadDumpEndpointAutoConfiguration
      - org.springframework.boot.actuate.autoconfigure.sbom.SbomEndpointAutoConfiguration
      - org.springframework.boot.actuate.autoconfigure.scheduling.ScheduledTasksEndpointAutoConfiguration
      - org.springframework.boot.actuate.autoconfigure.startup.StartupEndpointAutoConfiguration
      - org.springframework.boot.actuate.autoconfigure.web.exchanges.HttpExchangesEndpointAutoConfiguration
      - org.springframework.boot.actuate.autoconfigure.web.mappings.MappingsEndpointAutoConfiguration
      - org.springframework.boot.autoconfigure.admin.SpringApplicationAdminJmxAutoConfiguration
      - org.springframework.boot.cache.autoconfigure.CachesEndpointAutoConfiguration
      - org.springframework.boot.flyway.autoconfigure.FlywayEndpointAutoConfiguration
      - org.springframework.boot.integration.autoconfigure.IntegrationGraphEndpointAutoConfiguration
      - org.springframework.boot.micrometer.metrics.autoconfigure.export.jmx.JmxMetricsExportAutoConfiguration
      - org.springframework.boot.servlet.autoconfigure.actuate.web.exchanges.ServletHttpExchangesAutoConfiguration
      - org.springframework.cloud.autoconfigure.LifecycleMvcEndpointAutoConfiguration
      - org.springframework.cloud.autoconfigure.RefreshEndpointAutoConfiguration
      - org.springframework.cloud.autoconfigure.WritableEnvironmentEndpointAutoConfiguration
      - org.springframework.cloud.function.context.config.FunctionsEndpointAutoConfiguration
      - org.springframework.cloud.stream.config.BindingsEndpointAutoConfiguration
      - org.springframework.cloud.stream.config.ChannelsEndpointAutoConfiguration
      # Rate limiters, and Resilience4j registries that refresh their configuration at run time.
      - io.github.resilience4j.springboot.bulkhead.autoconfigure.BulkheadRefreshScopedRegistryAutoConfiguration
      - io.github.resilience4j.springboot.circuitbreaker.autoconfigure.CircuitBreakerRefreshScopedRegistryAutoConfiguration
      - io.github.resilience4j.springboot.micrometer.autoconfigure.TimerAutoConfiguration
      - io.github.resilience4j.springboot.ratelimiter.autoconfigure.RateLimiterAutoConfiguration
      - io.github.resilience4j.springboot.ratelimiter.autoconfigure.RateLimiterMetricsAutoConfiguration
      - io.github.resilience4j.springboot.ratelimiter.autoconfigure.RateLimiterRefreshScopedRegistryAutoConfiguration
      - io.github.resilience4j.springboot.ratelimiter.autoconfigure.RateLimitersHealthIndicatorAutoConfiguration
      - io.github.resilience4j.springboot.retry.autoconfigure.RetryRefreshScopedRegistryAutoConfiguration
      - io.github.resilience4j.springboot.timelimiter.autoconfigure.TimeLimiterRefreshScopedRegistryAutoConfiguration
      # Other unused features.
      - org.springframework.boot.cache.autoconfigure.CacheAutoConfiguration
      - org.springframework.boot.cache.autoconfigure.metrics.CacheMetricsAutoConfiguration
      - org.springframework.boot.health.autoconfigure.application.SslHealthContributorAutoConfiguration
      - org.springframework.boot.micrometer.metrics.autoconfigure.export.otlp.OtlpMetricsExportAutoConfiguration
      - org.springframework.boot.micrometer.metrics.autoconfigure.ssl.SslMetricsAutoConfiguration
      - org.springframework.boot.micrometer.tracing.autoconfigure.otlp.OtlpExemplarsAutoConfiguration
      - org.springframework.boot.opentelemetry.autoconfigure.logging.otlp.OtlpLoggingAutoConfiguration
      - org.springframework.boot.restclient.autoconfigure.RestTemplateAutoConfiguration
      - org.springframework.boot.restclient.autoconfigure.RestTemplateObservationAutoConfiguration
      - org.springframework.boot.servlet.autoconfigure.MultipartAutoConfiguration
      - org.springframework.cloud.client.serviceregistry.AutoServiceRegistrationAutoConfiguration
      - org.springframework.cloud.client.serviceregistry.ServiceRegistryAutoConfiguration
      - org.springframework.cloud.commons.security.ResourceServerTokenRelayAutoConfiguration
      - org.springframework.cloud.function.context.config.KotlinLambdaToFunctionAutoConfiguration
      - org.springframework.cloud.loadbalancer.config.LoadBalancerCacheAutoConfiguration
