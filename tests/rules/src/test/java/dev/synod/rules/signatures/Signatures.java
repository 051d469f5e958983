package dev.synod.rules.signatures;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.Map;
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
      if (name.startsWith(root) && !found.containsKey(renamed)) {
        try (InputStream file = ClassLoader.getSystemResourceAsStream(name + ".class")) {
          if (file != null) {
            ClassWriter writer = new ClassWriter(0);
            new ClassReader(file)
                .accept(
                    new Visible(new ClassRemapper(writer, remapper), name),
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

    Visible(ClassVisitor next, String self) {
      super(Opcodes.ASM9, next);
      this.self = self;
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
      return (access & VISIBLE) == 0 ? null : super.visitField(access, name, type, generic, value);
    }

    @Override
    public @Nullable MethodVisitor visitMethod(
        int access,
        String name,
        String type,
        @Nullable String generic,
        String @Nullable [] exceptions) {
      return (access & VISIBLE) == 0
          ? null
          : super.visitMethod(access, name, type, generic, exceptions);
    }
  }
}
