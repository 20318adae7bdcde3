package eeoutbox.mutate;

import static org.assertj.core.api.Assertions.assertThat;

import eeoutbox.mutate.CoverageIndex.IndexedClass;
import eeoutbox.mutate.CoveredClass.CoveringTest;
import eeoutbox.mutate.ProductSources.ProductFile;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class MutantSelectionTest {

    private static final ProductFile RECORDED = file("open();", "read();", "close();");

    private final CoverageIndex index = new CoverageIndex();

    @Test
    void aDiffGivesTheAddedAndChangedLinesOfEachFile() {
        Map<String, BitSet> added = ProductSources.addedLines(List.of(
                "+++ A.java", "@@ -1 +2 @@", "@@ -5,2 +5,0 @@", "@@ -9,0 +10,2 @@ x", "+++ B.java", "@@ -0,0 +1 @@"));

        assertThat(added.get("A.java").stream()).containsExactly(2, 10, 11);
        assertThat(added.get("B.java").stream()).containsExactly(1);
    }

    @Test
    void aSampleDependsOnItsSeedAndOutlastsTheRemovalOfOtherMutants() {
        List<SourceMutant> all = IntStream.range(0, 100)
                .mapToObj(i -> new SourceMutant("key " + i, RECORDED, null))
                .toList();
        List<SourceMutant> sample = SourceMutant.sample(all, 5, 1);
        List<SourceMutant> fewer = new ArrayList<>(all);
        fewer.remove(sample.get(0));

        assertThat(SourceMutant.sample(fewer, 4, 1)).isEqualTo(sample.subList(1, 5));
        assertThat(SourceMutant.sample(all, 5, 2)).isNotEqualTo(sample);
    }

    @Test
    void aLineThatHasMovedKeepsItsTests() {
        recordThreeClasses();

        assertThat(covering(file("", "", "open();", "read();"), "lambda$load$7", 4))
                .containsExactly("ReadTest");
    }

    @Test
    void aNewLineGetsTheTestsOfItsMethodAndANewMethodThoseOfItsFile() {
        recordThreeClasses();

        assertThat(covering(file("seek();"), "load", 1)).containsExactly("OpenTest", "ReadTest");
        assertThat(covering(file("seek();"), "skip", 1)).containsExactly("CloseTest", "OpenTest", "ReadTest");
    }

    @Test
    void recordingANewLineForOneClassDoesNotRuleOutTheOlderOnes() {
        recordThreeClasses();
        ProductFile changed = file("seek();");
        record("OpenTest", 0, index.bitOf(CoverageIndex.key(changed, "load", 1)) + 1);

        assertThat(covering(changed, "load", 1)).containsExactly("ReadTest");
    }

    private void recordThreeClasses() {
        record("OpenTest", index.bitOf(CoverageIndex.key(RECORDED, "load", 1)), 3);
        record("ReadTest", index.bitOf(CoverageIndex.key(RECORDED, "lambda$load$0", 2)), 3);
        record("CloseTest", index.bitOf(CoverageIndex.key(RECORDED, "end", 3)), 3);
    }

    private void record(String name, int bit, int knownLines) {
        BitSet lines = new BitSet();
        lines.set(bit);
        CoveredClass coverage = new CoveredClass(name, 0, List.of(new CoveringTest(name, 1, lines)));
        index.put(new IndexedClass("module", coverage, knownLines, 0));
    }

    private List<String> covering(ProductFile file, String method, int line) {
        return index.covering(file, method, line).stream()
                .map(each -> each.testClass().coverage().name())
                .toList();
    }

    private static ProductFile file(String... lines) {
        return new ProductFile("module", "a/Reader.java", List.of(lines));
    }
}
