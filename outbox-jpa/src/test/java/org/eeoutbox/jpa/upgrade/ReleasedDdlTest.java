package org.eeoutbox.jpa.upgrade;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.security.MessageDigest;
import java.util.HexFormat;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Users have run these scripts, and their migration tools remember the checksums, comments included. */
class ReleasedDdlTest {

    @ParameterizedTest
    @CsvSource({
        "h2/v1.sql, 4600fdb7ab741212a30618d432e1daae61e2566b9ff8dc2449975b76b37f8c9d",
        "h2/v2.sql, a6f33b633a1553498c7453149029f172fdb911af6ee2df1b7cef764b521d0c91",
        "mariadb/v1.sql, 0f33e249549850f475e08937f7eff33f37dc04f7edab38ac86302516461e00c4",
        "mariadb/v2.sql, 5f5a970ba05950c03f3872bd76c776f3028c217d71e8da628eb0987bfb0873ed",
        "postgresql/v1.sql, a7358537f8e474de6065f9207982e248d598df9bb329c124342926f6999a00d0",
        "postgresql/v2.sql, 7c32402a6ab8c948cdb7f0170bfd48ea7b010d80a32f2e386f955b5f06904b00",
    })
    void aReleasedScriptIsUnchanged(String script, String sha256) throws Exception {
        byte[] digest = MessageDigest.getInstance("SHA-256")
                .digest(ReleasedData.ddl(script).getBytes(UTF_8));
        assertThat(HexFormat.of().formatHex(digest))
                .as("%s is released: put the change into a new version's script", script)
                .isEqualTo(sha256);
    }
}
