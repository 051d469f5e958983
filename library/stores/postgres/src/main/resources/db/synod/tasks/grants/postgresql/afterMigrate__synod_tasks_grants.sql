-- The privileges on the objects of afterMigrate__synod_tasks_dispatch.sql, if they exist and the
-- role that the placeholder synod_user names lacks any of them.
do '
declare
  object text;
begin
  for object in
    select distinct format(''select, insert, update, delete on %s'', c.oid::regclass)
      from pg_class c, unnest(array[''select'', ''insert'', ''update'', ''delete'']) needed
      where c.relnamespace = (select oid from pg_namespace where nspname = current_schema())
        and c.relname in (''synod_task_control'', ''synod_task_schedule'')
        and not has_table_privilege(''${synod_user}'', c.oid, needed)
    union all
    select format(''execute on routine %s'', p.oid::regprocedure) from pg_proc p
      where p.pronamespace = (select oid from pg_namespace where nspname = current_schema())
        and starts_with(p.proname, ''synod_task_'') and p.prorettype <> ''trigger''::regtype
        and not has_function_privilege(''${synod_user}'', p.oid, ''execute'')
  loop
    execute format(''grant %s to "${synod_user}"'', object);
  end loop;
exception when others or query_canceled then
  raise warning ''The privileges for priorities, pauses and schedules were not granted. As the''
    '' tables'''' owner, run afterMigrate__synod_tasks_grants.sql. Cause: %'', sqlerrm;
end';
