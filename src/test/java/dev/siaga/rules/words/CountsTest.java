package dev.siaga.rules.words;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CountsTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            it has certainly stopped in 10.4 s            | it has certainly stopped in 9.9 s
            no running primary for 9 s; it can take it    | no running primary for 10 s; it can take it
            bandung is 4096 bytes behind                  | bandung is 16 bytes behind
            it is the best candidate at 0/5735A08         | it is the best candidate at 1/A0
            only 3 of 4 replicas are ready (1)            | only 2 of 4 replicas are ready (12)
            """)
    void toCountOnSaysNothingNew(String before, String now) {
        assertTrue(Counts.alike(before, now));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            waiting for orders-db-bandung-1               | waiting for orders-db-bandung-0
            users go to dc1                               | users go to dc2
            dc1 has won epoch 12                          | dc1 has won epoch 13
            dc1 is on timeline 2                          | dc1 is on timeline 3
            quorum.example.org:2379 answers               | quorum.example.org:2380 answers
            it is not a running standby                    | it is barred from primacy
            """)
    void anotherNameEpochOrTimelineDoes(String before, String now) {
        assertFalse(Counts.alike(before, now));
    }

    @Test
    void aSentenceThatIsMissingIsLikeNoOther() {
        assertFalse(Counts.alike(null, "users go to dc2"));
    }
}
