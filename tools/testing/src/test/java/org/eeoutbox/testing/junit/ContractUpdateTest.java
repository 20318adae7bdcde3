package org.eeoutbox.testing.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("smoke")
@OutboxTest(beans = Releases.AddedField.class)
class ContractUpdateTest {
    private static final Object SAMPLE = new Releases.AddedField.Placed("42", BigDecimal.TEN, "fragile");

    @AfterEach
    void clearTheSwitch() {
        System.clearProperty("updateOutboxContract");
    }

    @Test
    void anUpdateRecordsAdditionsAndABreakOnlyOnRequest(TestOutbox outbox, @TempDir Path folder) throws IOException {
        Path file = folder.resolve("outbox-contract.json");
        System.setProperty("updateOutboxContract", "true");
        outbox.assertContract(file, new Releases.AddedField.Placed("42", BigDecimal.TEN, null));
        outbox.assertContract(file, SAMPLE);
        assertThat(file).content().contains("fragile");

        String beforeRename = Files.readString(file).replace("total", "amount");
        Files.writeString(file, beforeRename);
        assertThatThrownBy(() -> outbox.assertContract(file, SAMPLE))
                .hasMessageContainingAll("'amount' is gone", "-DupdateOutboxContract=incompatible");
        assertThat(file).hasContent(beforeRename);

        System.setProperty("updateOutboxContract", "incompatible");
        outbox.assertContract(file, SAMPLE);
        assertThat(file).content().contains("total").doesNotContain("amount");
    }
}
