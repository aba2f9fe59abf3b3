package dev.siaga.page;

import io.quarkus.qute.i18n.Message;
import io.quarkus.qute.i18n.MessageBundle;

/** What the page says on which people declare an incident: messages/panic_en.properties and messages/panic_id.properties. */
@MessageBundle("panic")
interface PanicWords {
    @Message
    String title();

    @Message
    String why();

    @Message
    String estate();

    @Message
    String what();

    @Message
    String preset();

    @Message
    String severity();

    @Message
    String sev1();

    @Message
    String sev2();

    @Message
    String sev3();

    @Message
    String submit();

    @Message
    String done(String name);

    @Message
    String untitled();

    @Message
    String malformed();

    @Message
    String signedOut();

    @Message
    String stale();

    @Message
    String often();

    @Message
    String denied();

    @Message
    String unsure();

    @Message
    String inPart();

    @Message
    String failed();

    @Message
    String nowhere();
}
