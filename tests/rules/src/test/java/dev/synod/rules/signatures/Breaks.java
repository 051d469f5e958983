package dev.synod.rules.signatures;

import static japicmp.model.JApiCompatibilityChangeType.CLASS_GENERIC_TEMPLATE_CHANGED;
import static japicmp.model.JApiCompatibilityChangeType.METHOD_ABSTRACT_NOW_DEFAULT;
import static japicmp.model.JApiCompatibilityChangeType.METHOD_ADDED_TO_INTERFACE;

import japicmp.cmp.JApiCmpArchive;
import japicmp.cmp.JarArchiveComparator;
import japicmp.cmp.JarArchiveComparatorOptions;
import japicmp.model.JApiBehavior;
import japicmp.model.JApiChangeStatus;
import japicmp.model.JApiClass;
import japicmp.model.JApiCompatibility;
import japicmp.model.JApiCompatibilityChange;
import japicmp.model.JApiCompatibilityChangeType;
import japicmp.model.JApiMethod;
import japicmp.model.JApiParameter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import javassist.CtMethod;
import javassist.Modifier;

/** What programs that were written, or compiled, against earlier signatures would stumble over. */
final class Breaks {

  private Breaks() {}

  /** A line for each, which names the class or member and what became of it. */
  static List<String> between(byte[] released, byte[] today) {
    JarArchiveComparatorOptions options = new JarArchiveComparatorOptions();
    options.getIgnoreMissingClasses().setIgnoreAllMissingClasses(true);
    List<String> breaks = new ArrayList<>();
    new JarArchiveComparator(options)
        .compare(
            new JApiCmpArchive(released, "released", "released"),
            new JApiCmpArchive(today, "today", "today"))
        .forEach(type -> add(breaks, type));
    return breaks;
  }

  private static void add(List<String> breaks, JApiClass type) {
    String name = type.getFullyQualifiedName();
    if (type.getChangeStatus() == JApiChangeStatus.REMOVED) {
      breaks.add(name + ": " + JApiCompatibilityChangeType.CLASS_REMOVED);
      return;
    }
    Map<String, List<? extends JApiCompatibility>> parts = new TreeMap<>();
    parts.put(name, List.of(type, type.getSuperclass()));
    parts.put(name + " implements", type.getInterfaces());
    type.getFields().forEach(field -> parts.put(name + "." + field.getName(), List.of(field)));
    type.getConstructors().forEach(each -> parts.put(name + "." + signature(each), parts(each)));
    type.getMethods().stream()
        .filter(each -> !isNewOptionalAttribute(each))
        .forEach(each -> parts.put(name + "." + signature(each), parts(each)));
    parts.forEach((part, changed) ->
        changed.stream()
            .flatMap(each -> each.getCompatibilityChanges().stream())
            .filter(change -> !change.isBinaryCompatible() || !change.isSourceCompatible())
            .map(JApiCompatibilityChange::getType)
            // Harmless but for a class that gets the same method from another interface, too.
            .filter(change -> change != METHOD_ABSTRACT_NOW_DEFAULT)
            .filter(change -> change != CLASS_GENERIC_TEMPLATE_CHANGED || !hasLostItsBound(changed))
            .filter(change -> !isSealed(type) || change != METHOD_ADDED_TO_INTERFACE)
            .forEach(change -> breaks.add(part + ": " + change)));
  }

  /** Type arguments change with the parameter or the result, and not with the method. */
  private static List<JApiCompatibility> parts(JApiBehavior member) {
    List<JApiCompatibility> parts = new ArrayList<>(member.getParameters());
    parts.add(member);
    if (member instanceof JApiMethod method) {
      parts.add(method.getReturnType());
    }
    return parts;
  }

  private static String signature(JApiBehavior member) {
    return member.getParameters().stream()
        .map(JApiParameter::getType)
        .collect(Collectors.joining(", ", member.getName() + "(", ")"));
  }

  /** An annotation that leaves it out gets the default. */
  private static boolean isNewOptionalAttribute(JApiMethod method) {
    return method.getOldMethod().isEmpty()
        && method
            .getNewMethod()
            .map(each -> each.getMethodInfo().getAttribute("AnnotationDefault") != null)
            .orElse(false);
  }

  /** A method that nobody overrides accepts every earlier call without the bound of its type. */
  private static boolean hasLostItsBound(List<? extends JApiCompatibility> parts) {
    return parts.stream()
        .anyMatch(part ->
            part instanceof JApiMethod method
                && method.getOldMethod().isPresent()
                && method.getNewMethod().isPresent()
                && hasLostItsBound(method.getOldMethod().get(), method.getNewMethod().get()));
  }

  private static boolean hasLostItsBound(CtMethod released, CtMethod today) {
    return Modifier.isFinal(released.getDeclaringClass().getModifiers())
        && String.valueOf(released.getGenericSignature())
            .replaceFirst("^<(\\w+):L[\\w/$]+;>", "<$1:Ljava/lang/Object;>")
            .equals(today.getGenericSignature());
  }

  /** Nobody else implements it, so it may get new methods. */
  private static boolean isSealed(JApiClass type) {
    return type.getOldClass().isPresent()
        && type.getOldClass().get().getClassFile().getAttribute("PermittedSubclasses") != null;
  }
}
