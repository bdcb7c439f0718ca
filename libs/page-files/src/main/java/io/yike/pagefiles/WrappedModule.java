package io.yike.pagefiles;

import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// An ES module, rewritten as a function for `shared/module-loader.js`. Browsers cannot load several ES modules from
/// one file, but they can load several such functions.
///
/// The code is not parsed. Prettier starts each `import` and `export` statement at the beginning of a line, and a form
/// that this class does not know is refused. The line numbers stay.
final class WrappedModule {

    private static final Pattern STATEMENT = Pattern.compile("""
            (?mdx)^(?:
                import\\ (?:(?:\\{(?<imported>[^}]*)}|(?<default>\\w+))\\ from\\ )?'(?<from>[^']+)';
              | export\\ \\{(?<listed>[^}]*)}(?:\\ from\\ '(?<origin>[^']+)')?;
              | export\\ (?=(?:const|let|class|(?:async\\ )?function\\*?)\\ (?:(?<declared>\\w+)|\\[(?<items>[\\w,\\ ]+)]))
              | (?<isDefault>export\\ default\\ )
              | (?<unknown>(?:import|export)\\ .*)
            )""");

    /// The statements of a minified library, which do not begin a line.
    private static final Pattern MINIFIED = Pattern.compile("\\b(import|export)(\\{[^}]*})(?:from\"([^\"]+)\")?;");

    private static final Pattern DYNAMIC_IMPORT = Pattern.compile("(?<![\\w$.])import\\(");

    /// A dynamic import as a top-level statement always runs.
    private static final Pattern ALWAYS_IMPORTED = Pattern.compile("(?md)^import\\('([^']+)'\\)");

    private static final Pattern TEXTS =
            Pattern.compile("await loadTexts\\(new URL\\('([^']+)', import\\.meta\\.url\\)");
    private static final Pattern STYLES = Pattern.compile("loadStyles\\(new URL\\('([^']+)', import\\.meta\\.url\\)");

    /// @param local the name inside the module
    private record Binding(String name, String local) {}

    private record Import(String specifier, List<Binding> bindings) {}

    private final String path;
    private final String source;
    private final Function<String, String> sources;
    private final List<Import> imports = new ArrayList<>();

    /// The expression of each exported name.
    private final Map<String, String> exports = new LinkedHashMap<>();

    private final String body;

    /// @param sources returns the source of the module at a path
    /// @throws IllegalArgumentException if the module has an unsupported statement
    WrappedModule(String path, Function<String, String> sources) {
        this.path = path;
        this.sources = sources;
        this.source = path.startsWith("/lib/") ? withStatementLines(sources.apply(path)) : sources.apply(path);
        String code = STATEMENT.matcher(source).replaceAll(this::collect).replace("import.meta.url", "$url");
        code = DYNAMIC_IMPORT.matcher(code).replaceAll("\\$import(");
        this.body =
                new String(ScriptComments.strip(path, code.getBytes(StandardCharsets.UTF_8)), StandardCharsets.UTF_8);
    }

    private static String withStatementLines(String library) {
        return MINIFIED.matcher(library.replaceAll("//# sourceMappingURL=.*", ""))
                .replaceAll(match -> match.group(3) == null ? "\n$1 $2;" : "\n$1 $2 from '$3';");
    }

    /// Records a statement's bindings, and returns its replacement.
    private String collect(MatchResult statement) {
        if (statement.group("unknown") != null) {
            throw new IllegalArgumentException(path + " cannot be bundled: " + statement.group());
        } else if (statement.group("from") != null) {
            String names = statement.group("default") == null
                    ? Objects.requireNonNullElse(statement.group("imported"), "")
                    : "default as " + statement.group("default");
            imports.add(new Import(statement.group("from"), bindings(names)));
        } else if (statement.group("origin") != null) {
            reexport(statement.group("origin"), bindings(Objects.requireNonNull(statement.group("listed"))));
        } else if (statement.group("listed") != null) {
            bindings(statement.group("listed")).forEach(each -> exports.put(each.local(), each.name()));
        } else if (statement.group("isDefault") != null) {
            exports.put("default", "$default");
            return "const \\$default = ";
        } else {
            bindings(Objects.requireNonNullElse(statement.group("declared"), statement.group("items")))
                    .forEach(each -> exports.put(each.name(), each.name()));
        }
        return statement.group().replaceAll("[^\n]", "");
    }

