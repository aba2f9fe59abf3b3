package dev.siaga.together;

import org.junit.platform.suite.api.SelectClasses;

/** Faults of an estate whose FailoverPolicy has no optional field. */
@InThisOrder
@SelectClasses(
        names = {
            "dev.siaga.lab.estate.OutageHistoryIT",
            "dev.siaga.lab.estate.SynchronousHandoverIT",
            "dev.siaga.lab.estate.DefaultPartitionIT",
            "dev.siaga.lab.estate.LaggingConsumerIT",
            "dev.siaga.lab.estate.SynchronousDrainIT",
            "dev.siaga.lab.estate.UnfencedIT"
        })
class DefaultPolicyIT {}
