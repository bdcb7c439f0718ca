package io.yike.cli.settings;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HeapLimitTest {

    @ParameterizedTest
    @CsvSource({"512, 320m, 32", "2048, 768m, 48", "3800, 1644m, 102", "16384, 7936m, 128", "262144, 8192m, 128"})
    void followsTheMachineByDefault(long machineMebibytes, String heap, int postgresBuffers) {
        HeapLimit limit = HeapLimit.forMachine(machineMebibytes);

        assertThat(limit.size()).isEqualTo(heap);
        assertThat(limit.postgresBufferMebibytes()).isEqualTo(postgresBuffers);
    }

    @ParameterizedTest
    @CsvSource({"1500m, 1500", "100M, 100", "2g, 2048", "999G, 1022976"})
    void readsEveryFormOfTheSetting(String size, long mebibytes) {
        assertThat(Setting.MEMORY.problem(size)).isEmpty();
        assertThat(HeapLimit.parse(size).mebibytes()).isEqualTo(mebibytes);
    }
}
