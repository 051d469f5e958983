package dev.synod.inspection.mongodb;

import static dev.synod.inspection.server.Finding.Outcome.FOUND;
import static dev.synod.inspection.server.Finding.Outcome.UNKNOWN;
import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.inspection.server.Finding.Outcome;
import dev.synod.inspection.server.Redundancy;
import dev.synod.inspection.server.Urgency;
import dev.synod.inspection.sql.Check;
import java.util.List;
import org.bson.Document;
import org.junit.jupiter.api.Test;

/** The checks on given responses; {@link MongodbInspectionTest} reads real servers. */
class MongodbChecksTest {

  /** The responses of a sound replica set, by command. */
  private static final String SOUND =
      """
      {serverStatus: {repl: {setName: 'set'}, connections: {current: 10, available: 90}},
       dbStats: {fsUsedSize: 1e9, fsTotalSize: 1e10},
       collection: {name: 'articles', options: {validator: {}, validationAction: 'error'}},
       getDefaultRWConcern: {defaultWriteConcern: {w: 'majority'}},
       replSetGetStatus: {members: [{_id: 0, stateStr: 'PRIMARY'}, {_id: 1, stateStr: 'SECONDARY'},
                                    {_id: 2, stateStr: 'SECONDARY'}]},
       replSetGetConfig: {config: {writeConcernMajorityJournalDefault: true, members: [
         {_id: 0, votes: 1, priority: 1}, {_id: 1, votes: 1, priority: 1},
         {_id: 2, votes: 1, priority: 1, arbiterOnly: false}]}}}
      """;

  private static Outcome outcome(Check<MongodbChecks> check, String responses) {
    return check.ask(server(responses)).outcome();
  }

  private static MongodbChecks server(String responses) {
    Document all = Document.parse(responses);
    return new MongodbChecks(
        command -> all.get(command, Document.class),
        () -> List.of(all.get("collection", Document.class)),
        () -> all.get("dbStats", Document.class),
        all.get("serverStatus", Document.class),
        false);
  }

  private static void assertTurns(
      Check<MongodbChecks> check, Outcome outcome, String sound, String changed) {
    assertThat(outcome(check, SOUND)).as(check.cause()).isEqualTo(Outcome.NONE);
    assertThat(outcome(check, SOUND.replace(sound, changed))).as(check.cause()).isEqualTo(outcome);
  }

  @Test
  void eachCauseIsFoundOnlyWhereItExists() {
    assertTurns(MongodbChecks.NO_FAILOVER, FOUND, "2, stateStr: 'SECONDARY'", "2");
    assertTurns(MongodbChecks.MEMBER, FOUND, "SECONDARY", "RECOVERING");
    assertTurns(MongodbChecks.ACKNOWLEDGED_EARLY, FOUND, "'majority'", "1");
    assertTurns(MongodbChecks.MAJORITY_HANGS, FOUND, "arbiterOnly: false", "arbiterOnly: true");
    assertTurns(MongodbChecks.NO_JOURNAL, FOUND, "Default: true", "Default: false");
    assertTurns(MongodbChecks.NOT_ENFORCED, FOUND, "'error'", "'warn'");
    assertTurns(MongodbChecks.CONNECTIONS, FOUND, "available: 90", "available: 2");
    assertTurns(MongodbChecks.DISK, FOUND, "fsUsedSize: 1e9", "fsUsedSize: 8e9");
  }

  @Test
  void limitsThatTheServerDoesNotReportAreUnknown() {
    assertTurns(MongodbChecks.CONNECTIONS, UNKNOWN, "connections", "other");
    assertTurns(MongodbChecks.DISK, UNKNOWN, "fsTotalSize", "other");
  }

  @Test
  void anArbiterHoldsNoDataAndALostMajorityFailsNow() {
    assertThat(server(SOUND).redundancy()).isEqualTo(new Redundancy(3, 2, 2));
    assertThat(server(SOUND.replace("Only: false", "Only: true")).redundancy())
        .isEqualTo(new Redundancy(2, 2, 2));
    assertThat(MongodbChecks.NO_FAILOVER.ask(server(SOUND.replace("SECONDARY", "DOWN"))).urgency())
        .isEqualTo(Urgency.NOW);
  }
}
