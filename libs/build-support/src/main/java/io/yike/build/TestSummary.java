package io.yike.build;

import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilder;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.SAXException;

/** Prints the totals of the test reports that this build wrote. */
public final class TestSummary {

    private static final int SLOWEST = 5;
    private static final String LEFT_OUT = """
            This was the short tier. It left out the static checks, most service tests, the tests of stored data, the
            tests of the demo and the tools, the browser tests and the whole platform. To run them now:

              ./mvnw verify -Dtier=extended
            """;

    private int run;
    private int skipped;
    private int failed;
    private final Set<String> failedClasses = new TreeSet<>();
    private final Map<String, Integer> skippedByReason = new TreeMap<>();
    private final Map<String, Double> seconds = new HashMap<>();

    private TestSummary() {}

    /** The arguments are the checkout, the time at which the build started, and the integration tests' tag filter. */
    public static void main(String[] arguments) throws IOException, ParserConfigurationException, SAXException {
        long start = parseTimestamp(arguments[1]).toEpochMilli();
        DocumentBuilder parser = DocumentBuilderFactory.newDefaultInstance().newDocumentBuilder();
        TestSummary summary = new TestSummary();
        File checkout = Path.of(arguments[0]).normalize().toFile();
        for (File report :
                reports(checkout).filter(file -> file.lastModified() >= start).toList()) {
            summary.add(parser.parse(report).getDocumentElement());
        }
        if (!summary.seconds.isEmpty()) {
            System.out.print(summary.text());
            System.out.print(CoverageSummary.text(modules(checkout).toList(), start));
            if (arguments[2].startsWith("short")) {
                System.out.println(LEFT_OUT);
            }
        }
    }

    /** Maven writes the time with the digits of the machine's locale. */
    static Instant parseTimestamp(String text) {
        StringBuilder ascii = new StringBuilder();
        text.codePoints().forEach(c -> ascii.appendCodePoint(Character.isDigit(c) ? '0' + Character.digit(c, 10) : c));
        return Instant.parse(ascii);
    }

    private static Stream<File> modules(File checkout) {
        return children(checkout).flatMap(module -> Stream.concat(Stream.of(module), children(module)));
    }

    private static Stream<File> reports(File checkout) {
        return modules(checkout)
                .flatMap(module -> Stream.of("surefire", "failsafe")
                        .map(plugin -> new File(module, "target/" + plugin + "-reports")))
                .flatMap(TestSummary::children)
                .filter(file -> file.getName().matches("TEST-.*\\.xml"));
    }

    private static Stream<File> children(File folder) {
        File[] children = folder.listFiles();
        return children == null ? Stream.empty() : Arrays.stream(children);
    }

    private void add(Element suite) {
        String name = suite.getAttribute("name").replaceFirst("^io\\.yike\\.", "");
        seconds.merge(name, Double.parseDouble(suite.getAttribute("time").replace(",", "")), Double::sum);
        NodeList tests = suite.getElementsByTagName("testcase");
        for (int i = 0; i < tests.getLength(); i++) {
            Element test = (Element) tests.item(i);
            if (test.getElementsByTagName("skipped").item(0) instanceof Element skip) {
                skipped++;
                skippedByReason.merge(reason(skip), 1, Integer::sum);
                continue;
            }
            run++;
            if (has(test, "failure") || has(test, "error")) {
                failed++;
                failedClasses.add(name);
            }
        }
    }

    private static boolean has(Element test, String child) {
        return test.getElementsByTagName(child).getLength() > 0;
    }

    /** A disabled test has its reason in an attribute, and a failed assumption in its stack trace. */
    private static String reason(Element skip) {
        return (skip.getAttribute("message") + "\n" + skip.getTextContent())
                .strip()
                .lines()
                .findFirst()
                .orElse("no reason given")
                .replaceFirst("^.*(SKIPPED|Assumption failed): ", "")
                .replaceFirst("^System property \\[(.*)] does not exist$", "needs -D$1");
    }

    private String text() {
        StringBuilder text = new StringBuilder("\n");
        line(text, "Tests: %,d run, %,d failed, %,d skipped", run, failed, skipped);
        failedClasses.forEach(name -> line(text, "  failed: %s", name));
        skippedByReason.forEach((reason, count) -> line(text, "  %d skipped: %s", count, reason));
        seconds.entrySet().stream()
                .sorted(Map.Entry.<String, Double>comparingByValue().reversed())
                .limit(SLOWEST)
                .forEach(suite -> line(text, "  slowest: %3.0f s %s", suite.getValue(), suite.getKey()));
        line(text, "Reports and logs: target/surefire-reports and target/failsafe-reports in each module");
        return text.append('\n').toString();
    }

    private static void line(StringBuilder text, String format, Object... values) {
        text.append(String.format(Locale.ROOT, format, values)).append('\n');
    }
}
