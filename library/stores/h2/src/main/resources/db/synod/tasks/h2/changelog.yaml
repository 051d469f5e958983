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
