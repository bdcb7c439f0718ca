package io.yike.kit.http;

import io.github.resilience4j.bulkhead.BulkheadRegistry;
import io.github.resilience4j.circuitbreaker.CircuitBreakerRegistry;
import io.github.resilience4j.timelimiter.TimeLimiterRegistry;
import io.yike.kit.id.Ids;
import io.yike.kit.instances.ServiceInstances;
import io.yike.kit.problem.Problems;
import io.yike.kit.security.Actors;
import io.yike.kit.trace.RequestIds;
import java.io.IOException;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.web.servlet.FilterRegistrationBean;
import org.springframework.boot.webmvc.autoconfigure.WebMvcRegistrations;
import org.springframework.cloud.client.loadbalancer.LoadBalancerClient;
import org.springframework.cloud.client.loadbalancer.LoadBalancerInterceptor;
import org.springframework.cloud.loadbalancer.annotation.LoadBalancerClients;
import org.springframework.context.annotation.Bean;
import org.springframework.core.Ordered;
import org.springframework.core.convert.ConversionService;
import org.springframework.http.client.ClientHttpRequestFactory;
import org.springframework.http.client.ClientHttpRequestInterceptor;
import org.springframework.http.converter.HttpMessageConverters;
import org.springframework.http.converter.json.JacksonJsonHttpMessageConverter;
import org.springframework.validation.Validator;
import org.springframework.web.bind.support.ConfigurableWebBindingInitializer;
import org.springframework.web.client.RestClient;
import org.springframework.web.servlet.config.annotation.InterceptorRegistry;
import org.springframework.web.servlet.config.annotation.WebMvcConfigurer;
import org.springframework.web.servlet.mvc.method.annotation.RequestMappingHandlerAdapter;
import org.springframework.web.servlet.mvc.method.annotation.RequestMappingHandlerMapping;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.json.JsonMapper;

/// Configures the filters for incoming requests and the clients for outgoing requests.
@AutoConfiguration(
        afterName = {
            "io.yike.kit.KitAutoConfiguration",
            "io.yike.kit.problem.ProblemAutoConfiguration",
            "io.github.resilience4j.springboot.circuitbreaker.autoconfigure.CircuitBreakerAutoConfiguration",
            "org.springframework.boot.restclient.autoconfigure.RestClientAutoConfiguration",
            "org.springframework.cloud.loadbalancer.config.BlockingLoadBalancerClientAutoConfiguration"
        })
@EnableConfigurationProperties({HttpProperties.class, ServiceProperties.class})
@LoadBalancerClients(defaultConfiguration = StaticInstances.class)
class HttpAutoConfiguration {

    private static final Logger log = LoggerFactory.getLogger(HttpAutoConfiguration.class);

    @Bean
    FilterRegistrationBean<RequestIdFilter> requestIdFilter(Ids ids) {
        FilterRegistrationBean<RequestIdFilter> filter = new FilterRegistrationBean<>(new RequestIdFilter(ids));
        filter.setOrder(Ordered.HIGHEST_PRECEDENCE);
        return filter;
    }

    @Bean
    FilterRegistrationBean<IntendedServiceFilter> intendedServiceFilter(
            @Value("${spring.application.name}") String self) {
        FilterRegistrationBean<IntendedServiceFilter> filter =
                new FilterRegistrationBean<>(new IntendedServiceFilter(self));
        filter.setOrder(Ordered.HIGHEST_PRECEDENCE + 5);
        return filter;
    }

    @Bean
    FilterRegistrationBean<BodyLimitFilter> bodyLimitFilter(HttpProperties properties, Problems problems) {
        FilterRegistrationBean<BodyLimitFilter> filter = new FilterRegistrationBean<>(
                new BodyLimitFilter(properties.bodyLimit(), properties.bodyLimits(), problems));
        filter.setOrder(Ordered.HIGHEST_PRECEDENCE + 10);
        return filter;
    }

    @Bean
    FilterRegistrationBean<WellFormedQueryFilter> wellFormedQueryFilter(Problems problems) {
        FilterRegistrationBean<WellFormedQueryFilter> filter =
                new FilterRegistrationBean<>(new WellFormedQueryFilter(problems));
        filter.setOrder(Ordered.HIGHEST_PRECEDENCE + 20);
        return filter;
    }

    @Bean
    WireTimes wireTimes() {
        return new WireTimes();
    }

    /// Provides the enum converter, which Spring MVC registers like every converter bean.
    @Bean
    WireEnums wireEnums() {
        return new WireEnums();
    }

