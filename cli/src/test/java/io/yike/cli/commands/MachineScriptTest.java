package io.yike.cli.commands;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Runs the functions of `.mvn/machine`. Files and shell functions describe the machine.
class MachineScriptTest {

    private static final String SUITABLE = """
            uname() { case $1 in -s) echo Linux ;; -m) echo x86_64 ;; *) echo Linux x86_64 ;; esac; }
            getconf() { echo glibc 2.27; }
            postgres() { return 127; }
            df() { echo; echo /dev/sda 9 9 50000000; }
            """;
    private static final String CHECK = "require_machine \"$HOME\" && echo suitable";

    @TempDir
    Path root;

    @BeforeEach
    void hasEightGibibytes() throws IOException {
        write("proc/meminfo", "MemTotal:        8000000 kB");
        write("sys/fs/cgroup/memory.max", "max");
    }

    @Test
    void acceptsASuitableMachineSilently() throws IOException {
        assertThat(run(CHECK)).isEqualTo("suitable");
    }

    @Test
    void refusesMuslUnlessPostgresIsInstalled() throws IOException {
        write("etc/os-release", "ID=alpine");
        String musl = "getconf() { return 1; }; ldd() { echo musl libc >&2; return 1; }; ";

        assertThat(run(musl + CHECK)).contains("musl", "apk add postgresql18").doesNotContain("suitable");
        assertThat(run(musl + "postgres() { echo 'postgres (PostgreSQL) 18.1'; }; " + CHECK))
                .isEqualTo("suitable");
    }

    @Test
    void namesEveryProblemAtOnce() throws IOException {
        write("sys/fs/cgroup/memory.max", "2147483648");
        String machine = "getconf() { echo glibc 2.17; }; df() { echo; echo /dev/sda 9 9 512000; }; ";

        assertThat(run(machine + CHECK))
                .contains("glibc 2.27", "2048 MiB of memory", "500 MiB free")
                .doesNotContain("suitable");
        assertThat(run(machine + "YIKE_SKIP_MACHINE_CHECK=1; " + CHECK)).isEqualTo("suitable");
    }

    @ParameterizedTest
    @CsvSource({"debian,13,apt-get install", "debian,12,/linux/x64/jdk", "fedora,43,dnf install"})
    void namesTheSystemsCommandThatInstallsAJdk(String id, String version, String command) throws IOException {
        write("etc/os-release", "ID=" + id + "\nVERSION_ID=" + version);

        assertThat(run("how_to_install_jdk")).contains(command);
    }

    @Test
    void findsTheMirrorOfMavenCentral() throws IOException {
        write("settings.xml", """
                <settings>
                  <servers><server><id>private</id></server></servers>
                  <mirrors>
                    <!-- <mirror><mirrorOf>*</mirrorOf><url>https://old.example</url></mirror> -->
                    <mirror><mirrorOf>external:http:*</mirrorOf><url>http://blocked.example/</url></mirror>
                    <mirror><id>private</id><mirrorOf>*</mirrorOf><url>https://private.example</url></mirror>
                    <mirror>
                      <id>public</id> <name>公共仓库</name>
                      <url>https://mirror.example/public/</url>
                      <mirrorOf>snapshots, central</mirrorOf>
                    </mirror>
                  </mirrors>
                </settings>""");

        assertThat(run("maven_mirror ~/settings.xml")).isEqualTo("https://mirror.example/public");
        assertThat(run("MVNW_USERNAME=me; maven_mirror ~/settings.xml")).isEqualTo("https://private.example");
        assertThat(run("maven_mirror ~/missing.xml")).isEmpty();
    }

    private void write(String name, String text) throws IOException {
        Files.createDirectories(root.resolve(name).resolveSibling(""));
        Files.writeString(root.resolve(name), text + "\n");
    }

    private String run(String script) throws IOException {
        var shell = new ProcessBuilder("sh", "-euc", "system_root=$HOME; . ../.mvn/machine; " + SUITABLE + script);
        shell.environment().keySet().removeIf(name -> !name.equals("PATH"));
        shell.environment().put("HOME", root.toString());
        return shell.redirectErrorStream(true)
                .start()
                .inputReader()
                .readAllAsString()
                .strip();
    }
}
