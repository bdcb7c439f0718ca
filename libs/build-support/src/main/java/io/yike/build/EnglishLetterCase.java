package io.yike.build;

import java.util.Locale;
import org.junit.platform.launcher.LauncherSession;
import org.junit.platform.launcher.LauncherSessionListener;

/**
 * Gives a test JVM English letter case where the machine's language has another, as Turkish does for "I". Qpid does
 * not start otherwise. Numbers and dates keep the machine's formats.
 */
public final class EnglishLetterCase implements LauncherSessionListener {

    @Override
    public void launcherSessionOpened(LauncherSession session) {
        if (!"I".toLowerCase(Locale.getDefault()).equals("i")) {
            Locale formats = Locale.getDefault(Locale.Category.FORMAT);
            Locale.setDefault(Locale.US);
            Locale.setDefault(Locale.Category.FORMAT, formats);
        }
    }
}
