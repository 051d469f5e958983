-- The privileges of the application's account, which the placeholder synod_user names.
grant select, insert, update, delete on synod_task to ${synod_user};
grant select, insert, update, delete on synod_task_payload to ${synod_user};
grant select, insert, update on synod_task_queue to ${synod_user};
grant execute on procedure synod_task_add to ${synod_user};
grant execute on procedure synod_task_report to ${synod_user};
grant execute on procedure synod_task_search to ${synod_user};
grant execute on procedure synod_task_poll to ${synod_user};
grant execute on procedure synod_task_clean_up to ${synod_user};
