-- The privileges on the functions of afterMigrate__synod_combining.sql, if they exist and the role
-- that the placeholder synod_user names lacks them.
do '
declare
  routine regprocedure;
begin
  for routine in select p.oid from pg_proc p join pg_namespace n on n.oid = p.pronamespace
      where n.nspname = current_schema()
        and p.proname in (''synod_refusal'', ''synod_create'', ''synod_combine'')
        and not has_function_privilege(''${synod_user}'', p.oid, ''execute'') loop
    execute format(''grant execute on routine %s to "${synod_user}"'', routine);
  end loop;
end';
