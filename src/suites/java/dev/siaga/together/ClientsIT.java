package dev.siaga.together;

import org.junit.platform.suite.api.SelectClasses;
import org.junit.platform.suite.api.Suite;

/** What needs Quarkus for a client or a template and no operator, in one JVM. */
@Suite(failIfNoTests = false)
@SelectClasses(
        names = {
            "dev.siaga.adapter.prometheus.IndicatorReaderIT",
            "dev.siaga.adapter.prometheus.QueriesIT",
            "dev.siaga.slo.ImportedAlertsIT",
            "dev.siaga.slo.RecordedReaderIT",
            "dev.siaga.agent.ArchiveModeIT",
            "dev.siaga.agent.InspectionIT",
            "dev.siaga.agent.LocalDatabaseIT",
            "dev.siaga.agent.LocalSlotsIT",
            "dev.siaga.agent.RewindIT",
            "dev.siaga.agent.ShutdownWatchIT",
            "dev.siaga.agent.PostgresLauncherIT",
            "dev.siaga.pooler.PoolerPodIT",
            "dev.siaga.page.PictureIT",
            "dev.siaga.install.QuorumRolesIT"
        })
class ClientsIT {}
