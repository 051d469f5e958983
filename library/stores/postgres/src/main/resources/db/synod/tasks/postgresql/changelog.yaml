# Liquibase: include this file in the application's changelog.
databaseChangeLog:
  - changeSet:
      id: tasks
      author: synod
      runOnChange: true
      changes:
        - sqlFile:
            path: db/synod/tasks/postgresql/R__synod_tasks.sql
  # The store works without the next two scripts. They skip an obstacle, so they run every time.
  - changeSet:
      id: task-sequences
      author: synod
      runAlways: true
      runOnChange: true
      changes:
        - sqlFile:
            path: db/synod/tasks/postgresql/afterMigrate__synod_tasks_sequences.sql
            splitStatements: false
  - changeSet:
      id: task-dispatch
      author: synod
      runAlways: true
      runOnChange: true
      changes:
        - sqlFile:
            path: db/synod/tasks/postgresql/afterMigrate__synod_tasks_dispatch.sql
            splitStatements: false
