package dev.siaga.cli;

import dev.siaga.cli.doctor.CertificateChecks;
import dev.siaga.cli.doctor.Finding;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** What doctor would find in the Clusters of CloudNativePG, and no patch mends. Each line has its city and its remedy. */
record InitChecks(List<Line> lines) {
    record Line(String city, boolean fault, String text) {}

    static InitChecks of(InitCloudNativePg init) {
        return new InitChecks(init.found().keySet().stream()
                .flatMap(city -> lines(init, city))
                .toList());
    }

    /** Faults, and what couldn't be checked. */
    List<String> warnings() {
        return texts(_ -> true);
    }

    List<String> warnings(String city) {
        return texts(line -> line.city().equals(city));
    }

    List<String> faults() {
        return texts(Line::fault);
    }

    private List<String> texts(Predicate<Line> wanted) {
        return lines.stream()
                .filter(wanted)
                .map(line -> line.city() + ": " + line.text())
                .toList();
    }

    private static Stream<Line> lines(InitCloudNativePg init, String city) {
        FoundCluster own = init.found().get(city);
        List<CertificateChecks.OtherCity> others = init.cities().stream()
                .filter(other -> !other.equals(city))
                .map(other -> new CertificateChecks.OtherCity(
                        other,
                        init.address(other),
                        Optional.ofNullable(init.found().get(other)).map(FoundCluster::tls)))
                .toList();
        Stream<Line> certificates = CertificateChecks.of(own.tls(), others).stream()
                .filter(finding -> finding.verdict() != Finding.Verdict.GOOD)
                .map(finding -> new Line(
                        city,
                        finding.verdict() == Finding.Verdict.FAULT,
                        finding.message() + (finding.remedy().isEmpty() ? "" : "; " + finding.remedy())));
        return Stream.concat(own.unsupported().stream().map(why -> new Line(city, true, why)), certificates);
    }
}
