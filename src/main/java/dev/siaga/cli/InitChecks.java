package dev.siaga.cli;

import dev.siaga.cli.doctor.CertificateChecks;
import dev.siaga.cli.doctor.Finding;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** What doctor would find in the Clusters of CloudNativePG, and no patch mends. Each line has its city and its remedy. */
record InitChecks(InitCloudNativePg init) {

    /** Faults, and what couldn't be checked. */
    List<String> warnings() {
        return init.found().keySet().stream()
                .flatMap(city -> warnings(city).stream())
                .toList();
    }

    List<String> warnings(String city) {
        return lines(city, verdict -> verdict != Finding.Verdict.GOOD).toList();
    }

    List<String> faults() {
        return init.found().keySet().stream()
                .flatMap(city -> lines(city, Finding.Verdict.FAULT::equals))
                .toList();
    }

    private Stream<String> lines(String city, Predicate<Finding.Verdict> wanted) {
        FoundCluster own = init.found().get(city);
        List<CertificateChecks.OtherCity> others = init.cities().stream()
                .filter(other -> !other.equals(city))
                .map(other -> new CertificateChecks.OtherCity(
                        other,
                        init.address(other),
                        Optional.ofNullable(init.found().get(other)).map(FoundCluster::tls)))
                .toList();
        Stream<String> certificates = CertificateChecks.of(own.tls(), others).stream()
                .filter(finding -> wanted.test(finding.verdict()))
                .map(finding -> finding.message() + (finding.remedy().isEmpty() ? "" : "; " + finding.remedy()));
        return Stream.concat(own.unsupported().stream(), certificates).map(line -> city + ": " + line);
    }
}
