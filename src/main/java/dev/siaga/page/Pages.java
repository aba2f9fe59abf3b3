package dev.siaga.page;

import dev.siaga.rules.page.Board;
import dev.siaga.rules.page.BudgetLine;
import dev.siaga.rules.page.CityLine;
import dev.siaga.rules.page.CityPicture;
import dev.siaga.rules.page.CitySight;
import dev.siaga.rules.page.CourseLeg;
import dev.siaga.rules.page.DayCost;
import dev.siaga.rules.page.EstateLine;
import dev.siaga.rules.page.Figure;
import dev.siaga.rules.page.IncidentLine;
import dev.siaga.rules.page.MoveLine;
import dev.siaga.rules.page.OtherIncidents;
import dev.siaga.rules.page.ServiceLine;
import dev.siaga.rules.words.Availability;
import dev.siaga.rules.words.ReportedLoss;
import io.quarkus.qute.CheckedTemplate;
import io.quarkus.qute.TemplateData;
import io.quarkus.qute.TemplateInstance;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;

/**
 * The templates, checked at build time. What they read is named here type by type: Qute finds the rest by reflection, which a native executable doesn't have.
 */
@CheckedTemplate
@TemplateData(target = Board.class)
@TemplateData(target = EstateLine.class)
@TemplateData(target = EstateLine.Primary.class)
@TemplateData(target = EstateLine.Decision.class)
@TemplateData(target = Availability.class)
@TemplateData(target = Availability.Writes.class)
@TemplateData(target = OtherIncidents.class)
@TemplateData(target = OtherIncidents.Line.class)
@TemplateData(target = ReportedLoss.class)
@TemplateData(target = Terms.Said.class)
@TemplateData(target = PanicForm.class)
@TemplateData(target = CityLine.class)
@TemplateData(target = CityLine.Figures.class)
@TemplateData(target = CityPicture.class)
@TemplateData(target = CityPicture.Node.class)
@TemplateData(target = CitySight.class)
@TemplateData(target = CitySight.Load.class)
@TemplateData(target = DayCost.class)
@TemplateData(target = Figure.class)
@TemplateData(target = ServiceLine.class)
@TemplateData(target = IncidentLine.class)
@TemplateData(target = BudgetLine.class)
@TemplateData(target = MoveLine.class)
@TemplateData(target = CourseLeg.class)
@TemplateData(target = Pages.Guest.class)
@TemplateData(target = Enum.class)
@TemplateData(target = List.class)
@TemplateData(target = Optional.class)
@TemplateData(target = OptionalDouble.class)
@TemplateData(target = OptionalLong.class)
final class Pages {
    private Pages() {}

    /** What every page knows of its visitor. */
    record Guest(String user, Locale language, String formKey, String version) {
        public boolean signedIn() {
            return !user.isEmpty();
        }

        public String tag() {
            return language.toLanguageTag();
        }
    }

    /** Which estates a visitor gets. */
    enum Shown {
        /** All that the visitor may see. */
        ALLOWED,
        /** There are some, and the visitor may see none. */
        FORBIDDEN,
        /** The API server didn't say of each whether the visitor may see it. */
        UNSURE
    }

    /** Why the form for an incident is shown. */
    enum Outcome {
        ASKED,
        /** The same, but the API server didn't say of each namespace whether the visitor may. */
        ASKED_IN_PART,
        UNTITLED,
        MALFORMED,
        SIGNED_OUT,
        WRONG_TOKEN,
        /** The visitor has signed in again since the form was made. */
        STALE,
        OFTEN,
        DENIED,
        UNSURE,
        FAILED
    }

    /** Why a token is asked for. */
    enum Asked {
        FIRST,
        WRONG,
        LATER
    }

    static native TemplateInstance status(Board board, Guest guest, Instant now, Shown shown);

    static native TemplateInstance view(Board board, Guest guest, Instant now, Shown shown);

    static native TemplateInstance login(Guest guest, Asked asked);

    static native TemplateInstance panic(Guest guest, List<String> namespaces, PanicForm form, Outcome outcome);

    static native TemplateInstance declared(Guest guest, String incident);
}
