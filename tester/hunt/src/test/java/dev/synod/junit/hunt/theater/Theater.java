package dev.synod.junit.hunt.theater;

import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpFilter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Semaphore;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.http.HttpStatus;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.mail.MailSender;
import org.springframework.mail.SimpleMailMessage;
import org.springframework.mail.javamail.JavaMailSenderImpl;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.event.TransactionalEventListener;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.bind.annotation.SessionAttribute;
import org.springframework.web.server.ResponseStatusException;

/** An application without tests, in which each fault lies behind another obstacle. */
@SpringBootApplication
class Theater {
  static void connect(int port) throws IOException {
    new Socket(InetAddress.getLoopbackAddress(), port).close();
  }

  /** The client of a lock server, which connects at startup. */
  @Component
  static class StageLocks {
    StageLocks(@Value("${partner.port}") int port) throws IOException {
      connect(port);
    }

    boolean tryLock() {
      return false;
    }
  }

  @Component
  static class Tables {
    @Autowired JdbcTemplate sql;

    int number(String query, Object... values) {
      return Objects.requireNonNull(sql.queryForObject(query, Integer.class, values));
    }

    int update(String statement, Object... values) {
      return sql.update(statement, values);
    }

    /** Loses concurrent updates. */
    void add(String table, String column, int id, int amount) {
      int old = number("select %s from %s where id = ?".formatted(column, table), id);
      update("update %s set %s = ? where id = ?".formatted(table, column), old + amount, id);
    }
  }

  enum Direction {
    IN,
    OUT
  }

  record Rated(int ratingId, int stars) {}

  record Applauded(int applauseId) {}

  record Donated(String donor) {}

  record Booed(int applauseId) {}

  /** The name of the field differs from that of the JSON property. */
  static class Tip {
    private boolean isCash;

    public void setCash(boolean cash) {
      isCash = cash;
    }
  }

  @Bean
  JavaMailSenderImpl mail(@Value("${partner.port}") int port) {
    JavaMailSenderImpl sender = new JavaMailSenderImpl();
    sender.setHost("127.0.0.1");
    sender.setPort(port);
    return sender;
  }

  @Component
  static class Doorman extends HttpFilter {
    private static final long serialVersionUID = 1;

    @Override
    protected void doFilter(
        HttpServletRequest request, HttpServletResponse response, FilterChain chain)
        throws IOException, ServletException {
      if (request.getRequestURI().startsWith("/jars") && request.getHeader("X-Venue") == null) {
        response.setStatus(400);
      } else {
        chain.doFilter(request, response);
      }
    }
  }

  @Service
  @Transactional
  static class Backstage {
    @Autowired Tables tables;

    @Autowired MailSender mail;

    /** Each statement is atomic, but each instance adds the fee. */
    @Scheduled(cron = "@yearly")
    public void addFee() {
      tables.update("update fee set total = total + 5");
    }

    @Scheduled(cron = "@yearly")
    public void remind() {
      tables.update("update reminder set sent = sent + 1 where sent = 0");
    }

    /** Neither the LIMIT nor the status row makes this job safe. */
    @Scheduled(cron = "@yearly")
    public void chargeRent() {
      tables.update("update progress set running = true where id = 1");
      tables.update(
          "update rent set due = due + ?", tables.number("select size from tour limit 1"));
      tables.update("update progress set running = false where id = 1");
    }

    @Scheduled(fixedDelay = 3_000_000, initialDelay = 3_000_000)
    public void poll() {
      tables.update("update probe set attempts = attempts + 1");
    }

    /** A second run rightly takes the next poster. */
    @Scheduled(cron = "@yearly")
    public void print() {
      tables.update(
          "update poster set printed = 1 where id in (select id from poster where printed = 0"
              + " order by id limit 1 for update skip locked)");
    }

    @KafkaListener(topics = "ratings")
    public void rate(Rated message) {
      tables.update(
          "update rating set stars = stars + ? where id = ?", message.stars(), message.ratingId());
    }

    @TransactionalEventListener
    @Transactional(propagation = Propagation.REQUIRES_NEW)
    public void count(Applauded event) {
      tables.add("applause", "total", event.applauseId(), 1);
    }

    /** Correct as long as each donor has one event. */
    @TransactionalEventListener
    @Transactional(propagation = Propagation.REQUIRES_NEW)
    public void engrave(Donated event) {
      if (tables.number("select count(*) from plaque where donor = ?", event.donor()) == 0) {
        tables.update("insert into plaque (donor) values (?)", event.donor());
      }
    }

    @TransactionalEventListener
    @Transactional(propagation = Propagation.NOT_SUPPORTED)
    public void apologize(Booed event) {
      tables.add("applause", "total", event.applauseId(), -1);
      throw new UnsupportedOperationException();
    }

    @Scheduled(cron = "@yearly")
    public void announce() {
      SimpleMailMessage message = new SimpleMailMessage();
      message.setTo("patrons@example.com");
      message.setText("Plays: " + tables.number("select count(*) from play"));
      mail.send(message);
    }

    /** Writes its status row even if no option has ended. */
    @Scheduled(fixedDelayString = "P300D", initialDelayString = "P300D")
    public void expire() {
      tables.update("update sweep set runs = runs + 1 where id = 1");
      if (tables.number("select count(*) from option where state = 'OPEN' and ends < now()") > 0) {
        tables.update("update option set state = 'EXPIRED' where id = 1");
      }
    }

    public void lend(int propId) {
      tables.add("prop", "uses", propId, 1);
    }
  }

