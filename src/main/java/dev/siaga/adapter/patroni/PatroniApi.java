package dev.siaga.adapter.patroni;

import com.fasterxml.jackson.databind.JsonNode;
import io.quarkus.rest.client.reactive.Url;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.PATCH;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;

/** Patroni's REST interface as it is on the wire. Returns raw responses, so that any status is an answer and a body is read within bounds. */
@Path("/")
@Consumes(MediaType.APPLICATION_JSON)
interface PatroniApi {

    @GET
    @Path("/health")
    Response health(@Url String member);

    @GET
    @Path("/primary")
    Response primary(@Url String member);

    @GET
    @Path("/config")
    Response config(@Url String member);

    @GET
    @Path("/history")
    Response history(@Url String member);

    @PATCH
    @Path("/config")
    Response patchConfig(
            @Url String member, @HeaderParam(HttpHeaders.AUTHORIZATION) String authorization, JsonNode patch);

    @POST
    @Path("/failover")
    Response failover(
            @Url String member, @HeaderParam(HttpHeaders.AUTHORIZATION) String authorization, JsonNode request);

    @POST
    @Path("/restart")
    Response restart(
            @Url String member, @HeaderParam(HttpHeaders.AUTHORIZATION) String authorization, JsonNode request);

    @POST
    @Path("/reinitialize")
    Response reinitialize(
            @Url String member, @HeaderParam(HttpHeaders.AUTHORIZATION) String authorization, JsonNode request);
}
