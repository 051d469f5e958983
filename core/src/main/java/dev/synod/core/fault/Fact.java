package dev.synod.core.fault;

/** A property of faulty code that decides which repairs apply. */
public enum Fact {
  JPA(Aspect.STORE, "JPA"),
  /** JDBC, MyBatis, jOOQ, or any other library that does not track the changes of entities. */
  SQL(Aspect.STORE, "SQL"),
  MONGODB(Aspect.STORE, "MongoDB"),
  DYNAMODB(Aspect.STORE, "DynamoDB"),
  REDIS(Aspect.STORE, "Redis"),

  ROWS(Aspect.EFFECT, "database changes"),
  CALL(Aspect.EFFECT, "remote calls"),
  MESSAGE(Aspect.EFFECT, "messages"),
  MAIL(Aspect.EFFECT, "mail"),

  REQUEST(Aspect.ENTRY, "requests"),
  LISTENER(Aspect.ENTRY, "listeners"),
  JOB(Aspect.ENTRY, "jobs"),
  TASK(Aspect.ENTRY, "task handlers"),
  STEP(Aspect.ENTRY, "saga steps"),

  /** A client to which the timeout properties of Spring Boot 3.4 and later can apply. */
  BOOT_CLIENT(Aspect.CLIENT, "the clients of Spring Boot 3.4 and later"),
  SPRING_CLIENT(Aspect.CLIENT, "other RestTemplates and RestClients"),
  WEB_CLIENT(Aspect.CLIENT, "WebClient"),
  JDK_CLIENT(Aspect.CLIENT, "the JDK's clients"),
  MAIL_CLIENT(Aspect.CLIENT, "JavaMailSender"),

  STARTER(Aspect.LIBRARIES, "Synod's starter"),
  NO_STARTER(Aspect.LIBRARIES, "plain Spring");

  /** A question to which each of several facts is an answer. */
  enum Aspect {
    STORE,
    EFFECT,
    ENTRY,
    CLIENT,
    LIBRARIES
  }

  final Aspect aspect;
  final String noun;

  Fact(Aspect aspect, String noun) {
    this.aspect = aspect;
    this.noun = noun;
  }
}
