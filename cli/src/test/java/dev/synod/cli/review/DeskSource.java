package dev.synod.cli.review;

/** A service whose lost updates each read and write in one line, so that their place is certain. */
final class DeskSource {
  static final String FILE = "src/main/java/Desk.java";
  static final String VIEW_ID = "Account.views@Desk.view:lost-update";
  static final String PAY_ID = "Account.balance@Desk.pay:lost-update";
  static final String COUNT = "Account a = accounts.findById(id).get(); a.views = a.views + 1;";
  static final String DEBIT = "Account b = accounts.findById(id).get(); b.balance = b.balance - 1;";

  private DeskSource() {}

  static String with(String view, String pay) {
    return """
    @Entity
    class Account {
      @Id Long id;
      int views;
      long balance;
    }
    interface Accounts extends JpaRepository<Account, Long> {}
    @RestController
    class Desk {
      @Autowired Accounts accounts;
      @PostMapping("/v") @Transactional
      public void view(long id, long other) {
        %s
      }
      @PostMapping("/p") @Transactional
      public void pay(long id) {
        %s
      }
    }
    """
        .formatted(view, pay);
  }
}
