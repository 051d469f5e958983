# Liquibase: include this file after the tables, and set the parameter synod_user.
databaseChangeLog:
  - changeSet:
      id: grants
      author: synod
      runOnChange: true
      changes:
        - sqlFile:
            path: db/synod/tasks/grants/mysql/R__synod_tasks_grants.sql
  # These objects are missing after a skipped upgrade. Liquibase then tries again at its next run.
  - changeSet:
      id: dispatch-grants
      author: synod
      runOnChange: true
      failOnError: false
      changes:
        - sqlFile:
            path: db/synod/tasks/grants/mysql/afterMigrate__synod_tasks_grants.sql
