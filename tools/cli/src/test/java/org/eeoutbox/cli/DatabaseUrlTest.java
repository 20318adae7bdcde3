package org.eeoutbox.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("smoke")
class DatabaseUrlTest {

    @ParameterizedTest
    @CsvSource({
        "postgres://u:p%40%2F+%C3%A9@db_1:5433/shop, jdbc:postgresql://db_1:5433/shop, u, p@/+é",
        "PostgreSQL://u@azure:a:b@c#@[::1], jdbc:postgresql://[::1]/, u@azure, a:b@c#",
        "'postgres://a:1,b:2/shop?user=u&password=p@q', 'jdbc:postgresql://a:1,b:2/shop', u, p@q",
        "postgres://db/x?sslmode=require&connect_timeout=5, jdbc:postgresql://db/x?sslmode=require&connectTimeout=5,,",
        "mysql://u@db/shop?ssl-mode=VERIFY_CA, jdbc:mysql://db/shop?sslMode=VERIFY_CA, u,",
        "\"mariadb://db/shop\", jdbc:mariadb://db/shop,,",
        "jdbc:postgresql://u:p@q@db/shop, jdbc:postgresql://db/shop, u, p@q",
        "jdbc:mariadb://db/shop?password=a@%, jdbc:mariadb://db/shop?password=a@%,,",
        "jdbc:h2:~/shop;AUTO_SERVER=TRUE, jdbc:h2:~/shop;AUTO_SERVER=TRUE,,"
    })
    void translatesToJdbc(String text, String jdbc, String user, String password) {
        DatabaseUrl url = new DatabaseUrl(text);
        assertThat(url.jdbc()).isEqualTo(jdbc);
        assertThat(url.credentials().getProperty("user")).isEqualTo(user);
        assertThat(url.credentials().getProperty("password")).isEqualTo(password);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "s3cret",
                "u:s3cret@db/shop",
                "postgres://u:s3cret",
                "postgres://u:%s3cret@db/shop",
                "postgres://u:12/s3cret@db",
                "postgres://u:12?s3cret@db/shop",
                "postgres://u:s3cret@/shop",
                "jdbc:mariadb://u:s3cret/x@db/shop"
            })
    void aMalformedUrlIsNotQuoted(String text) {
        assertThatThrownBy(() -> new DatabaseUrl(text))
                .hasMessageContaining("Percent-encode")
                .hasMessageNotContaining("s3cret")
                .hasNoCause();
    }

    @Test
    void aFragmentQuotedByADriverLosesItsPassword() {
        assertThat(Secrets.hideUrl("near ';password=s3cret'", "jdbc:mysql://db/shop?a=b;password=s3cret"))
                .isEqualTo("near ';password=***'");
    }
}
