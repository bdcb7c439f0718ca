package io.yike.drills;

import static org.assertj.core.api.Assertions.assertThat;

import io.yike.build.GeneratedPage;
import io.yike.cli.commands.Yike;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/// Generates the manual's reference of commands from the texts of `yike help`. Only this module sees all commands.
@Tag("short")
class CommandReferenceTest {

    @Test
    void thePageIsUpToDate() throws IOException {
        List<CommandSpec> commands = subcommands(Yike.commandLine().getCommandSpec());
        String overview = table(
                "command", commands.stream().map(CommandReferenceTest::row).toList());
        String sections =
                commands.stream().map(command -> section(command, List.of())).collect(Collectors.joining());

        new GeneratedPage(Path.of("../../docs/cli.md"), CommandReferenceTest.class).assertUpToDate(overview + sections);
    }

    /// Returns the section of a command, with those of its subcommands.
    ///
    /// @param listedAbove the rows of the options that the parent's section has
    private static String section(CommandSpec command, List<String> listedAbove) {
        String level = "#".repeat(command.qualifiedName().split(" ", -1).length + 1);
        List<CommandSpec> subcommands = subcommands(command);
        List<String> shared = sharedRows(subcommands);
        List<String> own =
                rows(command).stream().filter(row -> !listedAbove.contains(row)).toList();
        return "\n" + level + " " + name(command) + "\n\n"
                + String.join("\n", description(command)) + "\n"
                + table("option", own)
                + table("option of every " + command.name(), shared)
                + subcommands.stream().map(each -> section(each, shared)).collect(Collectors.joining());
    }

    private static List<String> sharedRows(List<CommandSpec> commands) {
        return commands.stream()
                .flatMap(command -> rows(command).stream())
                .distinct()
                .filter(row ->
                        commands.stream().allMatch(command -> rows(command).contains(row)))
                .toList();
    }

    private static List<String> rows(CommandSpec command) {
        return Stream.<ArgSpec>concat(
                        command.positionalParameters().stream(),
                        command.options().stream().filter(option -> !option.usageHelp()))
                .map(CommandReferenceTest::row)
                .toList();
    }

    private static String row(CommandSpec command) {
        return row(
                "[`" + command.name() + "`](#" + command.name() + ")",
                description(command).getFirst());
    }

    private static String row(ArgSpec argument) {
        assertThat(argument.description()).as("The description of %s", argument).isNotEmpty();
        String meaning = String.join(" ", argument.description());
        if (argument instanceof OptionSpec option) {
            String value = option.arity().max() == 0 ? "" : " " + option.paramLabel();
            return row("`" + option.longestName() + value + "`", meaning + (option.required() ? " Required." : ""));
        }
        return row(
                argument.required() ? "`" + argument.paramLabel() + "`" : "`[" + argument.paramLabel() + "]`", meaning);
    }

    private static String row(String name, String meaning) {
        return "| " + name.replace("|", "\\|") + " | " + meaning.replace("|", "\\|") + " |\n";
    }

    private static String table(String subject, List<String> rows) {
        return rows.isEmpty() ? "" : "\n" + row(subject, "meaning") + "|---|---|\n" + String.join("", rows);
    }

    private static List<String> description(CommandSpec command) {
        List<String> lines = List.of(command.usageMessage().description());
        assertThat(lines).as("The description of %s", name(command)).isNotEmpty();
        return lines;
    }

    private static String name(CommandSpec command) {
        return command.qualifiedName().substring("yike ".length());
    }

    private static List<CommandSpec> subcommands(CommandSpec command) {
        return command.subcommands().values().stream()
                .map(CommandLine::getCommandSpec)
                .filter(each -> !each.helpCommand())
                .toList();
    }
}
