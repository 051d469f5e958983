-- The privileges of the application's role, which the placeholder synod_user names.
grant select, insert, update, delete on synod_entry, synod_floor, synod_step to "${synod_user}";
do '
declare
  routine regprocedure;
begin
  execute format(''grant usage on schema %I to "${synod_user}"'', current_schema());
  for routine in select p.oid from pg_proc p join pg_namespace n on n.oid = p.pronamespace
      where n.nspname = current_schema() and starts_with(p.proname, ''synod_'') loop
    execute format(''grant execute on routine %s to "${synod_user}"'', routine);
  end loop;
end';
