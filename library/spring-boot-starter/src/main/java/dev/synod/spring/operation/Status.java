package dev.synod.spring.operation;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.synod.patterns.saga.StrandedSagas;
import dev.synod.spring.observation.TaskProblems;
import java.util.List;

/**
 * The response of the operations endpoint. The components of {@link Overview}, whose public
 * constructor cannot change, appear at the top level of the JSON.
 *
 * @param problems what is wrong now, in the order of {@link Problem.Kind}
 * @param unchecked what was not read or was cut short, and can therefore hide further problems
 * @param ageMillis the time since the oldest part was read, apart from the counts of long queues
 * @param recurring the first schedules, beginning with those that have a problem
 */
record Status(
    List<Problem> problems,
    List<String> unchecked,
    long ageMillis,
    @JsonUnwrapped Overview overview,
    WaitingSagas waiting,
    TaskOverview tasks,
    List<RecurringTask> recurring,
    int recurringCount,
    List<StrandedSagas> stranded,
    List<TaskProblems> taskProblems) {}
