# Liquibase: include this file in the application's changelog.
databaseChangeLog:
  - changeSet:
      id: tables
      author: synod
      runOnChange: true
      changes:
        - sqlFile:
            path: db/synod/tasks/h2/R__synod_tasks.sql
            splitStatements: false
            stripComments: false
  # The store works without this upgrade. If it fails, Liquibase tries it again at its next run.
  - changeSet:
      id: dispatch
      author: synod
      runOnChange: true
      failOnError: false
      changes:
        - sqlFile:
            path: db/synod/tasks/h2/afterMigrate__synod_tasks_dispatch.sql
            splitStatements: false
            stripComments: false
