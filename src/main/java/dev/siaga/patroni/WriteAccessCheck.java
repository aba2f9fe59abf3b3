package dev.siaga.patroni;

import dev.siaga.adapter.patroni.Maker;
import dev.siaga.adapter.patroni.PatroniAnswer;
import dev.siaga.adapter.patroni.PatroniAnswer.Answered;
import dev.siaga.adapter.patroni.PatroniAnswer.Refused;
import dev.siaga.adapter.patroni.PatroniAnswer.Unreachable;
import dev.siaga.adapter.patroni.PatroniClient;
import dev.siaga.adapter.patroni.PatroniMember;
import dev.siaga.adapter.patroni.Upkeep;
import dev.siaga.estate.EstateState;
import dev.siaga.estate.EstateTimer;
import dev.siaga.estate.LocalCity;
import io.fabric8.kubernetes.client.KubernetesClient;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import org.jboss.logging.Logger;

/**
 * Whether Patroni lets Siaga change anything. Looking needs no password, so that a wrong one would show only with the first change: the city's promotion, after it has
 * won. So a change that changes nothing is sent from time to time, and a city that refuses it is no candidate. No answer says nothing. What the configuration
 * turns out to lack is put right on the same way.
 */
@Singleton
public class WriteAccessCheck {
    static final Duration EVERY = Duration.ofSeconds(30);
    /** While the last one was refused, or nobody has answered yet. */
    static final Duration AGAIN = Duration.ofSeconds(5);

    private static final Logger LOG = Logger.getLogger(WriteAccessCheck.class);

    /** What a member said to the change. */
    private enum Verdict {
        ADMITTED,
        PASSWORD,
        ADDRESS,
        CERTIFICATE
    }

    private final BiFunction<LocalCity, PatroniMember, PatroniAnswer<Optional<Upkeep>>> trial;
    private final BiFunction<PatroniMember, Upkeep, PatroniAnswer<?>> change;
    private final PatroniMembers members;
    private final OperatorResource resources;
    private final EstateTimer timer = new EstateTimer();

    @Inject
    WriteAccessCheck(
            PatroniClient patroni, PatroniMembers members, OperatorResource resources, KubernetesClient client) {
        this(
                (city, member) ->
                        patroni.tryChange(member, city.slotsOfOthers(), () -> new SlotLimit(client, members).of(city)),
                patroni::putRight,
                members,
                resources);
    }

    public WriteAccessCheck(
            BiFunction<LocalCity, PatroniMember, PatroniAnswer<Optional<Upkeep>>> trial,
            BiFunction<PatroniMember, Upkeep, PatroniAnswer<?>> change,
            PatroniMembers members,
            OperatorResource resources) {
        this.trial = trial;
        this.change = change;
        this.members = members;
        this.resources = resources;
    }

    /** Never before the first look, which shows who answers at the members' addresses. */
    public boolean due(EstateState estate) {

        return !estate.stopped() && estate.members().polledOnce() && timer.isDue(estate);
    }

    public void attempt(EstateState estate) {
        Optional<Maker> owner = resources.owner(estate.local());
        boolean admitted = owner.isPresent() ? changeResource(estate, owner.get()) : changePatroni(estate);
        timer.dueIn(estate, admitted ? EVERY : AGAIN);
    }

    private boolean changeResource(EstateState estate, Maker maker) {
        Optional<String> refusal = resources.keep(estate, maker, acts(estate));
        estate.health().admitted(refusal, members.unreadable(estate.local()));
        return refusal.isEmpty();
    }

    /** A refusal counts once the Secrets were read anew: they may have changed since. */
    private boolean changePatroni(EstateState estate) {
        LocalCity city = estate.local();
        Optional<Verdict> answer = ask(estate);
        if (answer.filter(verdict -> verdict != Verdict.ADMITTED).isPresent()) {
            members.readAnew(city);
            answer = ask(estate);
        }
        answer.ifPresent(verdict -> judge(estate, verdict));
        return answer.filter(Verdict.ADMITTED::equals).isPresent();
    }

