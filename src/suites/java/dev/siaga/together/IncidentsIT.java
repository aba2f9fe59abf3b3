package dev.siaga.together;

import org.junit.platform.suite.api.SelectClasses;
import org.junit.platform.suite.api.Suite;

/** Incidents and what opens them, with one start of the operator. */
@Suite(failIfNoTests = false)
@SelectClasses(
        names = {
            "dev.siaga.incident.IncidentIT",
            "dev.siaga.incident.PagesIT",
            "dev.siaga.incident.ReturningCauseIT",
            "dev.siaga.incident.mirror.IncidentMirrorIT",
            "dev.siaga.incident.FailoverIncidentIT",
            "dev.siaga.slo.GlobalSLOIT",
            "dev.siaga.app.AppliedAgainIT",
            "dev.siaga.incident.RestoredIncidentIT",
            "dev.siaga.app.NeighbourIT"
        })
class IncidentsIT {}
