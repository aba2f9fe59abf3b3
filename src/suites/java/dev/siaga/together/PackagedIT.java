package dev.siaga.together;

import org.junit.platform.suite.api.SelectClasses;
import org.junit.platform.suite.api.Suite;

/** The packaged operator as a process, from one JVM. Each class has an API server of its own. */
@Suite(failIfNoTests = false)
@SelectClasses(
        names = {
            "dev.siaga.estate.ShardsIT",
            "dev.siaga.incident.IncidentRestartIT",
            "dev.siaga.incident.DoorIT",
            "dev.siaga.app.UnfinishedStartIT",
            "dev.siaga.app.PlainRestoreIT"
        })
class PackagedIT {}