    /** The word of the first member that lets in or refuses; each speaks for the whole cluster. */
    private Optional<Verdict> ask(EstateState estate) {
        List<PatroniMember> asked = members.reachable(estate);
        return asked.stream().flatMap(member -> ask(estate, member).stream()).findFirst();
    }

    private Optional<Verdict> ask(EstateState estate, PatroniMember member) {
        return switch (trial.apply(estate.local(), member)) {
            case Answered<Optional<Upkeep>>(Optional<Upkeep> lacking) -> {
                lacking.filter(_ -> acts(estate)).ifPresent(patch -> putRight(estate, member, patch));
                yield Optional.of(Verdict.ADMITTED);
            }
            case Refused<?>(int status, String _)
            when status == HttpURLConnection.HTTP_UNAUTHORIZED -> Optional.of(Verdict.PASSWORD);
            case Refused<?>(int status, String message)
            when status == HttpURLConnection.HTTP_FORBIDDEN ->
                Optional.of(message.contains("certificate") ? Verdict.CERTIFICATE : Verdict.ADDRESS);
            case Unreachable<?>(String reason, boolean _)
            when reason.contains("handshake_failure") && showsNone(member) -> Optional.of(Verdict.CERTIFICATE);
            case Refused<?> _, PatroniAnswer.Conflict<?> _, Unreachable<?> _, PatroniAnswer.Unparseable<?> _ ->
                Optional.empty();
        };
    }

    /** TLS has no word of its own for a certificate that is missing. */
    private static boolean showsNone(PatroniMember member) {
        return member.access().tls().filter(tls -> tls.client().isEmpty()).isPresent();
    }

    private static boolean acts(EstateState estate) {
        return !estate.estate().dryRun() && !estate.estate().paused();
    }

    private void putRight(EstateState estate, PatroniMember member, Upkeep patch) {
        LOG.infof("estate=%s repairing Patroni's configuration: %s", estate.key(), patch.document());
        if (!(change.apply(member, patch) instanceof Answered<?>)) {
            LOG.warnf("estate=%s Patroni did not take it; the next trial does it again", estate.key());
        }
    }

    private void judge(EstateState estate, Verdict verdict) {
        Optional<String> unreadable = members.unreadable(estate.local());
        if (verdict == Verdict.ADMITTED) {
            estate.health().admitted(Optional.empty(), unreadable);
        } else {
            estate.health().admitted(Optional.of(refusal(estate.local(), verdict, unreadable)), Optional.empty());
        }
    }

    private static String refusal(LocalCity city, Verdict verdict, Optional<String> unreadable) {
        return switch (verdict) {
            case ADMITTED -> "";
            case PASSWORD ->
                "Patroni refuses changes by Siaga (HTTP 401): " + unreadable.orElseGet(() -> password(city));
            case ADDRESS ->
                "Patroni refuses changes by Siaga (HTTP 403): add the operator's addresses to its restapi.allowlist";
            case CERTIFICATE ->
                "Patroni wants to see a client certificate of Siaga (its restapi.verify_client): "
                        + unreadable.orElseGet(() -> certificate(city));
        };
    }

    private static String password(LocalCity city) {
        return city.credentialsSecret()
                .map("put the username and password of its restapi.authentication into the Secret %s"::formatted)
                .orElse(
                        "name a Secret with the username and password of its restapi.authentication in the CityCluster's patroni.credentialsSecret");
    }

    private static String certificate(LocalCity city) {
        return city.caSecret()
                .map(
                        "put one for clients that its restapi.cafile trusts into the Secret %s, as tls.crt and tls.key"
                                ::formatted)
                .orElse("name a Secret with ca.crt, tls.crt and tls.key in the CityCluster's patroni.caSecret");
    }
}
