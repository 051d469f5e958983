package com.example.courses;

import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.GenerationType;
import jakarta.persistence.Id;
import jakarta.persistence.LockModeType;
import jakarta.persistence.Version;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.hibernate.annotations.CreationTimestamp;
import org.hibernate.annotations.UpdateTimestamp;
import org.jspecify.annotations.Nullable;
import org.springframework.data.jpa.repository.JpaRepository;
import org.springframework.data.jpa.repository.Lock;

/** A course with a limited number of seats. */
@Entity
class Course {

  interface Repository extends JpaRepository<Course, Long> {
    @Lock(LockModeType.PESSIMISTIC_WRITE)
    Optional<Course> findLockedById(long id);

    @Lock(LockModeType.PESSIMISTIC_READ)
    Optional<Course> findSharedById(long id);

    List<Course> findByPublishedTrueOrderById();
  }

  @Id
  @GeneratedValue(strategy = GenerationType.IDENTITY)
  @Nullable Long id;

  @Version long version;
  long teacherId;
  String title = "";
  long priceCents;
  int freeSeats;
  boolean published;
  @CreationTimestamp @Nullable Instant createdAt;
  @UpdateTimestamp @Nullable Instant updatedAt;
}
