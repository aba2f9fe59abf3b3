package dev.siaga.api.v1alpha1;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import java.util.List;

/** What a city costs: measured by OpenCost, or reckoned from a price list. */
@ValidationRule(
        value = "has(self.prometheus) != has(self.nodes)",
        message =
                "costs must have either prometheus, where OpenCost's metrics are, or nodes, which is a price list, and not both")
@ValidationRule(
        value =
                "!has(self.nodes) || self.nodes.all(n, self.nodes.exists_one(m, has(m.instanceType) == has(n.instanceType) && (!has(n.instanceType) || m.instanceType == n.instanceType)))",
        message =
                "costs.nodes has two prices for the same Nodes: keep one; the one without an instanceType is for all others")
@ValidationRule(
        value = "!has(self.exchange) || self.exchange.currency != self.currency",
        message = "costs.exchange is to the same currency: remove it, or name the one that all cities are added up in")
@ValidationRule(
        value = "!has(self.perGigabyteOut) || self.perGigabyteOut >= 0.0",
        message = "costs.perGigabyteOut must not be negative: 0 if the network link costs nothing by volume")
public record CityCosts(
        @Required
        @Size(min = 3, max = 3)
        @Pattern("^[A-Z]{3}$")
        @JsonPropertyDescription("The currency of all its prices, such as IDR or USD.")
        String currency,

        @JsonPropertyDescription("The Prometheus that scrapes OpenCost in this city's cluster, with honor_labels.")
        ServiceSLOSpec.Prometheus prometheus,

        @Size(min = 1, max = 64) @JsonPropertyDescription("What Nodes cost, where nothing measures it.")
        List<NodePrice> nodes,

        @JsonPropertyDescription(
                "What a gigabyte costs that leaves the city for another one. Left out: what OpenCost says, or else the cost of a switchover is unknown.")
        Double perGigabyteOut,

        @JsonPropertyDescription(
                "The currency in which all cities are added up, and its rate. Left out: this one. Nobody fetches rates: write a new one when it matters.")
        Exchange exchange) {

    /** How much of another currency one unit is. */
    @ValidationRule(value = "self.rate > 0.0", message = "costs.exchange.rate must be more than zero")
    public record Exchange(
            @Required
            @Size(min = 3, max = 3)
            @Pattern("^[A-Z]{3}$")
            @JsonPropertyDescription("The other currency, the same in every city, such as IDR.")
            String currency,

            @Required @JsonPropertyDescription("How much of it one unit of costs.currency is, such as 16250.")
            Double rate) {}

    /** The price of one kind of Node. */
    @ValidationRule(value = "self.perHour >= 0.0", message = "perHour must not be negative")
    public record NodePrice(
            @Size(min = 1, max = 63)
            @JsonPropertyDescription(
                    "The Nodes whose label node.kubernetes.io/instance-type has this value. Left out: all that no other price is for.")
            String instanceType,

            @Required @JsonPropertyDescription("What one costs an hour.")
            Double perHour) {}
}
