package com.example.courses;

import static com.example.courses.Refusals.found;
import static com.example.courses.Refusals.permit;
import static com.example.courses.Refusals.require;

import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.security.core.annotation.AuthenticationPrincipal;
import org.springframework.security.crypto.password.PasswordEncoder;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

/** Six write endpoints, without races. */
@RestController
@Transactional
class Accounts {

  record Registration(String email, String name, String password) {}

  record Credentials(String email, String password) {}

  record Token(String token) {}

  record Name(String name) {}

  record PasswordChange(String oldPassword, String newPassword) {}

  record Amount(long cents) {}

  record Receipt(@Nullable Long id, long cents) {}

  record Profile(@Nullable Long id, String email, String name, long creditCents) {
    Profile(Member member) {
      this(member.id, member.email, member.name, member.creditCents);
    }
  }

  private final Member.Repository members;
  private final Login.Repository logins;
  private final Payment.Repository payments;
  private final PasswordEncoder passwords;

  Accounts(
      Member.Repository members,
      Login.Repository logins,
      Payment.Repository payments,
      PasswordEncoder passwords) {
    this.members = members;
    this.logins = logins;
    this.payments = payments;
    this.passwords = passwords;
  }

  @PostMapping("/members")
  @ResponseStatus(HttpStatus.CREATED)
  Profile register(@RequestBody Registration form) {
    require(members.findByEmail(form.email()).isEmpty(), "the address is taken");
    Member member = new Member();
    member.email = form.email();
    member.name = form.name();
    member.passwordHash = Objects.requireNonNull(passwords.encode(form.password()));
    return new Profile(members.save(member));
  }

  @PostMapping("/logins")
  @ResponseStatus(HttpStatus.CREATED)
  Token signIn(@RequestBody Credentials form) {
    Member member = found(members.findByEmail(form.email()));
    permit(passwords.matches(form.password(), member.passwordHash));
    Login login = new Login();
    login.memberId = Objects.requireNonNull(member.id);
    login.token = UUID.randomUUID().toString();
    return new Token(logins.save(login).token);
  }

  @DeleteMapping("/logins/current")
  @ResponseStatus(HttpStatus.NO_CONTENT)
  void signOut(@RequestHeader(HttpHeaders.AUTHORIZATION) String authorization) {
    logins.revoke(authorization.substring(BearerTokens.SCHEME.length()));
  }

  @GetMapping("/members/me")
  Profile profile(@AuthenticationPrincipal Long me) {
    return new Profile(found(members.findById(me)));
  }

  @PutMapping("/members/me")
  Profile rename(@AuthenticationPrincipal Long me, @RequestBody Name form) {
    Member member = found(members.findLockedById(me));
    member.name = form.name();
    return new Profile(member);
  }

  @PutMapping("/members/me/password")
  @ResponseStatus(HttpStatus.NO_CONTENT)
  void changePassword(@AuthenticationPrincipal Long me, @RequestBody PasswordChange form) {
    Member member = found(members.findLockedById(me));
    permit(passwords.matches(form.oldPassword(), member.passwordHash));
    member.passwordHash = Objects.requireNonNull(passwords.encode(form.newPassword()));
  }

  @PostMapping("/members/me/payments")
  @ResponseStatus(HttpStatus.CREATED)
  Receipt pay(
      @AuthenticationPrincipal Long me,
      @RequestHeader("Idempotency-Key") String key,
      @RequestBody Amount form) {
    Member member = found(members.findLockedById(me));
    Payment payment = payments.findByMemberIdAndIdempotencyKey(me, key).orElseGet(Payment::new);
    if (payment.id == null) {
      payment.memberId = me;
      payment.idempotencyKey = key;
      payment.cents = form.cents();
      payments.save(payment);
      member.creditCents += form.cents();
    }
    return new Receipt(payment.id, payment.cents);
  }
}
