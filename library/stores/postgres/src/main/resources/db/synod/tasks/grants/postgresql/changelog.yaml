# Liquibase: include this file after the tables, and set the parameter synod_user.
databaseChangeLog:
  - changeSet:
      id: task-grants
      author: synod
      runOnChange: true
      changes:
        - sqlFile:
            path: db/synod/tasks/grants/postgresql/R__synod_tasks_grants.sql
            splitStatements: false
  - changeSet:
      id: task-dispatch-grants
      author: synod
      runAlways: true
      runOnChange: true
      changes:
        - sqlFile:
            path: db/synod/tasks/grants/postgresql/afterMigrate__synod_tasks_grants.sql
            splitStatements: false
