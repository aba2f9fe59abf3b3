package dev.siaga.page;

import dev.siaga.page.PageAccess.Allowed;
import dev.siaga.page.PageAccess.Entry;
import dev.siaga.page.Pages.Guest;
import dev.siaga.page.Pages.Outcome;
import dev.siaga.page.PanicDesk.Report;
import io.smallrye.common.annotation.Blocking;
import jakarta.ws.rs.BadRequestException;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.FormParam;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/** Where support staff declare an incident: one click leads here, a second declares. Never anonymous. */
@Path("/panic")
class PanicResource {
    private static final Set<String> SEVERITIES = Set.of("SEV1", "SEV2", "SEV3");
    private static final String NONCE = "[0-9a-f]{12}";
    private static final int NONCE_LENGTH = 12;

    private final PageAccess access;
    private final PageUpdates updates;
    private final PanicDesk desk;
    private final Answers answers;

    PanicResource(PageAccess access, PageUpdates updates, PanicDesk desk, Answers answers) {
        this.access = access;
        this.updates = updates;
        this.desk = desk;
        this.answers = answers;
    }

    @GET
    @Blocking
    @Produces(Answers.HTML)
    public Response ask(
            @Context HttpHeaders headers, @QueryParam("lang") String language, @QueryParam("namespace") String chosen) {
        Visit visit = Visit.of(headers, language);
        Instant now = Instant.now();
        return switch (access.enterByToken(visit, now)) {
            case Entry.Granted visitor -> {
                Allowed allowed = access.declares(visitor, updates.board().namespaces(), now);
                Outcome outcome = allowed.certain()
                        ? Outcome.ASKED
                        : allowed.namespaces().isEmpty() ? Outcome.UNSURE : Outcome.ASKED_IN_PART;
                yield page(
                        visit,
                        visitor,
                        allowed.namespaces(),
                        Optional.ofNullable(chosen).orElse(""),
                        outcome,
                        "");
            }
            case Entry.Refused _ -> answers.refused(visit);
            case Entry.Undecided _ -> answers.undecided(visit);
        };
    }

    @POST
    @Blocking
    @Consumes(MediaType.APPLICATION_FORM_URLENCODED)
    @Produces(Answers.HTML)
    public Response declare(
            @Context HttpHeaders headers,
            @FormParam("lang") String language,
            @FormParam("key") String key,
            @FormParam("nonce") String nonce,
            @FormParam("namespace") String namespace,
            @FormParam("title") String title,
            @FormParam("severity") String severity) {
        Visit visit = Visit.of(headers, language);
        if (!visit.ownPage() || !visit.bearer() && !visit.carries(key)) {
            return Response.status(Response.Status.FORBIDDEN).build();
        }
        Report report = report(namespace, title, severity, nonce);
        Instant now = Instant.now();
        return switch (access.enterByToken(visit, now)) {
            case Entry.Granted visitor ->
                page(visit, visitor, List.of(), namespace, declare(visitor, report, now), report.name());
            case Entry.Refused _ -> answers.refused(visit);
            case Entry.Undecided _ -> answers.undecided(visit);
        };
    }

    private static Report report(String namespace, String title, String severity, String nonce) {
        if (namespace == null || title == null || title.isBlank() || !SEVERITIES.contains(String.valueOf(severity))) {
            throw new BadRequestException();
        }
        if (nonce == null || !nonce.matches(NONCE)) {
            throw new BadRequestException();
        }
        return new Report(namespace, title.strip(), severity, nonce);
    }

    /** Only where an estate is: nobody is told of incidents anywhere else. */
    private Outcome declare(Entry.Granted visitor, Report report, Instant now) {
        if (!updates.board().namespaces().contains(report.namespace())) {
            return Outcome.DENIED;
        }
        Allowed allowed = access.declares(visitor, List.of(report.namespace()), now);
        if (allowed.namespaces().isEmpty()) {
            return allowed.certain() ? Outcome.DENIED : Outcome.UNSURE;
        }
        return desk.declare(visitor.name(), report, now);
    }

    private Response page(
            Visit visit,
            Entry.Granted visitor,
            List<String> namespaces,
            String chosen,
            Outcome outcome,
            String incident) {
        Guest guest = answers.guest(visit, visitor.name());
        String nonce = UUID.randomUUID().toString().replace("-", "").substring(0, NONCE_LENGTH);
        return answers.page(
                switch (outcome) {
                    case ASKED, ASKED_IN_PART -> Response.Status.OK;
                    case DONE -> Response.Status.CREATED;
                    case OFTEN -> Response.Status.TOO_MANY_REQUESTS;
                    case DENIED -> Response.Status.FORBIDDEN;
                    case UNSURE -> Response.Status.SERVICE_UNAVAILABLE;
                    case FAILED -> Response.Status.BAD_GATEWAY;
                },
                guest,
                Pages.panic(guest, namespaces, chosen, nonce, outcome, incident));
    }
}
