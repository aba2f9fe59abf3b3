import io.debezium.embedded.Connect;
import io.debezium.engine.DebeziumEngine;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.source.SourceRecord;

/** It handles no change before that is so old, so its slot always lags. */
static final Duration LAG = Duration.ofSeconds(5);

/**
 * Writes the id of each row that Debezium captures from the table orders into the file ids. Arguments: the database's host,
 * and a folder. An engine that fails is started again with its stored offset, as a supervisor would do.
 */
void main(String[] args) throws Exception {
    Path folder = Path.of(args[1]);
    var settings = new Properties();
    settings.load(new StringReader("""
            name=orders
            connector.class=io.debezium.connector.postgresql.PostgresConnector
            topic.prefix=orders
            table.include.list=public.orders
            database.dbname=orders
            database.user=postgres
            database.password=lab-superuser
            plugin.name=pgoutput
            publication.autocreate.mode=filtered
            slot.failover=true
            driver.targetServerType=primary
            driver.connectTimeout=2
            driver.socketTimeout=10
            retriable.restart.connector.wait.ms=1000
            offset.flush.interval.ms=1000
            max.batch.size=32
            max.queue.size=64
            """));
    settings.setProperty("database.hostname", args[0]);
    settings.setProperty("offset.storage.file.filename", folder.resolve("offsets").toString());
    try (var ids = new PrintStream(folder.resolve("ids").toFile())) {
        while (true) {
            try (var engine = DebeziumEngine.create(Connect.class)
                    .using(settings)
                    .notifying(event -> handle(event.value(), ids))
                    .build()) {
                engine.run();
            } catch (RuntimeException e) {
                e.printStackTrace();
            }
            Thread.sleep(Duration.ofSeconds(1));
        }
    }
}

void handle(SourceRecord change, PrintStream ids) {
    if (change.value() instanceof Struct value && value.schema().field("after") != null) {
        long due = value.getStruct("source").getInt64("ts_ms") + LAG.toMillis();
        LockSupport.parkUntil(due);
        ids.println(value.getStruct("after").getInt64("id"));
    }
}
