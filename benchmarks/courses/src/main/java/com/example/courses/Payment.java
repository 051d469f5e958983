package com.example.courses;

import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.GenerationType;
import jakarta.persistence.Id;
import java.time.Instant;
import java.util.Optional;
import org.hibernate.annotations.CreationTimestamp;
import org.jspecify.annotations.Nullable;
import org.springframework.data.jpa.repository.JpaRepository;

/** Money that a member has added to their credit. */
@Entity
class Payment {

  interface Repository extends JpaRepository<Payment, Long> {
    Optional<Payment> findByMemberIdAndIdempotencyKey(long memberId, String idempotencyKey);
  }

  @Id
  @GeneratedValue(strategy = GenerationType.IDENTITY)
  @Nullable Long id;

  long memberId;
  String idempotencyKey = "";
  long cents;
  @CreationTimestamp @Nullable Instant createdAt;
}
