package io.yike.kit.http;

import io.yike.kit.problem.ProblemException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Method;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.core.MethodParameter;
import org.springframework.core.ResolvableType;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.http.HttpEntity;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpInputMessage;
import org.springframework.http.converter.HttpMessageConverter;
import org.springframework.http.converter.json.JacksonJsonHttpMessageConverter;
import org.springframework.util.function.ThrowingSupplier;
import org.springframework.web.bind.annotation.ControllerAdvice;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestMethod;
import org.springframework.web.context.request.RequestContextHolder;
import org.springframework.web.context.request.ServletRequestAttributes;
import org.springframework.web.context.request.ServletWebRequest;
import org.springframework.web.method.HandlerMethod;
import org.springframework.web.method.support.HandlerMethodArgumentResolverComposite;
import org.springframework.web.method.support.InvocableHandlerMethod;
import org.springframework.web.servlet.mvc.method.annotation.RequestBodyAdviceAdapter;
import org.springframework.web.servlet.mvc.method.annotation.RequestMappingHandlerAdapter;
import org.springframework.web.servlet.mvc.method.annotation.RequestMappingHandlerMapping;
import org.springframework.web.servlet.mvc.method.annotation.ServletRequestDataBinderFactory;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.MissingNode;

/// Prepares the JSON body of every `PUT`: it removes the [ReadOnlyFields], and adds the [OmittedFields].
///
/// The resource is what `GET` returns to this caller at the same path. An item of a list, whose path ends in its id,
/// may have no `GET` of its own; its type is then what the `PUT` returns. Any other `PUT` changes one aspect of a
/// resource, and ignores nothing.
@ControllerAdvice
final class EditAdvice extends RequestBodyAdviceAdapter {

    /// @param reading the `GET` at the same path
    /// @param resource the type of what the operation edits; none if it changes one aspect
    private record Edit(@Nullable HandlerMethod reading, ResolvableType resource, Set<String> takenAsSent) {}

    private final Supplier<RequestMappingHandlerMapping> routes;
    private final Supplier<RequestMappingHandlerAdapter> handlers;
    private final JsonMapper json;
    private final Map<Method, Optional<Edit>> edits = new ConcurrentHashMap<>();

    EditAdvice(
            Supplier<RequestMappingHandlerMapping> routes,
            Supplier<RequestMappingHandlerAdapter> handlers,
            JsonMapper json) {
        this.routes = routes;
        this.handlers = handlers;
        this.json = json;
    }

    @Override
    public boolean supports(MethodParameter body, Type request, Class<? extends HttpMessageConverter<?>> converter) {
        return JacksonJsonHttpMessageConverter.class.isAssignableFrom(converter)
                && findEdit(body).isPresent();
    }

    @Override
    public HttpInputMessage beforeBodyRead(
            HttpInputMessage message,
            MethodParameter body,
            Type requestType,
            Class<? extends HttpMessageConverter<?>> converter)
            throws IOException {
        byte[] bytes = message.getBody().readAllBytes();
        JsonNode tree;
        try {
            tree = json.readTree(bytes);
        } catch (JacksonException notJson) {
            // The converter fails in the same way, and its error names the cause.
            return new Body(message.getHeaders(), bytes);
        }
        Edit edit = findEdit(body).orElseThrow();
        ResolvableType request = ResolvableType.forType(requestType);
        var sent = new SentEdit(
                tree, ReadOnlyFields.removed(tree.deepCopy(), edit.resource(), request), edit.takenAsSent(), json);
        sent.makeCurrent();
        JsonNode stored = ReadOnlyFields.removed(read(edit, request), edit.resource(), request);
        JsonNode completed = OmittedFields.completed(sent, stored, request);
        return new Body(message.getHeaders(), completed.equals(tree) ? bytes : json.writeValueAsBytes(completed));
    }

    private Optional<Edit> findEdit(MethodParameter body) {
        return edits.computeIfAbsent(Objects.requireNonNull(body.getMethod()), operation -> {
            RequestMapping mapping = AnnotatedElementUtils.findMergedAnnotation(operation, RequestMapping.class);
            if (mapping == null || !List.of(mapping.method()).contains(RequestMethod.PUT)) {
                return Optional.empty();
            }
            String path = mapping.path()[0];
            Optional<HandlerMethod> reading = routes.get().getHandlerMethods().entrySet().stream()
                    .filter(route -> route.getKey().getPatternValues().contains(path)
                            && route.getKey().getMethodsCondition().getMethods().contains(RequestMethod.GET))
                    .map(route -> route.getValue().createWithResolvedBean())
                    .findFirst();
            ResolvableType resource = reading.map(HandlerMethod::getMethod)
                    .or(() -> Optional.of(operation).filter(_ -> path.endsWith("}")))
                    .map(method -> ResolvableType.forMethodReturnType(method).getGeneric())
                    .orElse(ResolvableType.NONE);
            TakenAsSent asSent = operation.getAnnotation(TakenAsSent.class);
            return Optional.of(
                    new Edit(reading.orElse(null), resource, asSent == null ? Set.of() : Set.of(asSent.value())));
        });
    }

    /// Calls the `GET` within the current request, so with its caller and path. An edit that others can overtake
    /// requires `If-Match`, which then also covers what is read here.
    private JsonNode read(Edit edit, ResolvableType request) {
        if (edit.reading() == null
                || edit.takenAsSent().contains("*")
                || WireFields.of(request).types().isEmpty()) {
            return MissingNode.getInstance();
        }
        RequestMappingHandlerAdapter mvc = handlers.get();
        var reading = new InvocableHandlerMethod(edit.reading());
        reading.setHandlerMethodArgumentResolvers(
                new HandlerMethodArgumentResolverComposite().addResolvers(mvc.getArgumentResolvers()));
        reading.setDataBinderFactory(new ServletRequestDataBinderFactory(List.of(), mvc.getWebBindingInitializer()));
        var current = new ServletWebRequest(
                ((ServletRequestAttributes) RequestContextHolder.currentRequestAttributes()).getRequest());
        try {
            ThrowingSupplier<Object> call = () -> Objects.requireNonNull(reading.invokeForRequest(current, null));
            return json.valueToTree(((HttpEntity<?>) call.get()).getBody());
        } catch (ProblemException refusal) {
            // The edit then creates the resource, or gives its own refusal.
            if (refusal.problem().status() == 403 || refusal.problem().status() == 404) {
                return MissingNode.getInstance();
            }
            throw refusal;
        }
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
