package dev.siaga.adapter.agent;

import io.quarkus.rest.client.reactive.Url;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Response;

/** One client serves all agents: each request names its whole address. */
@Path("")
interface AgentApi {
    @GET
    Response get(@Url String address, @HeaderParam("Authorization") String authorization);

    @POST
    Response post(@Url String address, @HeaderParam("Authorization") String authorization);
}
