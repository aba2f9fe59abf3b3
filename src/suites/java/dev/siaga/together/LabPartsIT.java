package dev.siaga.together;

import org.junit.platform.suite.api.SelectClasses;
import org.junit.platform.suite.api.Suite;

/** Parts of the lab that need no city, in one JVM. */
@Suite(failIfNoTests = false)
@SelectClasses(names = {"dev.siaga.lab.SandboxIT", "dev.siaga.lab.DistanceIT", "dev.siaga.lab.service.ApiIT"})
class LabPartsIT {}
