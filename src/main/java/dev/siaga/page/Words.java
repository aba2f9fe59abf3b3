package dev.siaga.page;

import dev.siaga.rules.page.Because;
import dev.siaga.rules.page.CityPicture;
import dev.siaga.rules.page.CitySight;
import dev.siaga.rules.page.CourseLeg;
import dev.siaga.rules.page.Light;
import dev.siaga.rules.page.ServiceLine;
import dev.siaga.rules.words.Availability;
import io.quarkus.qute.i18n.Message;
import io.quarkus.qute.i18n.MessageBundle;

/** What the pages say, in each language: messages/msg_en.properties and messages/msg_id.properties. */
@MessageBundle
interface Words {
    @Message
    String light(Light light);

    @Message
    String role(CitySight.Role role);

    @Message
    String serving(ServiceLine.Serving serving);

    @Message
    String because(Because why);

    @Message
    String flow(CityPicture.Flow flow);

    @Message
    String fence(CityPicture.Fence fence);

    @Message
    String stage(CourseLeg.Stage stage);

    @Message
    String writes(Availability.Writes writes);

    @Message
    String failover(Availability.Failover failover);

    String ifLost();

    String pausedIn(String cities);

    String alertLevel();

    String originals();

    String openIn(String city);

    String incidentsUnknownIn(String cities);

    String title();

    String skip();

    String seenFrom(String city);

    String asOf(String time);

    String summary(String estate, String light, String primary, int incidents);

    String live();

    String connecting();

    String lost();

    String sift();

    String sifted();

    String noScript();

    String noEstates();

    String noneSeen(String user);

    String rightsUnsure();

    String notSettled();

    String level(int level);

    String inNamespace(String namespace);

    String normal();

    String primary();

    String noPrimary();

    String until(String time);

    String untilLatest(String time);

    String permitEnded(String time);

    String untilUnknown();

    String epoch(long epoch);

    String quorumSilent(String age);

    String witness(String name);

    String doing();

    String cities();

    String picture();

    String streamsFrom(String city);

    String city();

    String thisCity();

    String state();

    String heardAgo(String age);

    String neverHeard();

    String members();

    String lag();

    String requests();

    String ofLine(String line);

    String aDay(String costs);

    String ofDatabase(String costs);

    String latency();

    String services();

    String service();

    String sentTo(String city);

    String trend(String city);

    String old(String age);

    String unknown();

    String budgets();

    String slo();

    String left();

    String exhausted();

    String fires();

    String global();

    String incidents();

    String noIncidents();

    String incident();

    String severity();

    String phase();

    String declaredBy();

    String openFor();

    String answer();

    String repair();

    String answered();

    String dueIn(String time);

    String overdueBy(String time);

    String moves();

    String noMoves();

    String when();

    String move();

    String reason();

    String outage();

    String lostData();

    String noLossExpected();

    String lostWithin(String time);

    String lostRange(String least, String most);

    String givenUp();

    String notEnded();

    String lostAtLeast(String bytes);

    String panic();

    String back();

    String login();

    String loginWhy();

    String token();

    String loginWrong();

    String loginLater();

    String logout();

    String signedIn(String user);
}
