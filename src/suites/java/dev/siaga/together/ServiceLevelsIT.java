package dev.siaga.together;

import org.junit.platform.suite.api.SelectClasses;
import org.junit.platform.suite.api.Suite;

/** Service levels, measured by real Prometheus servers, with one start of the operator. */
@Suite(failIfNoTests = false)
@SelectClasses(
        names = {
            "dev.siaga.slo.BlindSLOIT",
            "dev.siaga.slo.CanaryIT",
            "dev.siaga.slo.ServiceSLOIT",
            "dev.siaga.slo.RecordingIT"
        })
class ServiceLevelsIT {}
