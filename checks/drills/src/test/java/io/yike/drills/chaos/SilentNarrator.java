package io.yike.drills.chaos;

import io.yike.cli.process.Part;
import io.yike.cli.stack.Narrator;
import java.time.Duration;
import java.util.List;

final class SilentNarrator implements Narrator {

    @Override
    public void note(String line) {}

    @Override
    public void healthy(Part part, Duration took) {}

    @Override
    public void failed(Part part, Duration took, String reason, List<String> tail) {}

    @Override
    public void died(Part part, String how, Duration pause) {}

    @Override
    public void restarted(Part part, Duration took) {}

    @Override
    public void stopped(Part part, boolean byItself) {}
}
