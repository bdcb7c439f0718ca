package io.yike.messages;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.icegreen.greenmail.util.GreenMail;
import com.icegreen.greenmail.util.ServerSetup;
import jakarta.mail.internet.InternetAddress;
import jakarta.mail.internet.MimeMessage;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests which SMTP failures count as temporary, and which errors are reported.
class SmtpSenderTest {

    private static final Mail MAIL = new Mail("ana@example.org", "徐汇：您的验证码", "您的验证码是 123456");
    private static final Duration LONG_TIMEOUT = Duration.ofSeconds(20);
    private static final GreenMail SMTP = new GreenMail(new ServerSetup[] {setup("smtp"), setup("smtps")});

    private static ServerSetup setup(String protocol) {
        ServerSetup setup = new ServerSetup(0, "127.0.0.1", protocol);
        setup.setServerStartupTimeout(30_000);
        return setup;
    }

    @BeforeAll
    static void start() {
        SMTP.start();
        SMTP.setUser("yike@example.org", "right");
    }

    @AfterAll
    static void stop() {
        SMTP.stop();
    }

    @Test
    void deliversChineseText() throws Exception {
        assertThat(send(SMTP.getSmtp().getPort(), "none", "right", LONG_TIMEOUT))
                .isEqualTo(new SendResult.Sent());

        MimeMessage mail = SMTP.getReceivedMessages()[0];
        assertThat(mail.getSubject()).isEqualTo("徐汇：您的验证码");
        assertThat(mail.getContent().toString()).contains("您的验证码是 123456");
        assertThat(((InternetAddress) mail.getFrom()[0]).getPersonal()).isEqualTo("徐汇");
    }

    @ParameterizedTest
    @CsvSource({"łukasz@example.org", "ｌｉｎ@example.org", "ana@šexample.org"})
    void sendsNothingToAnAddressOutsideAscii(String address) {
        int before = SMTP.getReceivedMessages().length;
        var settings = new SmtpSettings(
                "127.0.0.1", SMTP.getSmtp().getPort(), "yike@example.org", "right", "", "none", LONG_TIMEOUT);

        assertFailed(new SmtpSender(settings, "Yike").send(new Mail(address, "Code", "123456")), "ASCII", true);
        assertThat(SMTP.getReceivedMessages()).hasSize(before);
    }

    @Test
    void doesNotRetryAWrongPassword() {
        assertFailed(send(SMTP.getSmtp().getPort(), "none", "wrong", LONG_TIMEOUT), "535", true);
    }

    @Test
    void neverFallsBackToPlainText() throws IOException {
        try (var server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            Thread.startVirtualThread(() -> reply(server, "EHLO", "250 No extensions"));

            assertFailed(send(server.getLocalPort(), "", "right", LONG_TIMEOUT), "STARTTLS", false);
        }
    }

    @Test
    void refusesAnUntrustedCertificate() {
        assertFailed(send(SMTP.getSmtps().getPort(), "tls", "right", LONG_TIMEOUT), "certifica", false);
    }

    @Test
    void timesOutOnASilentServer() throws IOException {
        try (var silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            assertFailed(send(silent.getLocalPort(), "none", "right", Duration.ofMillis(300)), "timed out", false);
        }
    }

    /// GreenMail accepts every address, so a scripted server gives these replies.
    @ParameterizedTest
    @CsvSource({
        "RCPT,550 No such user,true",
        "RCPT,451 Greylisted,false",
        "MAIL,553 Not yours,true",
        "DATA,550 5.4.5 Daily user sending limit exceeded,false",
        "MAIL,550 Sender frequency limited,false",
        "DATA,452 Full,false"
    })
    void retriesOnlyTemporaryReplies(String command, String reply, boolean isPermanent) throws IOException {
        try (var server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            Thread.startVirtualThread(() -> reply(server, command, reply));

            assertFailed(send(server.getLocalPort(), "none", "right", LONG_TIMEOUT), reply, isPermanent);
        }
    }

    @Test
    void reportsAnUnreadableReplyDuringTheMessageAsUnknown() throws IOException {
        try (var server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            Thread.startVirtualThread(() -> reply(server, "DATA", "?"));

            assertThat(send(server.getLocalPort(), "none", "right", LONG_TIMEOUT))
                    .isInstanceOf(SendResult.Unknown.class);
        }
    }

    @Test
    void namesAnInvalidSetting() {
        assertThatThrownBy(() -> send(25, "ssl", "", LONG_TIMEOUT)).hasMessageContaining("YIKE_SMTP_SECURITY");
        assertThatThrownBy(
                        () -> new SmtpSender(new SmtpSettings("127.0.0.1", null, "", "", "", "", LONG_TIMEOUT), "Yike"))
                .hasMessageContaining("YIKE_SMTP_FROM");
        var outsideAscii = new SmtpSettings("127.0.0.1", null, "", "", "łódź@example.org", "", LONG_TIMEOUT);
        assertThatThrownBy(() -> new SmtpSender(outsideAscii, "Yike"))
                .hasMessageContainingAll("YIKE_SMTP_FROM", "ASCII");
    }

    @Test
    void keepsRecipientsAndCodesOutOfTheLog() {
        assertThat(new SendResult.Never("550 5.1.1 <Ana@example.org> or +351 912 345 678 got 123456").errorForLog())
                .isEqualTo("550 5.1.1 … or +… got …");
    }

    private static SendResult send(int port, String security, String password, Duration timeout) {
        var settings = new SmtpSettings("127.0.0.1", port, "yike@example.org", password, "", security, timeout);
        return new SmtpSender(settings, "徐汇").send(MAIL);
    }

    private static void assertFailed(SendResult result, String error, boolean isPermanent) {
        assertThat(result).isInstanceOf(isPermanent ? SendResult.Never.class : SendResult.Later.class);
        assertThat(((SendResult.Failure) result).error()).contains(error);
    }

    private static void reply(ServerSocket server, String command, String reply) {
        try (Socket client = server.accept()) {
            var lines = new BufferedReader(new InputStreamReader(client.getInputStream(), StandardCharsets.US_ASCII));
            client.getOutputStream().write("220 Ready\r\n".getBytes(StandardCharsets.US_ASCII));
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                String response = line.startsWith(command) ? reply : "250 OK";
                client.getOutputStream().write((response + "\r\n").getBytes(StandardCharsets.US_ASCII));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
