package dev.siaga.together;

import org.junit.platform.suite.api.SelectClasses;

/** Faults of one estate over three cities, with one start of all that. More are in {@link DeepFaultsIT}. */
@InThisOrder
@SelectClasses(
        names = {
            "dev.siaga.lab.estate.FailoverIT",
            "dev.siaga.lab.estate.SwitchoverIT",
            "dev.siaga.lab.estate.StepDownIT",
            "dev.siaga.lab.estate.KubectlSiagaIT",
            "dev.siaga.lab.estate.PlacementIT",
            "dev.siaga.lab.estate.PartitionIT",
            "dev.siaga.lab.estate.SuccessionIT",
            "dev.siaga.lab.estate.SlotsIT",
            "dev.siaga.lab.estate.RemovedWalIT",
            "dev.siaga.lab.estate.RefusedServiceIT",
            "dev.siaga.lab.estate.PromotionUnderWayIT",
            "dev.siaga.lab.estate.LineageIT",
            "dev.siaga.lab.estate.LostRowsIT",
            "dev.siaga.lab.estate.StaleTimelineIT",
            "dev.siaga.lab.estate.FrozenIT",
            "dev.siaga.lab.estate.SoundnessIT",
            "dev.siaga.lab.estate.ApiOutageIT",
            "dev.siaga.lab.estate.RestoredClusterIT",
            "dev.siaga.lab.estate.PublicNamesFailoverIT",
            "dev.siaga.lab.estate.PageFailoverIT",
            "dev.siaga.lab.estate.SynchronousIT",
            "dev.siaga.lab.estate.SwitchedOffIT",
            "dev.siaga.lab.estate.DnsDownIT",
            "dev.siaga.lab.estate.LateDatabaseIT",
            "dev.siaga.lab.estate.DetourIT",
            "dev.siaga.lab.estate.NamesakeIT",
            "dev.siaga.lab.estate.DatabaseFaultIT",
            "dev.siaga.lab.estate.GuardedEstatesIT"
        })
class FaultsIT {}
