package dev.synod.junit.hunt.record;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.junit.hunt.result.Entry.Access;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.springframework.amqp.rabbit.core.RabbitTemplate;
import org.springframework.asm.ClassReader;
import org.springframework.context.annotation.Bean;

class UnsimulatedCodeTest {

  /** The compiler of gRPC generates classes with such names. */
  interface BankGrpc {
    final class BankStub {}
  }

  interface Leaking {
    default List<Object> send(Path file) throws IOException {
      Files.delete(file);
      return List.of(new RabbitTemplate(), new BankGrpc.BankStub());
    }
  }

  interface Contained {
    @Bean
    default List<Object> template(Path file) throws IOException {
      return List.of(new RabbitTemplate(), Files.readString(file));
    }
  }

  @Test
  void findsWritesOfFilesLateTemplatesAndGrpcClients() throws IOException {
    assertThat(UnsimulatedCode.in(new ClassReader(Leaking.class.getName())))
        .containsExactly(Access.values());
  }

  @Test
  void readsOfFilesAndTemplatesThatAreBeansAreHarmless() throws IOException {
    assertThat(UnsimulatedCode.in(new ClassReader(Contained.class.getName()))).isEmpty();
  }
}
