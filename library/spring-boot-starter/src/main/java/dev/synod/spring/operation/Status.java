package dev.synod.spring.operation;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.synod.patterns.saga.StrandedSagas;
import dev.synod.spring.observation.TaskProblems;
import java.util.List;

/**
 * The response of the operations endpoint. The components of {@link Overview}, whose public
 * constructor cannot change, appear at the top level of the JSON.
 */
record Status(
    @JsonUnwrapped Overview overview,
    WaitingSagas waiting,
    TaskOverview tasks,
    List<StrandedSagas> stranded,
    List<TaskProblems> taskProblems) {}
