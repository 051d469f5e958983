package com.example.courses;

import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.GenerationType;
import jakarta.persistence.Id;
import jakarta.persistence.LockModeType;
import java.time.Instant;
import java.util.Optional;
import org.hibernate.annotations.CreationTimestamp;
import org.hibernate.annotations.UpdateTimestamp;
import org.jspecify.annotations.Nullable;
import org.springframework.data.jpa.repository.JpaRepository;
import org.springframework.data.jpa.repository.Lock;

/** A teacher or a student. */
@Entity
class Member {

  interface Repository extends JpaRepository<Member, Long> {
    @Lock(LockModeType.PESSIMISTIC_WRITE)
    Optional<Member> findLockedById(long id);

    Optional<Member> findByEmail(String email);
  }

  @Id
  @GeneratedValue(strategy = GenerationType.IDENTITY)
  @Nullable Long id;

  String email = "";
  String name = "";
  String passwordHash = "";
  long creditCents;
  @CreationTimestamp @Nullable Instant createdAt;
  @UpdateTimestamp @Nullable Instant updatedAt;
}
