package dev.synod.rules.signatures;

import com.tngtech.archunit.core.domain.JavaAnnotation;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaModifier;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.FieldVisitor;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.commons.ClassRemapper;
import org.objectweb.asm.commons.Remapper;

/** Classes as those who use them see them. */
final class Signatures {

  private static final int VISIBLE = Opcodes.ACC_PUBLIC | Opcodes.ACC_PROTECTED;

  /** Of every entry, so that equal signatures are equal files: 1980, the first that a jar knows. */
  private static final long TIME = 315_532_800_000L;

  private Signatures() {}

  /**
   * The classes of these names that are there, and those of ours that their signatures name.
   *
   * @param names with slashes
   * @param root of our names
   * @param renaming of each class
   * @return a jar
   */
  static byte[] of(Collection<String> names, String root, UnaryOperator<String> renaming)
      throws IOException {
    return of(names, root, renaming, Set.of());
  }

  /**
   * Returns a jar with the public types, without the elements that are marked as internal. The
   * recordings through commit edf431041 have the only internal elements whose signatures are kept.
   */
  static byte[] promisedBy(JavaClasses types, String root) throws IOException {
    Set<String> internal = new HashSet<>();
    for (JavaClass type : types) {
      if (isInternal(type)) {
        internal.add(nameOf(type));
      }
      // An abstract method stays, because applications can implement it.
      type.getMembers().stream()
          .filter(member ->
              isMarked(member.getAnnotations())
                  && !member.getModifiers().contains(JavaModifier.ABSTRACT))
          .forEach(member ->
              internal.add(nameOf(type) + "." + member.getName() + member.getDescriptor()));
    }
    List<String> names =
        types.stream().filter(Signatures::isPublic).map(Signatures::nameOf).toList();
    return of(names, root, UnaryOperator.identity(), internal);
  }

  private static String nameOf(JavaClass type) {
    return type.getName().replace('.', '/');
  }

  private static boolean isPublic(JavaClass type) {
    return type.getModifiers().contains(JavaModifier.PUBLIC)
        && type.getEnclosingClass().map(Signatures::isPublic).orElse(true);
  }

  private static boolean isInternal(JavaClass type) {
    return isMarked(type.getAnnotations())
        || isMarked(type.getPackage().getAnnotations())
        || type.getEnclosingClass().filter(Signatures::isInternal).isPresent();
  }

  private static boolean isMarked(Set<? extends JavaAnnotation<?>> annotations) {
    return annotations.stream()
        .anyMatch(each -> each.getRawType().getName().endsWith(".api.Internal"));
  }

  private static byte[] of(
      Collection<String> names, String root, UnaryOperator<String> renaming, Set<String> omitted)
      throws IOException {
    Map<String, byte[]> found = new TreeMap<>();
    Deque<String> open = new ArrayDeque<>(names);
    Remapper remapper =
        new Remapper(Opcodes.ASM9) {
          @Override
          public String map(String name) {
            open.add(name);
            return renaming.apply(name);
          }
        };
    while (!open.isEmpty()) {
      String name = open.remove();
      String renamed = renaming.apply(name);
      if (name.startsWith(root) && !found.containsKey(renamed) && !omitted.contains(name)) {
        try (InputStream file = ClassLoader.getSystemResourceAsStream(name + ".class")) {
          if (file != null) {
            ClassWriter writer = new ClassWriter(0);
            new ClassReader(file)
                .accept(
                    new Visible(new ClassRemapper(writer, remapper), name, omitted),
                    ClassReader.SKIP_CODE | ClassReader.SKIP_DEBUG);
            found.put(renamed, writer.toByteArray());
          }
        }
      }
    }
    return jar(found);
  }

  private static byte[] jar(Map<String, byte[]> classes) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (ZipOutputStream jar = new ZipOutputStream(bytes)) {
      for (Map.Entry<String, byte[]> each : classes.entrySet()) {
        ZipEntry entry = new ZipEntry(each.getKey() + ".class");
        entry.setTime(TIME);
        jar.putNextEntry(entry);
        jar.write(each.getValue());
      }
    }
    return bytes.toByteArray();
  }

  /** Leaves out what others cannot name. */
  private static final class Visible extends ClassVisitor {

    private final String self;
    private final Set<String> omitted;

    Visible(ClassVisitor next, String self, Set<String> omitted) {
      super(Opcodes.ASM9, next);
      this.self = self;
      this.omitted = omitted;
    }

    private boolean isHidden(int access, String name, String type) {
      return (access & VISIBLE) == 0 || omitted.contains(self + "." + name + type);
    }

    @Override
    public void visitNestMember(String member) {}

    @Override
    public void visitInnerClass(
        String name, @Nullable String outer, @Nullable String inner, int access) {
      // A class file also lists the nested classes that only its method bodies use.
      if ((access & VISIBLE) != 0 && (self.equals(name) || self.equals(outer))) {
        super.visitInnerClass(name, outer, inner, access);
      }
    }

    @Override
    public @Nullable FieldVisitor visitField(
        int access, String name, String type, @Nullable String generic, @Nullable Object value) {
      return isHidden(access, name, type)
          ? null
          : super.visitField(access, name, type, generic, value);
    }

    @Override
    public @Nullable MethodVisitor visitMethod(
        int access,
        String name,
        String type,
        @Nullable String generic,
        String @Nullable [] exceptions) {
      return isHidden(access, name, type)
          ? null
          : super.visitMethod(access, name, type, generic, exceptions);
    }
  }
}
