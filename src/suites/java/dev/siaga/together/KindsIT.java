package dev.siaga.together;

import org.junit.platform.suite.api.SelectClasses;
import org.junit.platform.suite.api.Suite;

/** What an API server makes of Siaga's kinds, rights and connections, in one JVM. Each class has a server of its own. */
@Suite(failIfNoTests = false)
@SelectClasses(
        names = {
            "dev.siaga.agent.PermitCheckIT",
            "dev.siaga.api.AdmissionIT",
            "dev.siaga.api.HostileResourcesIT",
            "dev.siaga.api.StoredObjectsIT",
            "dev.siaga.app.ApiConnectionsIT",
            "dev.siaga.patroni.StorageInspectorIT",
            "dev.siaga.operator.SameObjectIT",
            "dev.siaga.operator.StatusWriterIT",
            "dev.siaga.page.RightsIT"
        })
class KindsIT {}
