package dev.synod.checker.visibility;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.IntPredicate;

/**
 * A history as additions and removals of elements, none of which is added twice.
 *
 * <p>A violation remains one if elements or answers are added, since they add only constraints. So
 * a witness can be minimized by removing an element with all its operations, or a read.
 *
 * @param objects the number of sets or counters
 * @param steps in the order of the history
 * @param unclear the keys with omitted elements, because it is unknown which addition was seen,
 *     with the reasons
 */
record ElementHistory(
    List<Element> elements, int objects, List<Step> steps, Map<String, String> unclear) {

  /** The same without these elements. */
  ElementHistory without(IntPredicate leftOut) {
    int[] numbers = new int[elements.size()];
    List<Element> kept = new ArrayList<>();
    for (int element = 0; element < numbers.length; element++) {
      numbers[element] = leftOut.test(element) ? Step.NONE : kept.size();
      if (numbers[element] != Step.NONE) {
        kept.add(elements.get(element));
      }
    }
    List<Step> rest =
        steps.stream()
            .map(step -> step.renumbered(numbers))
            .filter(step -> step.updates() || step.answers())
            .toList();
    return new ElementHistory(kept, objects, rest, unclear);
  }

  /** The same without the steps from one place to another that only read. */
  ElementHistory withoutReads(int from, int to) {
    List<Step> rest = new ArrayList<>(steps.subList(0, from));
    steps.subList(from, to).stream().filter(Step::updates).forEach(rest::add);
    rest.addAll(steps.subList(to, steps.size()));
    return new ElementHistory(elements, objects, rest, unclear);
  }
}
