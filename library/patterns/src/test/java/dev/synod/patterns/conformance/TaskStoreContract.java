package dev.synod.patterns.conformance;

/** The rules of {@link dev.synod.patterns.queue}, which every task store must satisfy. */
public interface TaskStoreContract
    extends TaskAdditionContract,
        TaskLeaseContract,
        TaskOrderContract,
        TaskTransactionContract,
        TaskOperationContract,
        TaskSurveyContract,
        TaskWorkerContract,
        TaskSagaContract,
        TaskTimeContract {}
