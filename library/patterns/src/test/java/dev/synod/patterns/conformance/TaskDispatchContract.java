package dev.synod.patterns.conformance;

/** The rules for priorities, tenants, pauses, rate limits and schedules. */
public interface TaskDispatchContract
    extends TaskLaneContract, TaskPauseContract, ScheduleTableContract, RecurringTaskContract {}
