package com.example.courses;

import jakarta.persistence.Entity;
import jakarta.persistence.EnumType;
import jakarta.persistence.Enumerated;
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

/** A member's seat in a course. */
@Entity
class Enrollment {

  interface Repository extends JpaRepository<Enrollment, Long> {
    @Lock(LockModeType.PESSIMISTIC_WRITE)
    Optional<Enrollment> findLockedById(long id);

    boolean existsByCourseIdAndMemberIdAndStatusNot(long courseId, long memberId, Status status);

    boolean existsByCourseIdAndMemberIdAndStatus(long courseId, long memberId, Status status);

    boolean existsByCourseIdAndStatus(long courseId, Status status);
  }

  enum Status {
    ACTIVE,
    COMPLETED,
    CANCELED
  }

  @Id
  @GeneratedValue(strategy = GenerationType.IDENTITY)
  @Nullable Long id;

  long courseId;
  long memberId;
  long paidCents;

  @Enumerated(EnumType.STRING)
  Status status = Status.ACTIVE;

  @CreationTimestamp @Nullable Instant createdAt;
  @UpdateTimestamp @Nullable Instant updatedAt;
}
