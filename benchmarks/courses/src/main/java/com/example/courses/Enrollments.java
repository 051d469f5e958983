package com.example.courses;

import static com.example.courses.Refusals.found;
import static com.example.courses.Refusals.permit;
import static com.example.courses.Refusals.require;

import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.security.core.annotation.AuthenticationPrincipal;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

/** Three write endpoints, of which {@link #cancel} has a race. Courses are locked first. */
@RestController
@Transactional
class Enrollments {

  record View(@Nullable Long id, Enrollment.Status status, long paidCents) {
    View(Enrollment enrollment) {
      this(enrollment.id, enrollment.status, enrollment.paidCents);
    }
  }

  private final Course.Repository courses;
  private final Member.Repository members;
  private final Enrollment.Repository enrollments;

  Enrollments(
      Course.Repository courses, Member.Repository members, Enrollment.Repository enrollments) {
    this.courses = courses;
    this.members = members;
    this.enrollments = enrollments;
  }

  @PostMapping("/courses/{id}/enrollments")
  @ResponseStatus(HttpStatus.CREATED)
  View enroll(@AuthenticationPrincipal Long me, @PathVariable long id) {
    Course course = found(courses.findLockedById(id));
    Member member = found(members.findLockedById(me));
    require(course.published && course.freeSeats > 0, "the course has no free seat");
    require(member.creditCents >= course.priceCents, "the credit is too low");
    require(
        !enrollments.existsByCourseIdAndMemberIdAndStatusNot(id, me, Enrollment.Status.CANCELED),
        "already enrolled");
    course.freeSeats--;
    member.creditCents -= course.priceCents;
    Enrollment enrollment = new Enrollment();
    enrollment.courseId = id;
    enrollment.memberId = me;
    enrollment.paidCents = course.priceCents;
    return new View(enrollments.save(enrollment));
  }

  @PostMapping("/enrollments/{id}/completion")
  View complete(@AuthenticationPrincipal Long me, @PathVariable long id) {
    Enrollment enrollment = active(me, enrollments.findLockedById(id));
    enrollment.status = Enrollment.Status.COMPLETED;
    return new View(enrollment);
  }

  /** The status is checked without a lock, so a canceled or completed seat can be refunded. */
  @PostMapping("/enrollments/{id}/cancellation")
  View cancel(@AuthenticationPrincipal Long me, @PathVariable long id) {
    Enrollment enrollment = active(me, enrollments.findById(id));
    found(courses.findLockedById(enrollment.courseId)).freeSeats++;
    found(members.findLockedById(me)).creditCents += enrollment.paidCents;
    enrollment.status = Enrollment.Status.CANCELED;
    return new View(enrollment);
  }

  private static Enrollment active(long member, Optional<Enrollment> row) {
    Enrollment enrollment = found(row);
    permit(enrollment.memberId == member);
    require(enrollment.status == Enrollment.Status.ACTIVE, "the enrollment has ended");
    return enrollment;
  }
}
