package com.example.courses;

import static com.example.courses.Refusals.found;
import static com.example.courses.Refusals.permit;
import static com.example.courses.Refusals.require;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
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

/** Seven write endpoints, of which {@link #addLesson} has a race. */
@RestController
@Transactional
class Catalog {

  record Draft(String title, long priceCents, int seats) {}

  record Offer(String title, long priceCents) {}

  record Title(String title) {}

  record CourseView(
      @Nullable Long id,
      String title,
      long priceCents,
      int freeSeats,
      @Nullable Instant createdAt) {
    CourseView(Course course) {
      this(course.id, course.title, course.priceCents, course.freeSeats, course.createdAt);
    }
  }

  record LessonView(@Nullable Long id, int position, String title) {
    LessonView(Lesson lesson) {
      this(lesson.id, lesson.position, lesson.title);
    }
  }

  private final Course.Repository courses;
  private final Lesson.Repository lessons;
  private final Enrollment.Repository enrollments;

  Catalog(Course.Repository courses, Lesson.Repository lessons, Enrollment.Repository enrollments) {
    this.courses = courses;
    this.lessons = lessons;
    this.enrollments = enrollments;
  }

  @GetMapping("/courses")
  List<CourseView> published() {
    return courses.findByPublishedTrueOrderById().stream().map(CourseView::new).toList();
  }

  @PostMapping("/courses")
  @ResponseStatus(HttpStatus.CREATED)
  CourseView create(@AuthenticationPrincipal Long me, @RequestBody Draft form) {
    Course course = new Course();
    course.teacherId = me;
    course.title = form.title();
    course.priceCents = form.priceCents();
    course.freeSeats = form.seats();
    return new CourseView(courses.save(course));
  }

  /** The version of the course protects this change. */
  @PutMapping("/courses/{id}")
  CourseView change(
      @AuthenticationPrincipal Long me, @PathVariable long id, @RequestBody Offer form) {
    Course course = taughtBy(me, courses.findById(id));
    course.title = form.title();
    course.priceCents = form.priceCents();
    return new CourseView(course);
  }

  @PostMapping("/courses/{id}/publication")
  CourseView publish(@AuthenticationPrincipal Long me, @PathVariable long id) {
    Course course = taughtBy(me, courses.findLockedById(id));
    require(lessons.lastPosition(id) > 0, "the course has no lessons");
    course.published = true;
    return new CourseView(course);
  }

  @DeleteMapping("/courses/{id}")
  @ResponseStatus(HttpStatus.NO_CONTENT)
  void delete(@AuthenticationPrincipal Long me, @PathVariable long id) {
    Course course = taughtBy(me, courses.findLockedById(id));
    require(
        !enrollments.existsByCourseIdAndStatus(id, Enrollment.Status.ACTIVE),
        "the course has students");
    courses.delete(course);
  }

  @GetMapping("/courses/{id}/lessons")
  List<LessonView> lessons(@PathVariable long id) {
    return lessons.findByCourseIdOrderByPosition(id).stream().map(LessonView::new).toList();
  }

  /** The lock is shared, so two lessons can get the same position. */
  @PostMapping("/courses/{id}/lessons")
  @ResponseStatus(HttpStatus.CREATED)
  LessonView addLesson(
      @AuthenticationPrincipal Long me, @PathVariable long id, @RequestBody Title form) {
    taughtBy(me, courses.findSharedById(id));
    Lesson lesson = new Lesson();
    lesson.courseId = id;
    lesson.position = lessons.lastPosition(id) + 1;
    lesson.title = form.title();
    return new LessonView(lessons.save(lesson));
  }

  @PutMapping("/courses/{id}/lessons/{lessonId}")
  LessonView renameLesson(
      @AuthenticationPrincipal Long me,
      @PathVariable long id,
      @PathVariable long lessonId,
      @RequestBody Title form) {
    taughtBy(me, courses.findSharedById(id));
    Lesson lesson = found(lessons.findLockedByIdAndCourseId(lessonId, id));
    lesson.title = form.title();
    return new LessonView(lesson);
  }

  @DeleteMapping("/courses/{id}/lessons/{lessonId}")
  @ResponseStatus(HttpStatus.NO_CONTENT)
  void deleteLesson(
      @AuthenticationPrincipal Long me, @PathVariable long id, @PathVariable long lessonId) {
    taughtBy(me, courses.findLockedById(id));
    lessons.delete(found(lessons.findLockedByIdAndCourseId(lessonId, id)));
  }

  private static Course taughtBy(long member, Optional<Course> row) {
    Course course = found(row);
    permit(course.teacherId == member);
    return course;
  }
}
