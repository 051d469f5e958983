package dev.synod.agent.rewrite;

import static org.objectweb.asm.Opcodes.ACC_FINAL;
import static org.objectweb.asm.Opcodes.ACC_SYNTHETIC;
import static org.objectweb.asm.Opcodes.ACC_VOLATILE;
import static org.objectweb.asm.Opcodes.GETFIELD;
import static org.objectweb.asm.Opcodes.GETSTATIC;

import dev.synod.agent.hooks.SwitchHooks;
import java.util.Set;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/** The optional switch points of one class: before each access to state that threads may share. */
final class SwitchPoints {

  private static final Hook SWITCH = Hook.of(SwitchHooks.class, "switchPoint");

  private static final Set<String> SHARED =
      Set.of(
          "java/lang/invoke/VarHandle",
          "sun/misc/Unsafe",
          "java/util/Map",
          "java/util/Queue",
          "java/util/Deque",
          "java/util/Timer",
          "java/util/TimerTask",
          "java/util/Vector",
          "java/util/Hashtable");

  /** These may or may not be concurrent. Calling them is too common in libraries to switch. */
  private static final Set<String> COLLECTIONS =
      Set.of(
          "java/util/List",
          "java/util/Set",
          "java/util/Collection",
          "java/util/ArrayList",
          "java/util/LinkedList",
          "java/util/ArrayDeque",
          "java/util/HashMap",
          "java/util/HashSet",
          "java/util/LinkedHashMap",
          "java/util/TreeMap",
          "java/util/Iterator");

  /** Libraries often subclass locks, atomics and queues. Only these names are worth a lookup. */
  private static final Set<String> INHERITED =
      Set.of(
          ("lock lockInterruptibly tryLock hasWaiters acquire tryAcquire await countDown get set"
               + " lazySet getAndSet compareAndSet incrementAndGet decrementAndGet getAndIncrement"
               + " getAndDecrement addAndGet getAndAdd getState setState compareAndSetState put"
               + " putIfAbsent remove offer poll take complete completeExceptionally cancel isDone")
              .split(" ", -1));

  private static final Set<String> THREAD_METHODS =
      Set.of("start", "interrupt", "isAlive", "getState", "isInterrupted", "interrupted");

  private final ClassLoader loader;
  private final Declarations declarations;
  private final boolean project;

  SwitchPoints(ClassLoader loader, Declarations declarations, Origin origin) {
    this.loader = loader;
    this.declarations = declarations;
    this.project = origin == Origin.PROJECT;
  }

  boolean precedesCall(String owner, String name) {
    if (name.equals("<init>") || releases(name)) {
      return false;
    }
    if (owner.startsWith("java/util/concurrent/")) {
      return !owner.endsWith("/TimeUnit")
          && !owner.endsWith("/Callable")
          && !owner.endsWith("Random")
          && !owner.endsWith("Exception");
    }
    if (!owner.startsWith("java/")
        && INHERITED.contains(name)
        && declarations.extendsConcurrentClass(loader, owner)) {
      return true;
    }
    if (owner.equals("java/lang/Thread")) {
      return THREAD_METHODS.contains(name);
    }
    return SHARED.contains(owner) || (project && COLLECTIONS.contains(owner));
  }

  boolean precedesField(String owner, String name) {
    int access = declarations.access(loader, owner, name);
    // Coverage tools add synthetic fields, which they initialize lazily.
    return (access & (ACC_FINAL | ACC_SYNTHETIC)) == 0 && (project || (access & ACC_VOLATILE) != 0);
  }

  void insert(MethodNode method) {
    for (AbstractInsnNode instruction : method.instructions.toArray()) {
      boolean shared =
          (instruction instanceof MethodInsnNode call && precedesCall(call.owner, call.name))
              || (instruction instanceof FieldInsnNode field
                  && precedesField(field.owner, field.name));
      if (shared && !leadsToRelease(instruction)) {
        method.instructions.insertBefore(instruction, SWITCH.call());
      }
    }
  }

  /** A crash at a switch point before a release would leave a lock that outlives the run locked. */
  private static boolean releases(String name) {
    return name.startsWith("unlock") || name.equals("release");
  }

  private static boolean leadsToRelease(AbstractInsnNode instruction) {
    AbstractInsnNode next = instruction;
    while (next != null
        && (next.getOpcode() == GETFIELD
            || next.getOpcode() == GETSTATIC
            || (next instanceof MethodInsnNode view
                && view.desc.startsWith("()L")
                && view.name.endsWith("Lock")))) {
      next = next.getNext();
    }
    return next instanceof MethodInsnNode call && releases(call.name);
  }
}
