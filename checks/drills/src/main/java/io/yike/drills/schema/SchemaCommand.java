package io.yike.drills.schema;

import io.yike.cli.commands.AddedCommand;
import io.yike.cli.commands.DataOption;
import io.yike.cli.commands.Yike;
import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

@Command(
        name = "schema",
        description = {
            "Prints a service's tables as they are after all migrations.",
            "It needs a checkout, and uses a temporary database."
        })
public final class SchemaCommand implements AddedCommand {

    @Parameters(index = "0", paramLabel = "SERVICE", description = "A service, such as booking-service.")
    private String service = "";

    @Parameters(index = "1..*", paramLabel = "TABLE", description = "The tables to print (default: all).")
    private List<String> wanted = new ArrayList<>();

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Override
    public Integer call() throws IOException, SQLException {
        var schema = new ServiceSchema(DataOption.checkout(), service);
        if (!schema.exists()) {
            throw new ParameterException(
                    spec.commandLine(),
                    "found no migrations of '" + service + "'; name a service of a checkout, such as booking-service");
        }
        var tables = schema.describeTables();
        for (String table : wanted) {
            if (!tables.containsKey(table)) {
                throw new ParameterException(
                        spec.commandLine(),
                        "%s has no table '%s'; it has %s"
                                .formatted(service, table, String.join(", ", tables.keySet())));
            }
        }
        if (!wanted.isEmpty()) {
            tables.keySet().retainAll(wanted);
        }
        spec.commandLine().getOut().println(String.join("\n\n", tables.values()));
        return Yike.OK;
    }
}
