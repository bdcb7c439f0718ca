package io.yike.identity.contact;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ContactTest {

    @Test
    void masksAllButTheEndOfAPhoneNumberOrTheStartOfAMailbox() {
        assertThat(new Contact("+351912345678").masked()).isEqualTo("•••• 5678");
        assertThat(new Contact("Anna.Berg@example.org").masked()).isEqualTo("a•••@example.org");
    }
}
