package dev.synod.junit.hunt.record;

import dev.synod.junit.hunt.result.Entry;
import dev.synod.junit.hunt.result.Entry.Access;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.asm.AnnotationVisitor;
import org.springframework.asm.ClassReader;
import org.springframework.asm.ClassVisitor;
import org.springframework.asm.MethodVisitor;
import org.springframework.asm.SpringAsmInfo;
import org.springframework.core.io.Resource;
import org.springframework.core.io.support.PathMatchingResourcePatternResolver;
import org.springframework.util.ClassUtils;

/**
 * Finds the classes of the application that can reach the outside world in a trial. A run cannot
 * observe files or the I/O threads of a client, so this reads the class files.
 */
final class UnsimulatedCode extends ClassVisitor {

  private static final Pattern FILES =
      Pattern.compile(
          "java/nio/file/Files\\.(write|create|delete|move|copy|newOutput|newBufferedWriter).*"
              + "|java/io/(FileOutputStream|FileWriter|RandomAccessFile)\\.<init>"
              + "|java/io/File\\.(delete|renameTo|create.*|mkdirs?)"
              + "|.*/MultipartFile\\.transferTo"
              + "|.*/(File|FileSystem)Utils\\.(write|delete|forceDelete|move|copy).*");

  private static final Pattern TEMPLATE =
      Pattern.compile("org/springframework/.*/(Rabbit|Jms)Template\\.<init>");

  /** The generated stubs of gRPC are nested in a class whose name ends like this. */
  private static final Pattern CLIENT =
      Pattern.compile(
          "(io/grpc/|io/netty/bootstrap/Bootstrap|reactor/netty/tcp/TcpClient|.*Grpc\\$\\w*Stub"
              + "|software/amazon/awssdk/.*AsyncClient|com/(azure|google/cloud)/.*Client\\.).*");

  private final Set<Access> found = EnumSet.noneOf(Access.class);

  private UnsimulatedCode() {
    super(SpringAsmInfo.ASM_VERSION);
  }

  static List<Entry> of(MainClasses main) {
    Map<Access, Set<String>> classes = new EnumMap<>(Access.class);
    try {
      for (String root : main.packages()) {
        String pattern = "classpath*:" + root.replace('.', '/') + "/**/*.class";
        for (Resource file : new PathMatchingResourcePatternResolver().getResources(pattern)) {
          try (InputStream in = file.getInputStream()) {
            add(new ClassReader(in), main, classes);
          }
        }
      }
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
    List<Entry> entries = new ArrayList<>();
    classes.forEach(
        (access, names) -> entries.add(new Entry.Unsimulated(access, List.copyOf(names))));
    return entries;
  }

  private static void add(ClassReader file, MainClasses main, Map<Access, Set<String>> classes) {
    String name = file.getClassName().replace('/', '.');
    for (Access access : in(file)) {
      if (main.has(ClassUtils.resolveClassName(name, null))) {
        classes
            .computeIfAbsent(access, unused -> new TreeSet<>())
            .add(ClassUtils.getShortName(name));
      }
    }
  }

  static Set<Access> in(ClassReader file) {
    UnsimulatedCode code = new UnsimulatedCode();
    file.accept(code, ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES);
    return code.found;
  }

  @Override
  public MethodVisitor visitMethod(
      int access,
      String name,
      String descriptor,
      @Nullable String signature,
      String @Nullable [] exceptions) {
    return new MethodVisitor(SpringAsmInfo.ASM_VERSION) {
      // A template that exists after the startup is connected to the simulated broker.
      private boolean atStartup = name.equals("<init>");

      @Override
      public @Nullable AnnotationVisitor visitAnnotation(String type, boolean visible) {
        atStartup |= type.endsWith("/Bean;") || type.endsWith("/PostConstruct;");
        return null;
      }

      @Override
      public void visitMethodInsn(
          int opcode, String owner, String method, String type, boolean isInterface) {
        String called = owner + "." + method;
        if (FILES.matcher(called).matches()) {
          found.add(Access.FILES);
        } else if (!atStartup && TEMPLATE.matcher(called).matches()) {
          found.add(Access.LATE_TEMPLATE);
        } else if (CLIENT.matcher(called).matches()) {
          found.add(Access.ASYNCHRONOUS_CLIENT);
        }
      }
    };
  }
}
