package io.yike.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.yike.build.GeneratedPage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.yaml.snakeyaml.Yaml;
import tools.jackson.databind.json.JsonMapper;

/// Generates the manual's runbooks from the annotations of the alert rules.
class AlertReferenceTest {

    private static final Path ROOT = Path.of("..");
    private static final String ENGLISH = "docs/operate/monitoring.md";
    private static final String CHINESE = "docs/zh/operate/monitoring.md";

    record RuleFile(List<Group> groups) {}

    record Group(List<Rule> rules) {}

    record Labels(String severity) {}

    record Annotations(
            String runbook,
            String description,
            @JsonProperty("description_zh") String chineseDescription) {}

    record Rule(String alert, @JsonProperty("for") @Nullable String delay, Labels labels, Annotations annotations) {

        /// Whether the runbook is named after this alert. Other alerts may share it.
        boolean hasOwnRunbook() {
            return annotations.runbook().equals(ENGLISH + "#" + alert.toLowerCase(Locale.ROOT));
        }
    }

    @Test
    void theEnglishPageIsUpToDate() throws IOException {
        assertUpToDate(ENGLISH, "| alert | severity | fires after |", Annotations::description);
    }

    @Test
    void theChinesePageIsUpToDate() throws IOException {
        assertUpToDate(CHINESE, "| 告警 | 级别 | 持续多久后触发 |", Annotations::chineseDescription);
    }

    @Test
    void everyAlertCarriesTheAdviceOfItsRunbook() throws IOException {
        List<Rule> rules = rules();
        List<Annotations> runbooks = rules.stream()
                .filter(Rule::hasOwnRunbook)
                .map(Rule::annotations)
                .toList();

        assertThat(rules).isNotEmpty().allSatisfy(rule -> {
            assertThat(rule.annotations()).as(rule.alert()).hasNoNullFieldsOrProperties();
            assertThat(rule.annotations()).as(rule.alert()).isIn(runbooks);
        });
    }

    private static void assertUpToDate(String page, String header, Function<Annotations, String> advice)
            throws IOException {
        List<Rule> rules = rules();
        var text = new StringBuilder("\n" + header + "\n|---|---|---|\n");
        for (Rule rule : rules) {
            text.append(String.format(
                    Locale.ROOT,
                    "| [%s](%s) | `%s` | %s |\n",
                    rule.alert(),
                    rule.annotations().runbook(),
                    rule.labels().severity(),
                    rule.delay() == null ? "0m" : rule.delay()));
        }
        rules.stream()
                .filter(Rule::hasOwnRunbook)
                .forEach(rule -> text.append("\n### " + rule.alert() + "\n\n" + advice.apply(rule.annotations())));
        new GeneratedPage(ROOT.resolve(page), AlertReferenceTest.class).assertUpToDate(withRelativeLinks(text));
    }

    /// An alert is read outside the manual, so its links begin at the root of the repository.
    private static String withRelativeLinks(CharSequence text) {
        return text.toString()
                .replaceAll("\\]\\(docs/(zh/)?operate/(monitoring\\.md)?", "](")
                .replaceAll("\\]\\(docs/(zh/)?", "](../");
    }

    private static List<Rule> rules() throws IOException {
        Object yaml = new Yaml().load(Files.readString(ROOT.resolve("deploy/prometheus/alerts.yaml")));
        return JsonMapper.shared().convertValue(yaml, RuleFile.class).groups().stream()
                .flatMap(group -> group.rules().stream())
                .toList();
    }
}
