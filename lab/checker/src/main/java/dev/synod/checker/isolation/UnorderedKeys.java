package dev.synod.checker.isolation;

import dev.synod.checker.columns.Groups;
import dev.synod.checker.columns.Indexes;
import dev.synod.checker.columns.IntList;
import java.util.stream.IntStream;

/**
 * The keys whose order of versions the reads do not show: registers with several writers and, for
 * snapshot isolation, lists with unread appends of several transactions. A place is the index of a
 * write of such a key in {@link ChainWriters}.
 */
final class UnorderedKeys {

  /**
   * The chain of each transaction. In a chain each precedes the next, in the order of their
   * numbers.
   */
  final int[] chains;

  final int chainCount;
  final ChainWriters writers;
  private final boolean[] open;

  /** By transaction, the places of its writes of open keys. */
  private final Groups writes;

  private final int[] readStarts;
  private final int[] readPlaces;
  private final int[] placeKeys;

  /** By place, the indexes of its reads. */
  private final Groups readsByPlace;

  /** The transaction of each read. */
  private final IntList readers = new IntList();

  /**
   * The open keys of a history.
   *
   * @param inSessions whether sessions are chains; otherwise each transaction is one, which suits
   *     only few of them
   */
  UnorderedKeys(Observations found, EventModel model, boolean inSessions) {
    int transactions = found.transactions();
    Sessions sessions = inSessions ? new Sessions(found) : null;
    chains = sessions == null ? IntStream.range(0, transactions).toArray() : sessions.all();
    chainCount = sessions == null ? transactions : sessions.chains();
    writers = new ChainWriters(found, chains);
    open = openKeys(found, model);
    placeKeys = new int[found.keys() == 0 ? 0 : writers.end(found.keys() - 1)];
    int[] writerOf = new int[placeKeys.length];
    for (int key = 0; key < found.keys(); key++) {
      for (int place = writers.first(key); place < writers.end(key); place++) {
        placeKeys[place] = key;
        writerOf[place] = isOpen(found, key, writers.writer(place)) ? writers.writer(place) : -1;
      }
    }
    writes = Groups.of(writerOf, transactions);
    readStarts = new int[transactions + 1];
    readPlaces = reads(found);
    readsByPlace = Groups.of(readPlaces, placeKeys.length);
  }

  /** Whether there are any. */
  static boolean any(Observations found, EventModel model) {
    for (boolean each : openKeys(found, model)) {
      if (each) {
        return true;
      }
    }
    return false;
  }

  private static boolean[] openKeys(Observations found, EventModel model) {
    boolean[] open = new boolean[found.keys()];
    for (int key = 0; key < open.length; key++) {
      int undetermined = 0;
      if (!found.isList(key) || model == EventModel.SNAPSHOT) {
        for (int i = 0; i < found.writerCount(key); i++) {
          undetermined += found.isInTail(found.finalWrite(key, i)) ? 1 : 0;
        }
      }
      open[key] = undetermined > 1;
    }
    return open;
  }

  private boolean isOpen(Observations found, int key, int writer) {
    return open[key] && (!found.isList(key) || found.isInTail(found.finalWriteOf(writer, key)));
  }

  private int[] reads(Observations found) {
    IntList places = new IntList();
    int[] seen = Indexes.filled(placeKeys.length, -1);
    for (int reader = 0; reader < found.transactions(); reader++) {
      for (int i = found.history.firstOperations[reader];
          i < found.history.firstOperations[reader + 1];
          i++) {
        int key = found.history.keys[i];
        int from = found.readFrom[i];
        if (from >= 0 && open[key] && !found.isList(key)) {
          int place = writers.lastUpTo(key, chains[from], from);
          if (seen[place] != reader) {
            seen[place] = reader;
            places.add(place);
            readers.add(reader);
          }
        }
      }
      readStarts[reader + 1] = places.size();
    }
    return places.toArray();
  }

  boolean isOpen(int key) {
    return open[key];
  }

  int places() {
    return placeKeys.length;
  }

  int key(int place) {
    return placeKeys[place];
  }

  int firstWrite(int transaction) {
    return writes.first(transaction);
  }

  int endWrite(int transaction) {
    return writes.end(transaction);
  }

  /** The place of a write of an open key. */
  int write(int index) {
    return writes.item(index);
  }

  int firstRead(int transaction) {
    return readStarts[transaction];
  }

  int endRead(int transaction) {
    return readStarts[transaction + 1];
  }

  /** The place from which a transaction reads. */
  int read(int index) {
    return readPlaces[index];
  }

  int firstReader(int place) {
    return readsByPlace.first(place);
  }

  int endReader(int place) {
    return readsByPlace.end(place);
  }

  /** A transaction that reads from a place. */
  int reader(int index) {
    return readers.get(readsByPlace.item(index));
  }
}
