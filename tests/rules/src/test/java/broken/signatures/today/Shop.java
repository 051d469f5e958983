package broken.signatures.today;

import java.util.List;

/** What became of the one in the other package. */
public interface Shop {

  List<Integer> otherResult();

  void otherArgument(List<Integer> names);

  void throwing() throws Exception;

  void allowed();

  void added();

  default void allowedAdded() {}

  record OneMoreComponent(String name, int number) {}

  abstract class Counter {
    protected Counter() {}

    public abstract void nowAbstract();
  }

  abstract class NowAbstract {}

  final class Shelf {
    public <T> void allowedUnbounded(Class<T> type) {}

    public <T extends Record> void bounded(Class<T> type) {}
  }

  /** Only this package implements it. */
  sealed interface Answer {
    String allowedAdded();

    record Yes(String allowedAdded) implements Answer {
      public Yes() {
        this("yes");
      }
    }
  }
}
