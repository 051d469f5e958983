package dev.synod.deployment.application;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.deployment.BuildFiles;
import dev.synod.deployment.GeneratedJava;
import dev.synod.deployment.Sample;
import dev.synod.deployment.template.BuildFile;
import dev.synod.design.architecture.ClassDesign.Scheme;
import dev.synod.design.architecture.Deployment.Machines;
import dev.synod.design.architecture.Deployment.Role;
import dev.synod.design.requirements.DataClass;
import dev.synod.design.requirements.DataClass.Invariant;
import dev.synod.design.requirements.DataClass.InvariantType;
import dev.synod.design.requirements.DataClass.Operation;
import dev.synod.design.requirements.DataClass.OperationKind;
import dev.synod.testing.Large;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The generated Java compiles against the patterns, whatever names the user chose. */
class RequestsCodeTest {

  @TempDir private Path folder;

  private static Sample sample(String engine) {
    return Sample.oneServer(engine, engine, "1");
  }

  @Test
  @Large
  void theClassesOfAShopCompile() throws IOException {
    List<BuildFile> files = sample("postgresql").files().all();

    assertThat(GeneratedJava.complaints(folder, files)).isEmpty();
    assertThat(files.stream().map(BuildFile::path))
        .contains("java/shop/OrdersRequests.java", "java/shop/InventoryRequests.java");
  }

  @Test
  void mongodbHasAStoreUnlessItIsSharded() {
    Machines here = new Machines("eu-west-1", "a", Role.VOTER, 1);
    Machines beside = new Machines("eu-west-1", "b", Role.VOTER, 1);

    assertThat(requests("mongodb", "MongoDB", here, beside))
        .contains("{@code MongodbStore} from synod-store-mongodb");
    assertThat(requests("mongodb-sharded", "MongoDB", here, beside)).contains("another database");
  }

  private static String requests(String id, String engine, Machines... machines) {
    return new Sample(id, engine, "9.0", Scheme.SINGLE_LEADER, 2, List.of(), machines)
        .files()
        .text("java/shop/OrdersRequests.java");
  }

  @Test
  @Large
  void namesThatJavaDoesNotAllowCompileToo() throws IOException {
    List<DataClass> data =
        Stream.of("class", "1", "a*/ \\u002a/ @x <b>", "straße", "a-b", "a_b", "aB")
            .map(id ->
                Sample.dataClass(
                    id,
                    "*/ \\u000a } \n },",
                    Stream.of("new", "a-b", "a b", "aB", "alone", "wait", "3\"", "\\u0022")
                        .map(RequestsCodeTest::insert)
                        .toList(),
                    List.of(
                        new Invariant(
                            "*/",
                            "*/ \" \\u002a/",
                            InvariantType.LOWER_BOUND,
                            List.of("new"),
                            null))))
            .toList();
    Sample sample = sample("postgresql");

    List<BuildFile> files = BuildFiles.of(sample.design(data), Sample.requirements(data));

    assertThat(GeneratedJava.complaints(folder, files)).isEmpty();
    assertThat(files.stream().map(BuildFile::path)).doesNotHaveDuplicates();
  }

  private static Operation insert(String id) {
    return Operation.of(id, OperationKind.INSERT);
  }
}
