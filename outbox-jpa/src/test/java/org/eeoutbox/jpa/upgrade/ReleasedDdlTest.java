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
        "h2/v3.sql, 955c3ac729a31ba367d11682b59799a46954bce2158e32e7c50e5d113c69f9c4",
        "h2/v4.sql, ebdae033c1d03c48218e90a8a5f934ffe879c8283543be6daab212e65ec37901",
        "h2/v5.sql, 9cc8bde0acae1b6fa291dae7edfa4312f39c38bc6e5ab2e906e337c143802901",
        "h2/v6.sql, 296b953a9d3a1e90832a1744fbb5b9e32de061b7f703e28e30242336176aa381",
        "h2/v7.sql, d7703a83ae480069516d0da57e831e627f81ac2862934688224901c0136fbf41",
        "h2/v8.sql, 5d2db460326b0e7a1222e8129bf91b110f4d484d7a8cf8f43a716be466ef3b7e",
        "h2/v9.sql, 3c3443c7c33ff8034b145fbe731cd113721dcfbdadf3bca91d99872c6c0c2094",
        "h2/v10.sql, aaa0521e264110128840fca575b35649be9f8a6ec2a181a12ea17aab145c7b27",
        "h2/v11.sql, d9bd3edfe22818abe0141773921c21d1227559d9ec962b766faaf7a47a3739e8",
        "mariadb/v1.sql, 0f33e249549850f475e08937f7eff33f37dc04f7edab38ac86302516461e00c4",
        "mariadb/v2.sql, 5f5a970ba05950c03f3872bd76c776f3028c217d71e8da628eb0987bfb0873ed",
        "mariadb/v3.sql, 4fe943323adda448b4e76e9b777c8e03a8b4775858994573b99db68a2f1f4c5a",
        "mariadb/v4.sql, 49614a8abaaab7d7763c83c04896307ace2239ff19350ef089447be70b3bd944",
        "mariadb/v5.sql, 33168a7b5423e84cd4935e6191cf8046fe056d1d325c8ea4447b5d8a6fc0acfb",
        "mariadb/v6.sql, 09962eaea70aac75d0cd57d8cf695e460da701ca1bd20c8e2df2a7935af89c8d",
        "mariadb/v7.sql, e24de90e5e08b51324c6346f770205734a7502c011bd5480b054a63aaa109486",
        "mariadb/v8.sql, ca126875a792d1775c33354d533cd06f7cbe35733a017f60790286f2599d8bab",
        "mariadb/v9.sql, a1cba91091a55019ba44cf74140fe7b0f5f0ef5deebe3073f42bab4f2d4ff3ff",
        "mariadb/v10.sql, e9c0a7a3df9d7d128bba25a0fd70b8dd454cbda7ca17783491f1291d54ad578f",
        "mariadb/v11.sql, e1ec8248c56fd5f46b0485e97bb8d19105f89bf581a1fac8cc793029c64026c3",
        "mysql/v1.sql, 768d5c06c5359ebf5064b1612af68833b8576651d128694a0d259bc1340f996f",
        "mysql/v2.sql, e8c4c713183c813df9ce8e47ff32dc3dfc5ae9563084746a8b469151e26a432c",
        "mysql/v3.sql, 8e7d846e8b4cf66e4ada093b964f41d56d0ce9ffedbbc4c68340afb14dd7d0a1",
        "mysql/v4.sql, 51804ca46917dd3bc86b1889a228569aa87ddbe364d35626c35083c348f1f0a9",
        "mysql/v5.sql, bb473ddf56d441b410a695cc0575bcfd5ac692f085f81998d9bb130030d76aab",
        "mysql/v6.sql, 35ac8aac3a2fb6ed118c3a3737cb043866299cbe25864ff1e1902ac5370a7550",
        "mysql/v7.sql, 6311ccfd282cdef122bc34c3f0d10b412a25b4bfeb314b5c1b733dac10a88aeb",
        "mysql/v8.sql, a70e8983cd53f1933f61e68b2fdd4c2278625d8f99e29414c7ced2a364d53d8b",
        "mysql/v9.sql, 4e9b9c00e32713a14ec2368d3afe6629e0d3a80ab4a1f6fa918abb00ed92bf58",
        "mysql/v10.sql, f7eaadba01f4bf21ec4de13ab2dbaec8bf9d157590b47e8c9895c5e5766134e2",
        "mysql/v11.sql, 5ae2b97c3d6b755b28ceb66c12c1ce3fb3a420db646ee994c5846a70b89b275d",
        "postgresql/v1.sql, a7358537f8e474de6065f9207982e248d598df9bb329c124342926f6999a00d0",
        "postgresql/v2.sql, 7c32402a6ab8c948cdb7f0170bfd48ea7b010d80a32f2e386f955b5f06904b00",
        "postgresql/v3.sql, 9f0b325a8e63c77e93cffe4247ca55b42ae0a52ffa927de2f529045cc24ca0e5",
        "postgresql/v4.sql, ef536b620b012c48692f06533f0e9c471175ae503068d9ba0b7fcbdace254368",
        "postgresql/v5.sql, b46efdcc94816367756b24415c20c4994a6aea2ed0b1c3bb0c161c38cf9431c0",
        "postgresql/v6.sql, 3a1ed3c581ce6a2471def591f709a11eb2d2d72e45a60948a87fa05c70cf6ee7",
        "postgresql/v7.sql, 182fafd7ab24a28eaaa26f175b7a05d0aab2b67738bb980febea17d50aa1fc0b",
        "postgresql/v8.sql, ed5d00915792bd7799489e10a016cb2e0b85d6bcab573d3e18076f34c00d47c8",
        "postgresql/v9.sql, 2193b835dc70b906cf3a6a313d283881aa62287f67047f832b7f96efd6b6d05b",
        "postgresql/v10.sql, fa14de9d1b0ae3e4cebdbe9556afe0c59a932a9e21c0be20cdeca6be6e632b21",
        "postgresql/v11.sql, 1eed285a27d8471d5863193979e2b58f11d45d4c60fd5afd87f7178834dde6a1",
    })
    void aReleasedScriptIsUnchanged(String script, String sha256) throws Exception {
        byte[] digest = MessageDigest.getInstance("SHA-256")
                .digest(ReleasedData.ddl(script).getBytes(UTF_8));
        assertThat(HexFormat.of().formatHex(digest))
                .as("%s is released: put the change into a new version's script", script)
                .isEqualTo(sha256);
    }
}
