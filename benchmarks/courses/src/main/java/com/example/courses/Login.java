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
import org.springframework.data.jpa.repository.Modifying;
import org.springframework.data.jpa.repository.Query;

/** The bearer token of a member who has signed in. */
@Entity
class Login {

  interface Repository extends JpaRepository<Login, Long> {
    Optional<Login> findByToken(String token);

    @Modifying
    @Query("delete from Login where token = :token")
    int revoke(String token);
  }

  @Id
  @GeneratedValue(strategy = GenerationType.IDENTITY)
  @Nullable Long id;

  long memberId;
  String token = "";
  @CreationTimestamp @Nullable Instant createdAt;
}