    @Bean
    WebMvcRegistrations mappings() {
        return new WebMvcRegistrations() {
            @Override
            public RequestMappingHandlerMapping getRequestMappingHandlerMapping() {
                return new BodilessMappings();
            }
        };
    }

    @Bean
    WebMvcConfigurer knownParameters() {
        return new WebMvcConfigurer() {
            @Override
            public void addInterceptors(InterceptorRegistry interceptors) {
                interceptors.addInterceptor(new KnownParameters());
            }
        };
    }

    @Bean
    WebMvcConfigurer uploads() {
        return new WebMvcConfigurer() {
            @Override
            public void configureMessageConverters(HttpMessageConverters.ServerBuilder converters) {
                converters.addCustomConverter(new UploadConverter());
            }
        };
    }

    @Bean
    EditAdvice editAdvice(
            @Qualifier("requestMappingHandlerMapping") ObjectProvider<RequestMappingHandlerMapping> routes,
            ObjectProvider<RequestMappingHandlerAdapter> handlers,
            JsonMapper json) {
        return new EditAdvice(routes::getObject, handlers::getObject, json);
    }

    /// Replaces Spring MVC's default initializer.
    @Bean
    ConfigurableWebBindingInitializer webBindingInitializer(
            @Qualifier("mvcConversionService") ConversionService conversions,
            @Qualifier("mvcValidator") Validator validator) {
        ConfigurableWebBindingInitializer initializer = new ConfigurableWebBindingInitializer();
        initializer.setConversionService(new StrictConversions(conversions));
        initializer.setValidator(validator);
        return initializer;
    }

    @Bean
    PooledRequests serviceRequests(ServiceProperties properties) {
        return new PooledRequests(properties.connectWithin(), properties.readWithin());
    }

    @Bean
    ServiceInstances serviceInstances(ServiceProperties properties) {
        return new ServiceInstances(properties.uris(), System::nanoTime);
    }

    @Bean
    ServiceClients serviceClients(
            ServiceInstances instances,
            PooledRequests requests,
            ObjectProvider<RestClient.Builder> builders,
            LoadBalancerClient loadBalancer,
            ServiceProperties properties,
            CircuitBreakerRegistry circuitBreakers,
            BulkheadRegistry bulkheads,
            TimeLimiterRegistry timeLimiters,
            JsonMapper json,
            @Value("${spring.application.name}") String self) {
        List<ClientHttpRequestInterceptor> interceptors =
                interceptors(properties, instances, loadBalancer, requests, self);
        // Other services may add fields to their responses at any time.
        JacksonJsonHttpMessageConverter lenient = new JacksonJsonHttpMessageConverter(json.rebuild()
                .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
                .build());
        return new ServiceClients(
                () -> builders.getObject()
                        .requestFactory(requests)
                        .configureMessageConverters(converters -> converters.withJsonConverter(lenient))
                        .requestInterceptors(all -> all.addAll(interceptors)),
                instances,
                circuitBreakers,
                bulkheads,
                timeLimiters);
    }

    private static List<ClientHttpRequestInterceptor> interceptors(
            ServiceProperties properties,
            ServiceInstances instances,
            LoadBalancerClient loadBalancer,
            ClientHttpRequestFactory requests,
            String self) {
        ClientHttpRequestInterceptor origin = (request, body, execution) -> {
            String id = RequestIds.current();
            if (id != null) {
                request.getHeaders().set(RequestIds.HEADER, id);
            }
            String actor = Actors.current("");
            if (actor != null) {
                request.getHeaders().set(Actors.HEADER, actor);
            }
            return execution.execute(request, body);
        };
        ClientHttpRequestInterceptor loadBalancing = new LoadBalancerInterceptor(loadBalancer);
        ClientHttpRequestInterceptor recordUnreachable = (request, body, execution) -> {
            try {
                return execution.execute(request, body);
            } catch (IOException failure) {
                if (ResilientExchanges.wasNotProcessed(failure)) {
                    instances.recordFailure(request.getURI());
                }
                throw failure;
            }
        };
        if (properties.tokenUri().isEmpty()) {
            log.info("yike.services.token-uri is not set: other services are called without a token");
            return List.of(origin, loadBalancing, recordUnreachable);
        }
        return List.of(
                origin,
                ServiceTokens.interceptor(self, properties.tokenUri(), properties.clientSecret(), requests, instances),
                loadBalancing,
                recordUnreachable);
    }
}