    private void reexport(String specifier, List<Binding> bindings) {
        for (Binding each : bindings) {
            if (isVariable(resolve(specifier), each.name())) {
                throw new IllegalArgumentException(
                        path + " cannot be bundled: it re-exports the variable " + each.name());
            }
            exports.put(each.local(), "$imports[" + imports.size() + "]." + each.name());
        }
        imports.add(new Import(specifier, List.of()));
    }

    /// Reads a list such as `a, b as c`.
    private static List<Binding> bindings(String list) {
        return Stream.of(list.split(",", -1))
                .filter(each -> !each.isBlank())
                .map(each -> List.of(each.strip().split(" as ", -1)))
                .map(names -> new Binding(names.getFirst(), names.getLast()))
                .toList();
    }

    private boolean isVariable(String module, String name) {
        return sources.apply(module).contains("\nexport let " + name + " ");
    }

    /// The script that defines this module. Importers must see later assignments to an `export let`, so `with` turns
    /// each use of one into a call of its getter.
    String script() {
        List<String> loads = new ArrayList<>();
        List<String> constants = new ArrayList<>();
        List<String> variables = new ArrayList<>();
        for (Import each : imports) {
            List<String> names = new ArrayList<>();
            for (Binding binding : each.bindings()) {
                if (isVariable(resolve(each.specifier()), binding.name())) {
                    variables.add(getter(binding.local(), "$imports[" + loads.size() + "]." + binding.name()));
                } else {
                    names.add(property(binding.name(), binding.local()));
                }
            }
            loads.add("$import('" + each.specifier() + "')");
            constants.add("{" + String.join(",", names) + "}");
        }
        String namespace = exports.entrySet().stream()
                .map(each -> isVariable(path, each.getKey())
                        ? getter(each.getKey(), each.getValue())
                        : property(each.getKey(), each.getValue()))
                .collect(Collectors.joining(","));
        return "yikeModules.define('" + path + "',async($import,$url)=>{"
                + "const $imports=await Promise.all([" + String.join(",", loads) + "]),"
                + "[" + String.join(",", constants) + "]=$imports;"
                + (variables.isEmpty() ? "" : "with({" + String.join(",", variables) + "})")
                + "return(async()=>{'use strict';" + body + "\nreturn{" + namespace + "}})()});\n";
    }

    private static String property(String name, String value) {
        return name.equals(value) ? name : name + ":" + value;
    }

    private static String getter(String name, String value) {
        return "get " + name + "(){return " + value + "}";
    }

    Set<String> exportedNames() {
        return exports.keySet();
    }

    /// The names that this module takes from others, by their path.
    Map<String, List<String>> importedNames() {
        Map<String, List<String>> names = new LinkedHashMap<>();
        imports.forEach(each -> names.computeIfAbsent(resolve(each.specifier()), _ -> new ArrayList<>())
                .addAll(each.bindings().stream().map(Binding::name).toList()));
        return names;
    }

    /// The paths of the modules that always load with this one.
    List<String> dependencies() {
        return Stream.concat(importedNames().keySet().stream(), paths(ALWAYS_IMPORTED).stream())
                .toList();
    }

    /// The path of `en.js` in each folder whose texts this module waits for.
    List<String> texts() {
        return paths(TEXTS);
    }

    List<String> stylesheets() {
        return paths(STYLES);
    }

    private List<String> paths(Pattern reference) {
        return reference
                .matcher(source)
                .results()
                .map(match -> resolve(Objects.requireNonNull(match.group(1))))
                .toList();
    }

    private String resolve(String specifier) {
        return URI.create(path).resolve(specifier).toString();
    }
}
