package dev.siaga.lab.estate;

import org.junit.jupiter.api.AfterAll;

/** Scenarios that make commits wait for other cities. */
abstract class WaitingCommitsScenario extends FaultScenario {
    /** The next class may have the same estate. */
    @AfterAll
    void commits_wait_no_more() {
        running().commitsWait(false);
    }
}
