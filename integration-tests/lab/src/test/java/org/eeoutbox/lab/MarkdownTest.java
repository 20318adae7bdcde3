package org.eeoutbox.lab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import org.eeoutbox.lab.Markdown.Sample;
import org.junit.jupiter.api.Test;

class MarkdownTest {

    private final Markdown page = Markdown.parse("""
            # The `relay`'s keys

            `app.properties`

            ```properties
            # A comment
            a=b
            ```

            1. Run `psql shop`:

               ```sql
               SELECT 1;
               ```

            ## Output

            `psql` prints:

            ```
            1
            ```
            """);

    @Test
    void blocksAreSelectedByLanguageAndLoseTheirListsIndentation() {
        assertThat(page.code("sql", "java")).containsExactly("SELECT 1;\n");
        assertThat(page.code()).containsExactly("# A comment\na=b\n", "SELECT 1;\n", "1\n");
    }

    @Test
    void aSectionEndsAtAHeadingButNotAtAComment() {
        assertThat(page.section("The `relay`'s keys").blocks())
                .extracting(Sample::language)
                .containsExactly("properties", "sql");
        assertThat(page.section("Output").samples()).extracting(Sample::text).containsExactly("psql", "1\n");
        assertThatIllegalArgumentException().isThrownBy(() -> page.section("A comment"));
    }

    @Test
    void onlyACodeSpanThatStandsAloneNamesAFile() {
        assertThat(page.blocks()).extracting(Sample::file).containsExactly("app.properties", "", "");
    }
}