  @RestController
  @Transactional
  static class Office {
    @Autowired Tables tables;
    @Autowired Backstage backstage;
    @Autowired StageLocks locks;
    final Map<String, Runnable> cues = Map.of("#1", () -> tables.add("lamp", "hours", 1, 1));

    @Value("${partner.port}")
    int port;

    private static void require(boolean condition) {
      if (!condition) {
        throw new ResponseStatusException(HttpStatus.CONFLICT);
      }
    }

    @PostMapping("/patrons/{id}/hold")
    public void hold(@PathVariable int id, @RequestParam int playId) {
      tables.update("update patron set points = points + 1 where id = ?", id);
      require(
          tables.update("insert into hold (patron_id, play_id) values (?, ?)", id, playId) == 1);
    }

    /** Loses seats only between two patrons, each of whom needs a hold. */
    @PostMapping("/patrons/{id}/purchase")
    public void purchase(@PathVariable int id) {
      int play = tables.number("select play_id from hold where patron_id = ?", id);
      require(tables.update("delete from hold where patron_id = ?", id) == 1);
      tables.add("play", "seats", play, -1);
    }

    @PostMapping("/boxes/{id}")
    public void sitInBox(@PathVariable int id) {
      require(tables.number("select chairs from box where id = ?", id) > 3);
      tables.update("update box set chairs = chairs - 1 where id = ?", id);
    }

    @PostMapping("/balconies/{id}")
    public void sitOnBalcony(@PathVariable int id) {
      require(
          tables.update("update balcony set chairs = chairs - 1 where id = ? and chairs > 3", id)
              == 1);
    }

    @PostMapping("/tours/{id}")
    public void join(@PathVariable int id) {
      require(
          tables.number("select size from tour where id = ?", id)
              > tables.number("select count(*) from guest where tour_id = ?", id));
      tables.update("insert into guest (tour_id) values (?)", id);
    }

    @PostMapping("/entrance")
    public void enter(@RequestParam String scan) {
      tables.add("pass", "visits", tables.number("select id from pass where barcode = ?", scan), 1);
    }

    @PostMapping("/issue")
    public void issue() {
      tables.update("update pass set visits = 9 where id = 2");
    }

    @PostMapping("/grants/{id}")
    public void spend(@PathVariable int id) {
      require(
          tables.number("select signed::int from grant_fund where id = ? and phase = 'Open'", id)
              == 1);
      tables.add("grant_fund", "spent", id, 1);
    }

    @PostMapping("/lockers/{id}")
    public void hang(@PathVariable int id) {
      tables.add("locker", "coats", id, 1);
    }

    @PostMapping("/props/{id}")
    public void lend(@PathVariable int id, @SessionAttribute String actor) {
      backstage.lend(id);
    }

    @PostMapping("/lamps/{id}")
    public void light(@PathVariable int id) {
      require(locks.tryLock());
      tables.add("lamp", "hours", id, 1);
    }

    /** Two opposite payments deadlock in one order, and lose coins in another. */
    @PostMapping("/purses")
    public void pay(@RequestParam int fromPurseId, @RequestParam int toPurseId) {
      int coins = tables.number("select coins from purse where id = ?", fromPurseId);
      tables.update("update purse set coins = ? where id = ?", coins - 1, fromPurseId);
      for (int check = 0; check < 6; check++) {
        require(tables.number("select coins from purse where id = ?", toPurseId) < 1000);
      }
      tables.update("update purse set coins = coins + 1 where id = ?", toPurseId);
    }

    @PostMapping("/ushers/{id}/leave")
    public void leave(@PathVariable int id) {
      require(tables.number("select count(*) from usher where present and id <> ?", id) > 0);
      tables.update("update usher set present = false where id = ?", id);
    }

    @PostMapping("/tills/{id}")
    public void ring(@PathVariable int id, @RequestParam Direction direction) {
      if (direction == Direction.IN) {
        tables.update("update till set cash = cash + 1 where id = ?", id);
      } else {
        tables.add("till", "cash", id, -1);
      }
    }

    @PostMapping("/options/{id}")
    public void exercise(@PathVariable int id) {
      require(
          tables.update("update option set state = 'SOLD' where id = ? and state = 'OPEN'", id)
              == 1);
    }

    @PostMapping("/costumes")
    public void sew(@RequestParam String title) {
      tables.update("insert into costume (title) values (?)", title);
    }

    /** An actor may have four costumes, each of them once. */
    @PostMapping("/fittings")
    public void fit(@RequestParam int actorId, @RequestParam int costumeId) {
      tables.number("select id from actor where id = ?", actorId);
      tables.number("select id from costume where id = ?", costumeId);
      require(tables.number("select count(*) from fitting where actor_id = ?", actorId) < 4);
      tables.update("insert into fitting (actor_id, costume_id) values (?, ?)", actorId, costumeId);
    }

    @PostMapping("/jars/{id}")
    public void tip(@PathVariable int id, @RequestBody Tip tip) {
      require(tip.isCash);
      tables.add("jar", "tips", id, 1);
    }

    @PostMapping("/cues")
    public void cue(@RequestParam String name) {
      cues.getOrDefault(name, () -> {}).run();
    }

    @PostMapping("/quote")
    public int quote(@RequestParam int seats) {
      return 12 * seats;
    }

    @PostMapping("/fax")
    public void fax(@RequestParam String text, @RequestParam int pages) throws IOException {
      connect(port);
    }

    /** Keeps the lock of a row that other calls need, and ignores interrupts. */
    @PostMapping("/up")
    public void upload() {
      tables.update("update box set chairs = 0");
      new Semaphore(0).acquireUninterruptibly();
    }
  }
}
