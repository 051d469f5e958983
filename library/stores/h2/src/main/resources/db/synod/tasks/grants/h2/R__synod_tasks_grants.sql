-- The privileges of the application's user, which the placeholder synod_user names.
grant select, insert, update, delete on synod_task, synod_task_queue to ${synod_user};
