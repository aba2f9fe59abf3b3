package dev.siaga.page;

import dev.siaga.page.PageAccess.Allowed;
import dev.siaga.page.PageAccess.Entry;
import dev.siaga.page.Pages.Guest;
import dev.siaga.page.Pages.Outcome;
import dev.siaga.page.PanicDesk.Result;
import io.smallrye.common.annotation.Blocking;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.FormParam;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.time.Instant;
import java.util.List;

/** Where support staff declare an incident: one click leads here, a second declares. Never anonymous. */
@Path("/panic")
class PanicResource {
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
        return answers.keepingLanguage(
                visit,
                language,
                switch (access.enterByToken(visit, now)) {
                    case Entry.Granted visitor -> form(visit, visitor, PanicForm.blank(chosen), Outcome.ASKED, now);
                    case Entry.Refused _ -> answers.refused(visit);
                    case Entry.Undecided _ -> answers.undecided(visit);
                });
    }

    /** A page of its own, so that a reload sends nothing again. Without the proof a link could say that people were called who weren't. */
    @GET
    @Path("{incident}/{proof}")
    @Blocking
    @Produces(Answers.HTML)
    public Response confirm(
            @Context HttpHeaders headers,
            @QueryParam("lang") String language,
            @PathParam("incident") String incident,
            @PathParam("proof") String proof) {
        Visit visit = Visit.of(headers, language);
        if (visit.token().filter(token -> Token.proves(token, incident, proof)).isEmpty()) {
            return answers.to("/");
        }
        String user = access.enterByToken(visit, Instant.now()) instanceof Entry.Granted visitor ? visitor.name() : "";
        return answers.keepingLanguage(visit, language, confirmation(Response.Status.OK, visit, user, incident));
    }

    /**
     * @param typed a token, from a visitor who was signed out while the form was open
     * @param other the language to show the form in, instead of declaring
     * @param preset the title that the form proposed: it changes with the language
     */
    @POST
    @Blocking
    @Consumes(MediaType.APPLICATION_FORM_URLENCODED)
    @Produces(Answers.HTML)
    public Response declare(
            @Context HttpHeaders headers,
            @FormParam("lang") String language,
            @FormParam("switch") String other,
            @FormParam("key") String key,
            @FormParam("token") String typed,
            @FormParam("nonce") String nonce,
            @FormParam("namespace") String namespace,
            @FormParam("title") String title,
            @FormParam("preset") String preset,
            @FormParam("severity") String severity) {
        Visit came = Visit.of(headers, other == null ? language : other);
        if (!came.ownPage()) {
            return Response.status(Response.Status.FORBIDDEN).build();
        }
        boolean signsIn = typed != null && !typed.isBlank();
        Visit visit = signsIn ? came.with(typed.strip()) : came;
        boolean untouched = other != null && preset != null && preset.equals(title);
        var form = new PanicForm(namespace, untouched ? "" : title, severity, nonce);
        Instant now = Instant.now();
        Response answer = switch (access.enterByToken(visit, now)) {
            case Entry.Granted visitor -> {
                Response shown = other != null
                        ? form(visit, visitor, form, Outcome.ASKED, now)
                        : signsIn || visit.bearer() || visit.carries(key)
                                ? declare(visit, visitor, form, now)
                                : form(visit, visitor, form, Outcome.STALE, now);
                yield signsIn ? answers.signedIn(visit, shown) : shown;
            }
            case Entry.Refused _ ->
                visit.browser()
                        ? page(came, "", form.chosen(), form, signsIn ? Outcome.WRONG_TOKEN : Outcome.SIGNED_OUT)
                        : answers.refused(visit);
            case Entry.Undecided _ ->
                visit.browser() ? page(came, "", form.chosen(), form, Outcome.UNSURE) : answers.undecided(visit);
        };
        return answers.keepingLanguage(visit, other, answer);
    }

    private Response declare(Visit visit, Entry.Granted visitor, PanicForm form, Instant now) {
        return switch (result(visitor, form, now)) {
            case Result.Refused(Outcome why) -> form(visit, visitor, form, why, now);
            case Result.Declared(String incident) ->
                visit.browser()
                        ? answers.to("/panic/%s/%s"
                                .formatted(incident, Token.proof(visit.token().orElseThrow(), incident)))
                        : confirmation(Response.Status.CREATED, visit, visitor.name(), incident);
        };
    }

    /** Only where an estate is: nobody is told of incidents anywhere else. */
    private Result result(Entry.Granted visitor, PanicForm form, Instant now) {
        if (!form.wellFormed()) {
            return new Result.Refused(Outcome.MALFORMED);
        }
        if (form.title().isEmpty()) {
            return new Result.Refused(Outcome.UNTITLED);
        }
        if (!updates.board().namespaces().contains(form.namespace())) {
            return new Result.Refused(Outcome.DENIED);
        }
        Allowed allowed = access.declares(visitor, List.of(form.namespace()), now);
        if (allowed.namespaces().isEmpty()) {
            return new Result.Refused(allowed.certain() ? Outcome.DENIED : Outcome.UNSURE);
        }
        return desk.declare(visitor.name(), form, now);
    }

    private Response form(Visit visit, Entry.Granted visitor, PanicForm form, Outcome outcome, Instant now) {
        Allowed allowed = access.declares(visitor, updates.board().namespaces(), now);
        if (outcome != Outcome.ASKED) {
            return page(
                    visit,
                    visitor.name(),
                    allowed.namespaces().isEmpty() ? form.chosen() : allowed.namespaces(),
                    form,
                    outcome);
        }
        Outcome asked = allowed.certain()
                ? Outcome.ASKED
                : allowed.namespaces().isEmpty() ? Outcome.UNSURE : Outcome.ASKED_IN_PART;
        return page(visit, visitor.name(), asked == Outcome.UNSURE ? form.chosen() : allowed.namespaces(), form, asked);
    }

    private Response confirmation(Response.Status status, Visit visit, String user, String incident) {
        Guest guest = answers.guest(visit, user);
        return answers.page(status, guest, Pages.declared(guest, incident));
    }

    private Response page(Visit visit, String user, List<String> namespaces, PanicForm form, Outcome outcome) {
        Guest guest = answers.guest(visit, user);
        return answers.page(
                switch (outcome) {
                    case ASKED, ASKED_IN_PART -> Response.Status.OK;
                    case UNTITLED, MALFORMED -> Response.Status.BAD_REQUEST;
                    case SIGNED_OUT, WRONG_TOKEN -> Response.Status.UNAUTHORIZED;
                    case OFTEN -> Response.Status.TOO_MANY_REQUESTS;
                    case DENIED, STALE -> Response.Status.FORBIDDEN;
                    case UNSURE -> Response.Status.SERVICE_UNAVAILABLE;
                    case FAILED -> Response.Status.BAD_GATEWAY;
                },
                guest,
                Pages.panic(guest, namespaces, form.corrected(), outcome));
    }
}
