package com.example.courses;

import static com.example.courses.Refusals.found;
import static com.example.courses.Refusals.permit;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.security.core.annotation.AuthenticationPrincipal;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

/** Four write endpoints, of which {@link #vote} has a race. */
@RestController
@Transactional
class Reviews {

  record Opinion(int stars, String text) {}

  record Votes(int votes) {}

  record View(@Nullable Long id, int stars, String text, int votes) {
    View(Review review) {
      this(review.id, review.stars, review.text, review.votes);
    }
  }

  private final Course.Repository courses;
  private final Enrollment.Repository enrollments;
  private final Review.Repository reviews;

  Reviews(Course.Repository courses, Enrollment.Repository enrollments, Review.Repository reviews) {
    this.courses = courses;
    this.enrollments = enrollments;
    this.reviews = reviews;
  }

  @GetMapping("/courses/{id}/reviews")
  List<View> ofCourse(@PathVariable long id) {
    return reviews.findByCourseIdOrderById(id).stream().map(View::new).toList();
  }

  /** A unique constraint allows each member one review. */
  @PostMapping("/courses/{id}/reviews")
  @ResponseStatus(HttpStatus.CREATED)
  View write(@AuthenticationPrincipal Long me, @PathVariable long id, @RequestBody Opinion form) {
    found(courses.findSharedById(id));
    permit(enrollments.existsByCourseIdAndMemberIdAndStatus(id, me, Enrollment.Status.COMPLETED));
    Review review = new Review();
    review.courseId = id;
    review.memberId = me;
    review.stars = form.stars();
    review.text = form.text();
    return new View(reviews.save(review));
  }

  @PutMapping("/reviews/{id}")
  View edit(@AuthenticationPrincipal Long me, @PathVariable long id, @RequestBody Opinion form) {
    Review review = found(reviews.findLockedById(id));
    permit(review.memberId == me);
    review.stars = form.stars();
    review.text = form.text();
    return new View(review);
  }

  @DeleteMapping("/reviews/{id}")
  @ResponseStatus(HttpStatus.NO_CONTENT)
  void delete(@AuthenticationPrincipal Long me, @PathVariable long id) {
    Review review = found(reviews.findLockedById(id));
    permit(review.memberId == me);
    reviews.delete(review);
  }

  /** Nothing is locked, so one of two votes can be lost. */
  @PostMapping("/reviews/{id}/votes")
  Votes vote(@PathVariable long id) {
    Review review = found(reviews.findById(id));
    review.votes++;
    return new Votes(review.votes);
  }
}
