package com.example.courses;

import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.GenerationType;
import jakarta.persistence.Id;
import jakarta.persistence.LockModeType;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.hibernate.annotations.CreationTimestamp;
import org.hibernate.annotations.DynamicUpdate;
import org.hibernate.annotations.UpdateTimestamp;
import org.jspecify.annotations.Nullable;
import org.springframework.data.jpa.repository.JpaRepository;
import org.springframework.data.jpa.repository.Lock;

/** What a member thinks of a course that they have completed. */
@Entity
@DynamicUpdate
class Review {

  interface Repository extends JpaRepository<Review, Long> {
    @Lock(LockModeType.PESSIMISTIC_WRITE)
    Optional<Review> findLockedById(long id);

    List<Review> findByCourseIdOrderById(long courseId);
  }

  @Id
  @GeneratedValue(strategy = GenerationType.IDENTITY)
  @Nullable Long id;

  long courseId;
  long memberId;
  int stars;
  String text = "";
  int votes;
  @CreationTimestamp @Nullable Instant createdAt;
  @UpdateTimestamp @Nullable Instant updatedAt;
}
