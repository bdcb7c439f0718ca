package io.yike.kit.http;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Method;
import java.lang.reflect.Type;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.springframework.core.MethodParameter;
import org.springframework.core.ResolvableType;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpInputMessage;
import org.springframework.http.converter.HttpMessageConverter;
import org.springframework.http.converter.json.JacksonJsonHttpMessageConverter;
import org.springframework.web.bind.annotation.ControllerAdvice;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestMethod;
import org.springframework.web.servlet.mvc.method.annotation.RequestBodyAdviceAdapter;
import org.springframework.web.servlet.mvc.method.annotation.RequestMappingHandlerMapping;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/// Lets a client send back with `PUT` what it has read. It removes from the body the fields that the resource has and
/// the request does not, so that a field that a later release adds to a response breaks no client. Any other unknown
/// field is still rejected.
///
/// The resource is what `GET` returns at the same path. An item of a list, whose path ends in its id, may have no
/// `GET` of its own; it is then what the `PUT` returns. Any other `PUT` changes one aspect of a resource, and ignores
/// nothing.
@ControllerAdvice
final class ReadOnlyFields extends RequestBodyAdviceAdapter {

    private final Supplier<RequestMappingHandlerMapping> routes;
    private final JsonMapper json;
    private final Map<Method, Optional<ResolvableType>> resourceByOperation = new ConcurrentHashMap<>();
    private final Map<Class<?>, Map<String, ResolvableType>> fieldsByType = new ConcurrentHashMap<>();

    ReadOnlyFields(Supplier<RequestMappingHandlerMapping> routes, JsonMapper json) {
        this.routes = routes;
        this.json = json;
    }

    @Override
    public boolean supports(MethodParameter body, Type request, Class<? extends HttpMessageConverter<?>> converter) {
        return JacksonJsonHttpMessageConverter.class.isAssignableFrom(converter)
                && resourceOf(body).isPresent();
    }

    @Override
    public HttpInputMessage beforeBodyRead(
            HttpInputMessage message,
            MethodParameter body,
            Type request,
            Class<? extends HttpMessageConverter<?>> converter)
            throws IOException {
        byte[] sent = message.getBody().readAllBytes();
        try {
            JsonNode tree = json.readTree(sent);
            FixedFields.remember(tree, json);
            JsonNode writable =
                    writable(tree.deepCopy(), resourceOf(body).orElseThrow(), ResolvableType.forType(request));
            return new Body(message.getHeaders(), writable.equals(tree) ? sent : json.writeValueAsBytes(writable));
        } catch (JacksonException notJson) {
            // The converter fails in the same way, and its error names the cause.
            return new Body(message.getHeaders(), sent);
        }
    }

    private Optional<ResolvableType> resourceOf(MethodParameter body) {
        return resourceByOperation.computeIfAbsent(Objects.requireNonNull(body.getMethod()), this::findResource);
    }

    private Optional<ResolvableType> findResource(Method operation) {
        RequestMapping mapping = AnnotatedElementUtils.findMergedAnnotation(operation, RequestMapping.class);
        if (mapping == null || !List.of(mapping.method()).contains(RequestMethod.PUT)) {
            return Optional.empty();
        }
        String path = mapping.path()[0];
        return routes.get().getHandlerMethods().entrySet().stream()
                .filter(route -> route.getKey().getPatternValues().contains(path)
                        && route.getKey().getMethodsCondition().getMethods().contains(RequestMethod.GET))
                .map(route -> route.getValue().getMethod())
                .findFirst()
                .or(() -> Optional.of(operation).filter(_ -> path.endsWith("}")))
                .map(method -> ResolvableType.forMethodReturnType(method).getGeneric());
    }

    /// Removes the read-only fields from `node`, and returns the request. Some resources have the request as one of
    /// their fields, such as a tariff's `terms` beside its `version`.
    private JsonNode writable(JsonNode node, ResolvableType resource, ResolvableType request) {
        if (node.isArray()) {
            node.forEach(item -> writable(item, resource.getGeneric(), request.getGeneric()));
        }
        Map<String, ResolvableType> readable = fields(resource);
        Map<String, ResolvableType> accepted = fields(request);
        if (!(node instanceof ObjectNode object) || accepted.isEmpty() || readable.equals(accepted)) {
            return node;
        }
        ObjectNode nestedRequest = json.createObjectNode();
        readable.forEach((name, type) -> {
            ResolvableType acceptedType = accepted.get(name);
            if (acceptedType != null) {
                writable(object.path(name), type, acceptedType);
            } else if (object.remove(name) instanceof ObjectNode value && type.toClass() == request.toClass()) {
                nestedRequest.setAll(value);
            }
        });
        return nestedRequest.setAll(object);
    }

    /// The fields of a generated type by their names in JSON; none for any other type.
    private Map<String, ResolvableType> fields(ResolvableType type) {
        return fieldsByType.computeIfAbsent(type.toClass(), generated -> {
            Map<String, ResolvableType> fields = new HashMap<>();
            for (Method getter : generated.getMethods()) {
                JsonProperty field = getter.getAnnotation(JsonProperty.class);
                if (field != null && getter.getParameterCount() == 0) {
                    fields.put(field.value(), ResolvableType.forMethodReturnType(getter));
                }
            }
            return fields;
        });
    }

    private static final class Body implements HttpInputMessage {

        private final HttpHeaders headers;
        private final InputStream content;

        Body(HttpHeaders headers, byte[] content) {
            this.headers = headers;
            this.content = new ByteArrayInputStream(content);
        }

        @Override
        public HttpHeaders getHeaders() {
            return headers;
        }

        @Override
        public InputStream getBody() {
            return content;
        }
    }
}
