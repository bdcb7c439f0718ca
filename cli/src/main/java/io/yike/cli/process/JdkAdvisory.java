package io.yike.cli.process;

import java.util.Optional;

/// CVE-2026-114938: JDK 25 before 25.0.5.1 can corrupt memory in the processor-specific code of its Base64 decoder.
/// Anyone can reach that decoder with a Basic login or a token.
public final class JdkAdvisory {

    /// Makes the JVM use its decoder in Java instead. Every JVM gets it, because the launchers and the images do not
    /// know their JDK's patch level, and other Java releases may have the same code.
    public static final String MITIGATION = "-XX:-UseBASE64Intrinsics";

    private static final Runtime.Version FIXED = Runtime.Version.parse("25.0.5.1");

    private JdkAdvisory() {}

    /// What to install instead of this JDK, if it is known to have the vulnerability.
    public static Optional<String> warning(Runtime.Version jdk) {
        if (jdk.compareToIgnoreOptional(FIXED) >= 0) {
            return Optional.empty();
        }
        return Optional.of(
                "JDK %s has the vulnerability CVE-2026-114938: install JDK %s or later. Until then, Yike uses %s"
                        .formatted(jdk, FIXED, MITIGATION));
    }
}
