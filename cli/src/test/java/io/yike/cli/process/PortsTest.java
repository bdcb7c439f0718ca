package io.yike.cli.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class PortsTest {

    @Test
    void replacesABusyPortByAFreeOne() throws Exception {
        try (var busy = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            var given = new Ports().take(busy.getLocalPort());

            assertThat(given).isNotEqualTo(busy.getLocalPort());
            assertThat(Ports.isFree(given)).isTrue();
        }
    }

    /// Linux uses the ports from 32,768 upwards for outgoing connections.
    @Test
    void assignsNoEphemeralPort() throws Exception {
        assertThat(new Ports().take(0)).isLessThan(32_768);
    }

    @Test
    void givesNoPortTwice() throws Exception {
        var ports = new Ports();
        var first = ports.take(0);

        assertThat(ports.take(first)).isNotEqualTo(first);
    }

    @Test
    void givesInstallationsThatStartAtOnceDifferentPorts() throws Exception {
        int preferred = Ports.findFree();
        var installations = Stream.generate(Ports::new).limit(8).toList();
        var together = new CyclicBarrier(installations.size());
        try (var threads = Executors.newCachedThreadPool()) {
            var choices = threads.invokeAll(installations.stream()
                    .<Callable<Integer>>map(ports -> () -> {
                        together.await();
                        return ports.take(preferred);
                    })
                    .toList());

            assertThat(choices.stream().map(Future::resultNow))
                    .doesNotHaveDuplicates()
                    .contains(preferred);
        } finally {
            installations.forEach(Ports::close);
        }
    }

    @Test
    void avoidsThePortOfAnotherProcessUntilThatIsKilled() throws Exception {
        int preferred = Ports.findFree();
        var command = JavaProgram.onOwnClassPath(
                OtherInstallation.class.getName(), List.of(), List.of(Integer.toString(preferred)));
        Process other = new ProcessBuilder(command).start();
        try (var ports = new Ports()) {
            assertThat(other.inputReader().readLine()).isEqualTo(Integer.toString(preferred));

            assertThat(ports.take(preferred)).isNotEqualTo(preferred);
            assertThat(Ports.isFree(preferred)).as("its own part can bind it").isTrue();

            other.destroyForcibly().waitFor();

            assertThat(ports.take(preferred)).isEqualTo(preferred);
        } finally {
            other.destroyForcibly();
        }
    }

    @Test
    void freesItsPortsWhenItIsClosed() throws Exception {
        var stopped = new Ports();
        int port = stopped.take(0);

        stopped.close();

        try (var next = new Ports()) {
            assertThat(next.take(port)).isEqualTo(port);
        }
    }

    /// Chooses a port, prints it, and waits without listening on it.
    static final class OtherInstallation {
        public static void main(String[] arguments) throws IOException {
            try (var ports = new Ports()) {
                System.out.println(ports.take(Integer.parseInt(arguments[0])));
                var _ = System.in.read();
            }
        }
    }

    @Test
    void assignsAFreePortWhenNoneIsPreferred() throws Exception {
        var ports = new Ports();

        assertThat(ports.take(0)).isPositive().isNotEqualTo(ports.take(0));
    }
}
